/** Crashes and pauses on servers that the suite may stop, one of which loses data. */
// runner: alone
import { execSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { type Case, hasCommand, serverActionsOf, serversOf } from '../../../src/conform/suite/case.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import type { ServerControl } from '../../../src/conform/suite/target/target.js'
import { connectWhenReady } from '../../../src/conform/suite/suite-sessions.js'
import { freePort } from '../../../src/base/io/free-ports.js'
import { startServer } from '../../../src/server/io/server.js'
import type { RunningServer } from '../../../src/server/server.js'
import { cliPath } from '../../support/cli.js'
import { newFolder, removeFolder, temporaryFolder } from '../../support/folders.js'
import { Relay } from '../../support/relay.js'
import { rotate } from '../../support/skips.js'
import { runConform } from './run-conform.js'

const serve = `"${process.execPath}" "${cliPath}" serve {config} --log-level warn`

/**
 * A server in this process, because one in its own process would take seconds to restart. Its tests are serial: other runs of
 * the suite can block the process for longer than a session's timeout.
 */
class OwnServer implements ServerControl {
  private folder = newFolder()
  private server: RunningServer | undefined
  port = 0

  start = async (): Promise<void> => {
    const config = { maxClientCnxns: 0, tickTime: 500 }
    this.server = await startServer({ port: this.port, dataDir: this.folder, config })
    this.port = this.server.port
  }
  kill = async (): Promise<void> => this.server!.kill()
  renew = async (): Promise<void> => {
    await this.remove()
    this.folder = newFolder()
    await this.start()
  }
  async remove(): Promise<void> {
    await this.kill()
    removeFolder(this.folder)
  }
}

const needsLaunch = (each: Case) => hasCommand(each, 'reaping', 'snapshotting', 'beginningLog')

for (const [declare, { name }] of rotate(test.serial, readCases().filter(needsLaunch), 3))
  declare(`a launched zoospec passes ${name}`, async (t) => {
    const { code, text } = await runConform('--launch', serve, '--only', name)
    t.is(code, 0, text)
    t.regex(text, /: passed\. 1 case passed, 0 failed, 0 skipped/)
  })

test.serial('a launched server that ignores the reaping interval skips the cases that need it', async (t) => {
  const ignoring = `sed -i /checkIntervalMs/d {config}; unset JAVA_TOOL_OPTIONS; ${serve}`
  const { text } = await runConform('--launch', ignoring, '--only', 'lost its last child is reaped')
  t.regex(text, /the server ignores znode\.container\.checkIntervalMs=200/)
})

test.serial('zoospec passes the crash cases', async (t) => {
  const control = new OwnServer()
  await control.start()
  t.teardown(() => control.remove())
  const cases = readCases().filter(
    (each) =>
      serverActionsOf(each).includes('kill') &&
      serversOf(each) === 1 &&
      each.steps.length > 0 &&
      !needsLaunch(each),
  )
  t.true(cases.length >= 9)
  const { results } = await runSuite([{ host: '127.0.0.1', port: control.port }], cases, { control })
  for (const { case: one, outcome, deviation, why } of results)
    t.is(outcome, 'passed', `${one.name}: ${deviation?.why ?? why ?? ''}`)
})

const comingBack = parseCases(
  `# SESSION-70, SERVICE-51: a session that is short goes on after a crash
a: connect timeout=1
server: kill
server: start
a: connect session=a
a: exists /
`,
  'own-cases.txt',
)

/** The result of a case about a session of one second, on a server whose first starts after a crash take longer. */
async function withSlowStarts(t: ExecutionContext, slow: number) {
  const own = new OwnServer()
  await own.start()
  t.teardown(() => own.remove())
  let starts = 0
  const start = async () => {
    await own.start()
    if (starts++ < slow) await sleep(2000)
  }
  const control = { kill: own.kill, start }
  const { results } = await runSuite({ host: '127.0.0.1', port: own.port }, comingBack, { control })
  return { ...results[0]!, starts }
}

test.serial('a case is repeated if a session expired before its client could reconnect', async (t) => {
  const { outcome, deviation, starts } = await withSlowStarts(t, 1)
  t.is(outcome, 'passed', deviation?.why)
  t.true(starts >= 2)
})

test.serial('a case is skipped if the server always starts too slowly', async (t) => {
  const { outcome, why } = await withSlowStarts(t, Infinity)
  t.is(outcome, 'skipped')
  t.is(why, 'the server starts too slowly: sessions expire before their clients can return')
})

/** 21 clients return after a crash. The suite sends the last handshake once the first 20 are answered. */
async function withManyReturning(t: ExecutionContext, resume: (response: Buffer) => unknown) {
  const control = new OwnServer()
  await control.start()
  t.teardown(() => control.remove())
  const timeout = 4321
  const sessions = new Set<bigint>()
  const relay = await Relay.to(control.port, {
    answersTo: (client) => async (bytes) => {
      if (client.bytesWritten === 0 && bytes.readInt32BE(8) === timeout) {
        const session = bytes.readBigInt64BE(12)
        if (sessions.has(session)) await resume(bytes)
        sessions.add(session)
      }
      client.write(bytes)
    },
    onServerClose: (client) => client.end(),
  })
  t.teardown(() => relay.close())
  const connect = `s{1..21}: connect timeout=${timeout}`
  const text = `# SERVICE-51: many return\n${connect}\nserver: kill\nserver: start\n${connect} session=s{1..21}\n`
  const options = { control: { kill: control.kill, start: control.start }, replyTimeout: 20_000 }
  const { results } = await runSuite(
    { host: '127.0.0.1', port: relay.port },
    parseCases(text, 'own.txt'),
    options,
  )
  return results[0]!
}

test.serial('a session may expire while the suite reconnects other clients', async (t) => {
  let resumed = 0
  const { outcome, deviation } = await withManyReturning(t, () => resumed++ === 0 && sleep(6000))
  t.is(outcome, 'passed', deviation?.why)
  t.true(resumed > 21, 'the case is repeated')
})

test.serial('a session that is refused within its timeout is a violation', async (t) => {
  const result = await withManyReturning(t, (response) => response.fill(0, 8, 20))
  t.like(result, { outcome: 'failed', deviation: { rule: 'SERVICE-51' } })
})

test('zoospec passes the cases of pauses', async (t) => {
  const { code, text } = await runConform('--launch', serve, '--only', 'was paused')
  t.is(code, 0, text)
})

test('a server that loses its data in a crash is not conformant', async (t) => {
  const forgetful = `rm -rf {dir}/data/version-2; ${serve}`
  const { code, text } = await runConform('--launch', forgetful, '--only', 'with the same Stat')
  t.is(code, 1)
  t.regex(text, /the reply to getData has zxid 0x\w+, after a reply with 0x\w+/)
})

test('destructive cases are only played on a server that the suite has started', async (t) => {
  const only = 'an operation for tests'
  const { code, text } = await runConform('--launch', serve, '--only', only)
  t.is(code, 0, text)
  t.regex(text, /1 case passed/)
})

test('the suite stops and starts a user’s server by commands', async (t) => {
  const folder = temporaryFolder(t)
  const port = await freePort()
  writeFileSync(join(folder, 'zoo.cfg'), `dataDir=${folder}\nclientPort=${port}\ntickTime=1000\n`)
  const start = `"${process.execPath}" "${cliPath}" serve ${folder}/zoo.cfg >/dev/null 2>&1 & echo $! >${folder}/pid`
  const send = (signal: string) => `kill -${signal} $(cat ${folder}/pid)`
  execSync(start)
  t.teardown(() => {
    execSync(send('KILL'))
  })
  await (await connectWhenReady({ host: '127.0.0.1', port })).close()
  // Its port is free after its end.
  const kill = `${send('KILL')}; while kill -0 $(cat ${folder}/pid) 2>/dev/null; do sleep 0.05; done`
  const crash = ['--exec-kill', kill, '--exec-start', start]
  const second = await runConform(`${port}`, '--only', 'survive a second one', ...crash)
  t.is(second.code, 0, second.text)
  const pause = ['--exec-pause', send('STOP'), '--exec-resume', send('CONT')]
  const before = ['--only', 'acknowledged before a pause'] as const
  t.regex((await runConform(`${port}`, ...before, ...crash)).text, /the server has to be paused/)
  const paused = await runConform(`${port}`, ...before, ...crash, ...pause)
  t.is(paused.code, 0, paused.text)
})

test('the output of a failed command is reported', async (t) => {
  const { code, text } = await runConform('--launch', 'echo "no such option" >&2; exit 3')
  t.is(code, 2)
  t.regex(text, /the command ended: no such option/)
  await t.throwsAsync(runConform('2181', '--exec-kill', 'true'), {
    message: /--exec-kill needs --exec-start/,
  })
  await t.throwsAsync(runConform('2181', '--launch', 'true'), { message: /omit HOST:PORT/ })
})

for (const [left, found] of [
  [
    'log.fffff',
    /found +after a crash the server exits at its start: its newest log is empty\n +rule +SERVICE-70.*\n +to waive SERVICE-70 .* as "exits-on-empty-log"/,
  ],
  ['other', /found +after a crash the server exits at its start: no way\n +rule +SERVICE-70/],
] as const)
  test(`a server that exits at its restart is reported with the reason: ${left}`, async (t) => {
    const folder = '{dir}/data/version-2'
    const refuse = `if ls ${folder}/log.* >/dev/null 2>&1; then touch ${folder}/${left}; echo no way; exit 1; fi`
    const command = `${refuse}; ${serve.replace('warn', 'silent')}`
    const { code, text } = await runConform('--launch', command, '--only', 'begins new logs')
    t.is(code, 1, text)
    t.regex(text, found)
  })
