/** The operator's procedures after a `reconfig`, beside Apache's server. Each test carries out the advice that it gets. */
// runner: alone
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { ErrorCode, type Request } from '../../spec/vocabulary/index.js'
import { isFree } from '../../src/base/io/free-ports.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { runCli } from '../support/cli.js'
import { create } from '../support/requests.js'
import { ifInstalled } from '../support/skips.js'
import { until } from '../support/until.js'
import { isApacheInstalled } from './apache.js'
import { ChangingEnsemble } from './changing-ensemble.js'
import type { Kind } from './mixed-ensemble.js'

const withApache = ifInstalled(isApacheInstalled, 'zookeeper', test.serial)
const withoutKey = { reconfigEnabled: false }
const pathOf = ({ folder }: ChangingEnsemble, sid: number, name: string) => join(folder, String(sid), name)

async function ask(ensemble: ChangingEnsemble, sid: number, request: Request): Promise<number> {
  const client = await connectClient({ port: ensemble.clientPort(sid), timeOut: 20_000 })
  const { err } = await client.request(request)
  await client.close()
  return err
}

/** Server 1 has begun alone, and a reconfig has added servers 2 and 3. */
async function grown(t: ExecutionContext, ...kinds: Kind[]): Promise<ChangingEnsemble> {
  t.timeout(240_000)
  const ensemble = await ChangingEnsemble.of(kinds)
  t.teardown(() => ensemble.stop())
  ensemble.start(1, [1])
  await ensemble.untilServing(1)
  for (const sid of [2, 3]) ensemble.start(sid, [1, sid])
  await ensemble.untilServing(1, 2, 3)
  await ensemble.reconfig(1, { vote: [2, 3] })
  t.is(await ask(ensemble, 1, create('/precious')), ErrorCode.Ok)
  await assertMembers(t, ensemble, 1, 2, 3)
  return ensemble
}

/** These servers are one ensemble, which has the first write. */
async function assertMembers(
  t: ExecutionContext,
  ensemble: ChangingEnsemble,
  ...sids: number[]
): Promise<void> {
  await ensemble.untilServing(...sids)
  for (const sid of sids) {
    t.is(await ask(ensemble, sid, create('/precious')), ErrorCode.NodeExists)
    t.deepEqual(
      (await ensemble.configurationOf(sid)).slice(0, -1),
      sids.map((each) => ensemble.line(each)),
    )
  }
}

async function logged(ensemble: ChangingEnsemble, sid: number, pattern: RegExp): Promise<string[]> {
  await until(`server ${sid} logs ${pattern}`, () => pattern.test(ensemble.outputOf(sid)))
  return pattern.exec(ensemble.outputOf(sid))!.slice(1)
}

/** Stops a server, and creates the file that its log names. */
async function choose(ensemble: ChangingEnsemble, sid: number, problem: string): Promise<void> {
  const [file] = await logged(ensemble, sid, new RegExp(`${problem}.* run \`touch (\\S+)\`, and start again`))
  await ensemble.kill(sid)
  writeFileSync(file!, '')
}

/** Listens on the quorum and election port of a server that was killed. */
async function occupy(t: ExecutionContext, ensemble: ChangingEnsemble, sid: number, contacted = () => {}) {
  for (const port of ensemble.line(sid).split(':').slice(1, 3).map(Number)) {
    // The server ends a moment after its shell.
    await until(`port ${port} is free`, () => isFree(port))
    const listener = createServer((socket) => void (contacted(), socket.destroy())).listen(port, '127.0.0.1')
    t.teardown(() => void listener.close())
  }
}

function loseSettings(ensemble: ChangingEnsemble, sid: number): void {
  for (const name of readdirSync(pathOf(ensemble, sid, '.')))
    if (name.startsWith('zoo.cfg.')) rmSync(pathOf(ensemble, sid, name))
}

withApache(
  'RECONFIGURATION-52: regenerated and read-only files, and a round trip through Apache',
  async (t) => {
    const ensemble = await grown(t, 'zoospec', 'zoospec', 'apache')
    await ensemble.kill(1, 2)
    for (const sid of [1, 2]) loseSettings(ensemble, sid)
    ensemble.lockSettings(2)
    ensemble.start(1, [1])
    ensemble.start(2, [1, 2])
    await assertMembers(t, ensemble, 1, 2, 3)
    await ensemble.kill(1)
    ensemble.handOver(1)
    ensemble.start(1)
    await assertMembers(t, ensemble, 1, 2, 3)
    await ensemble.reconfig(1, { leave: [3] })
    await until(
      'server 2 has the change',
      async () => (await ensemble.configurationOf(2).catch(() => [])).length === 3,
    )
    await ensemble.kill(1, 2, 3)
    ensemble.handOver(1)
    for (const sid of [1, 2]) ensemble.start(sid)
    await assertMembers(t, ensemble, 1, 2)
  },
)

withApache(
  'RECONFIGURATION-52: Apache leads by a regenerated list, which zoospec refuses on the same data',
  async (t) => {
    const ensemble = await grown(t, 'apache', 'zoospec', 'zoospec')
    await ensemble.kill(1)
    loseSettings(ensemble, 1)
    const [data, saved] = [pathOf(ensemble, 1, 'data'), pathOf(ensemble, 1, 'saved')]
    cpSync(data, saved, { recursive: true })
    ensemble.handOver(1)
    ensemble.start(1, [1])
    const [servers] = await logged(
      ensemble,
      1,
      /zoo\.cfg lists server\.1=\S+ but configuration \w+ in the data of \S+ has (.*?)\. First compare/,
    )
    t.is(servers, [1, 2, 3].map((sid) => ensemble.line(sid)).join(' '))
    await ensemble.kill(1)
    ensemble.start(1, [1, 2, 3])
    await assertMembers(t, ensemble, 1, 2, 3)
    await ensemble.kill(1, 2, 3)
    rmSync(data, { recursive: true })
    cpSync(saved, data, { recursive: true })
    ensemble.handOver(1)
    ensemble.start(1, [1])
    await assertMembers(t, ensemble, 1)
  },
)

withApache(
  'RECONFIGURATION-46: a rolling restart returns to static lists, and a server is replaced by restarts',
  async (t) => {
    const ensemble = await grown(t, 'zoospec', 'apache', 'zoospec', 'zoospec')
    for (const sid of [2, 1, 3]) {
      await ensemble.kill(sid)
      await ensemble.untilServing(...[1, 2, 3].filter((other) => other !== sid))
      ensemble.start(sid, [1, 2, 3], withoutKey)
      await assertMembers(t, ensemble, 1, 2, 3)
    }
    await ensemble.kill(3)
    await ensemble.untilServing(1, 2)
    for (const sid of [4, 1, 2, 4]) {
      await ensemble.kill(sid)
      ensemble.start(sid, [1, 2, 4], withoutKey)
      await until(`server ${sid} serves`, async () => (await ensemble.mode(sid)) !== undefined)
    }
    await ensemble.untilServing(1, 2, 4)
    const lines = [1, 2, 4].map((sid) => ensemble.line(sid))
    for (const sid of [1, 4]) t.deepEqual((await ensemble.configurationOf(sid)).slice(0, -1), lines)
    // Apache's znode can still show the earlier list, so only a quorum with server 4 proves that it counts by the new one.
    await ensemble.kill(1)
    await ensemble.untilServing(2, 4)
    for (const sid of [2, 4]) t.is(await ask(ensemble, sid, create('/precious')), ErrorCode.NodeExists)
  },
)

withApache(
  'RECONFIGURATION-53: the survivor of a lost majority continues, and grows by restarts',
  async (t) => {
    const ensemble = await grown(t, 'zoospec', 'zoospec', 'zoospec', 'apache')
    await ensemble.kill(1, 2, 3)
    ensemble.start(1, [1])
    await choose(ensemble, 1, 'the members are')
    ensemble.start(1, [1])
    await assertMembers(t, ensemble, 1)
    await ensemble.kill(1)
    ensemble.start(2, [2])
    await logged(ensemble, 2, /but configuration/)
    const checked = runCli(['configuration', pathOf(ensemble, 2, 'zoo.cfg')])
    t.regex(checked.stdout, /but configuration \w+ in \S+ensemble\.active has/)
    t.is(checked.status, 1)
    await choose(ensemble, 2, 'but configuration')
    ensemble.start(2, [2])
    await assertMembers(t, ensemble, 2)
    await ensemble.kill(2)
    for (const sid of [2, 4]) ensemble.start(sid, [2, 4])
    await assertMembers(t, ensemble, 2, 4)
  },
)

test.serial('RECONFIGURATION-53: a member becomes standalone only by an operator’s choice', async (t) => {
  const ensemble = await grown(t, 'zoospec', 'zoospec', 'zoospec')
  await ensemble.kill(1, 2, 3)
  const file = pathOf(ensemble, 1, 'zoo.cfg')
  const other = pathOf(ensemble, 2, 'zoo.cfg')
  const settings = readFileSync(other, 'utf8').replace(
    'standaloneEnabled=false',
    `clientPort=${ensemble.clientPort(2)}`,
  )
  const [pointer, dynamic] = /^dynamicConfigFile=(.*)/m.exec(settings)!
  writeFileSync(other, settings)
  writeFileSync(dynamic!, '')
  ensemble.start(2)
  const [stored] = await logged(ensemble, 2, /lists no server, but configuration \w+ in (\S+) has /)
  await ensemble.kill(2)
  writeFileSync(
    dynamic!,
    readFileSync(stored!, 'utf8')
      .match(/^server\..*\n/gm)!
      .join(''),
  )
  for (const sid of [2, 3]) ensemble.start(sid)
  await ensemble.untilServing(2, 3)
  await ensemble.kill(2, 3)
  writeFileSync(other, settings.replace(pointer, 'clientPortAddress=127.0.0.1'))
  ensemble.start(2)
  await choose(ensemble, 2, 'lists no server, but configuration')
  ensemble.start(2)
  await until('it serves alone', async () => (await ensemble.mode(2)) === 'standalone')
  writeFileSync(file, readFileSync(`${file}.bak`, 'utf8').replace('standaloneEnabled=false', ''))
  ensemble.start(1)
  await choose(ensemble, 1, 'but configuration')
  ensemble.start(1)
  await until('it serves', async () => (await ensemble.mode(1)) === 'standalone')
  t.is(await ask(ensemble, 1, create('/precious')), ErrorCode.NodeExists)
})

withApache(
  'RECONFIGURATION-52: copied folders start only with an override, and never contact the original ensemble',
  async (t) => {
    const original = await grown(t, 'zoospec', 'zoospec', 'apache')
    const copy = await ChangingEnsemble.of(['apache', 'zoospec', 'zoospec'])
    t.teardown(() => copy.stop())
    await original.kill(1, 2, 3)
    let contacts = 0
    for (const sid of [1, 2, 3]) {
      await occupy(t, original, sid, () => contacts++)
      mkdirSync(pathOf(copy, sid, '.'))
      cpSync(pathOf(original, sid, 'data'), pathOf(copy, sid, 'data'), {
        recursive: true,
        filter: (file) => !file.endsWith('.lock'),
      })
    }
    for (const sid of [2, 3]) {
      copy.start(sid, [1, 2, 3])
      await choose(copy, sid, 'If the data is a copy')
    }
    for (const sid of [1, 2, 3]) copy.start(sid, [1, 2, 3])
    await assertMembers(t, copy, 1, 2, 3)
    await copy.kill(2, 3)
    for (const sid of [2, 3]) copy.start(sid, [1, 2, 3])
    await assertMembers(t, copy, 1, 2, 3)
    t.is(contacts, 0)
  },
)

withApache(
  'RECONFIGURATION-52: a restoration keeps the members, and a removed server returns as advised',
  async (t) => {
    const ensemble = await grown(t, 'zoospec', 'apache', 'zoospec')
    const backup = join(ensemble.folder, 'three.bak')
    await ensemble.kill(3)
    t.is(runCli(['backup', pathOf(ensemble, 3, 'data'), '--out', backup]).status, 0)
    loseSettings(ensemble, 3)
    ensemble.start(3)
    await logged(ensemble, 3, /replace that line by the lines server\.N/)
    await ensemble.kill(3)
    ensemble.start(3, [1, 2, 3])
    await assertMembers(t, ensemble, 1, 2, 3)
    await ensemble.reconfig(3, { leave: [3] })
    await assertMembers(t, ensemble, 1, 2)
    await ensemble.kill(1, 2, 3)
    for (const sid of [1, 2]) t.is(runCli(['restore', backup, pathOf(ensemble, sid, 'data')]).status, 0)
    ensemble.start(1, [1])
    ensemble.start(2)
    await assertMembers(t, ensemble, 1, 2)
    ensemble.start(3)
    await logged(ensemble, 3, /replace the line dynamicConfigFile .* server\.3=HOST:PORT:PORT:observer/)
    await ensemble.kill(3)
    const file = pathOf(ensemble, 3, 'zoo.cfg')
    const lines = [ensemble.line(1), ensemble.line(2), ensemble.line(3, 'observer')]
    writeFileSync(file, readFileSync(file, 'utf8').replace(/^dynamicConfigFile=.*/m, lines.join('\n')))
    ensemble.start(3)
    await ensemble.untilServing(1, 2, 3)
    await ensemble.reconfig(1, { vote: [3] })
    await assertMembers(t, ensemble, 1, 2, 3)
  },
)

test.serial(
  'RECONFIGURATION-11: after a reset of the data, reconfig is refused until the list is reset too',
  async (t) => {
    const ensemble = await grown(t, 'zoospec', 'zoospec', 'zoospec')
    await ensemble.reconfig(1, { leave: [2, 3] })
    await ensemble.kill(1, 2, 3)
    rmSync(pathOf(ensemble, 1, 'data/version-2'), { recursive: true })
    ensemble.start(1)
    await ensemble.untilServing(1)
    t.is(await ensemble.request(1, { observe: [2] }), ErrorCode.SystemError)
    await choose(ensemble, 1, 'as after a reset')
    ensemble.start(1, [1])
    await ensemble.untilServing(1)
    t.is(await ensemble.request(1, { observe: [2] }), ErrorCode.Ok)
    t.true(
      readFileSync(pathOf(ensemble, 1, 'data/ensemble.active'), 'utf8').includes(
        `\n${ensemble.line(2, 'observer')}`,
      ),
    )
  },
)

test.serial(
  'RECONFIGURATION-57: a server returns at other ports, and status shows the voters that count',
  async (t) => {
    const ensemble = await grown(t, 'zoospec', 'zoospec', 'zoospec', 'zoospec')
    await ensemble.kill(3)
    await occupy(t, ensemble, 3)
    await ensemble.move(3, 'client', 'quorum', 'election')
    await ensemble.untilServing(1, 2)
    await ensemble.reconfig(1, { vote: [3] })
    ensemble.start(3, [1, 2, 3])
    await assertMembers(t, ensemble, 1, 2, 3)

    ensemble.start(4, [1, 2, 3, 4])
    await ensemble.untilServing(1, 2, 3, 4)
    const status = (sid: number) => runCli(['status', String(ensemble.clientPort(sid))])
    t.like(status(4), {
      status: 0,
      stdout: 'follower\n',
      stderr: 'Voters: 1, 2, 3; zoo.cfg had 1, 2, 3, 4 at the start; this server has no vote\n',
    })
    t.is(status(1).stderr, 'Voters: 1, 2, 3; zoo.cfg had 1 at the start\n')
    t.is(status(3).stderr, '')
  },
)
