/** Stock clients change the members of three servers and follow the changes: kazoo's own tests, zkCli and Curator. */
// runner: alone
import { spawn } from 'node:child_process'
import { resolve } from 'node:path'
import { createInterface } from 'node:readline'
import test from 'ava'
import { isApacheInstalled } from './apache.js'
import { ChangingEnsemble } from './changing-ensemble.js'
import { type Kind, MixedEnsemble } from './mixed-ensemble.js'
import { curatorCommand, python, run, zkCli } from './stock.js'
import { ifInstalled } from '../support/skips.js'

// The password is "test".
const settings = [
  'reconfigEnabled=true',
  'DigestAuthenticationProvider.superDigest=super:D/InIHSb7yEEbrWz8b9l71RjZJU=',
]

async function threeServers(kind: Kind): Promise<MixedEnsemble> {
  const ensemble = await MixedEnsemble.of([kind, kind, kind], settings)
  ensemble.startAll()
  await ensemble.untilServing(...ensemble.sids)
  return ensemble
}

for (const kind of ['apache', 'zoospec'] as const) {
  const ifPython = ifInstalled(isApacheInstalled && python !== undefined, 'zookeeper, kazoo', test.serial)
  ifPython(`kazoo’s tests of reconfig pass on servers of ${kind}`, async (t) => {
    t.timeout(120_000)
    const ensemble = await threeServers(kind)
    t.teardown(() => ensemble.stop())
    const hosts = ensemble.sids.map((sid) => `127.0.0.1:${ensemble.clientPort(sid)}`).join()
    const { code, output } = await run(python!, [
      resolve('test/interop/kazoo_suite.py'),
      hosts,
      'TestReconfig',
    ])
    t.is(code, 0, output)
    t.regex(output, /3 passed/)
  })

  const ifCli = ifInstalled(zkCli !== undefined, 'zookeeper', test.serial)
  ifCli(`zkCli: reconfig and config on servers of ${kind}`, async (t) => {
    t.timeout(120_000)
    const ensemble = await ChangingEnsemble.of([kind, kind, kind])
    t.teardown(() => ensemble.stop())
    // Server 3 leads: the client's connection would end with a leader that is removed.
    for (const sid of [1, 3]) ensemble.start(sid, [1, 2, 3])
    await ensemble.untilServing(1, 3)
    ensemble.start(2, [1, 2, 3])
    await ensemble.untilServing(1, 2, 3)
    const { output } = await run(
      zkCli!,
      ['-server', `127.0.0.1:${ensemble.clientPort(1)}`],
      [
        ...['config', 'reconfig -remove 2', 'config -c', 'reconfig -v 1 -remove 3'],
        ...[`reconfig -add ${ensemble.line(2, 'observer')}`, 'reconfig -remove 1,2,3', 'quit'],
      ],
    )
    const shown = output
      .split('\n')
      .filter((line) => /^(server\.|version|Committed|KeeperErr|No quorum)/.test(line))
    const [one, two, three] = [1, 2, 3].map((sid) => ensemble.line(sid))
    t.deepEqual(
      shown.map((line) => line.replace(/^version=1.*/, 'a version')),
      [
        ...[one, two, three, 'a version'],
        ...['Committed new configuration:', one, three, 'a version'],
        'version No is not valid : ',
        ...['Committed new configuration:', one, ensemble.line(2, 'observer'), three, 'a version'],
      ],
    )
    t.regex(
      output,
      new RegExp(`^[0-9a-f]+ 127.0.0.1:${ensemble.clientPort(1)},127.0.0.1:${ensemble.clientPort(3)}$`, 'm'),
    )
  })

  const ifCurator = ifInstalled(curatorCommand !== undefined, 'Curator', test.serial)
  ifCurator(`Curator follows the members of servers of ${kind}`, async (t) => {
    t.timeout(120_000)
    const ensemble = await ChangingEnsemble.of([kind, kind, kind, kind])
    t.teardown(() => ensemble.stop())
    for (const sid of [1, 2, 3]) ensemble.start(sid, [1, 2, 3])
    await ensemble.untilServing(1, 2, 3)
    const address = (sid: number) => `127.0.0.1:${ensemble.clientPort(sid)}`
    const [program, ...args] = [...curatorCommand!, resolve('test/interop/CuratorMembers.java'), address(1)]
    const curator = spawn(program!, args, { stdio: ['pipe', 'pipe', 'ignore'] })
    t.teardown(() => curator.kill())
    const lines = createInterface(curator.stdout)[Symbol.asyncIterator]()
    const next = async (): Promise<string> => String((await lines.next()).value)
    const servers = (line: string) => line.replace('servers ', '').split(',').toSorted()
    t.deepEqual(servers(await next()), [address(1)])
    t.deepEqual(servers(await next()), [1, 2, 3].map(address).toSorted())
    ensemble.start(4, [1, 2, 3, 4])
    await ensemble.reconfig(2, { vote: [4], leave: [1] })
    t.deepEqual(servers(await next()), [2, 3, 4].map(address).toSorted())
    await ensemble.kill(1)
    curator.stdin.write('/after\n')
    t.is(await next(), 'created /after')
  })
}
