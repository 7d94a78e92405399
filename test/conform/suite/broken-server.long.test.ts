/** The suite on a faulty server: every report format contains the mistake and its rule. */
// runner: alone
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { rules } from '../../../src/base/io/read-rules.js'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { runRandomPrograms } from '../../../src/conform/suite/random-programs.js'
import { withTarget } from '../../support/with-target.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { newFolder, removeFolder } from '../../support/folders.js'
import { startAlteringProxy } from './altering-proxy.js'
import { runConform } from './run-conform.js'

const badVersion = -103
const noNode = -101

/** Returns NoNode for a wrong version. */
const confuse = (reply: Buffer): void => {
  if (reply.readInt32BE(12) === badVersion) reply.writeInt32BE(noNode, 12)
}

const folder = newFolder()
const server = startServer({ config: { maxClientCnxns: 0 } })
const broken = server.then(({ port }) => startAlteringProxy(port, confuse))
test.after.always(async () => {
  ;(await broken).close()
  await (await server).stop()
  removeFolder(folder)
})

// Suites and the server share one event loop, so concurrent tests would use up each other's timeouts.
test.serial('a wrong error is reported with its rule, in every format', async (t) => {
  const files = ['junit', 'tap', 'html'].map((format) => join(folder, format))
  const flags = ['junit', 'tap', 'html'].flatMap((format, at) => [`--${format}`, files[at]!])
  const { code, text } = await runConform(`127.0.0.1:${(await broken).port}`, '--only', 'TREE-49', ...flags)
  t.is(code, 1)
  t.regex(text, /MUST TREE-49/)
  t.regex(text, /NoNode instead of BadVersion/)
  t.regex(text, /not conformant/)
  const [junit, tap, html] = files.map((file) => readFileSync(file, 'utf8'))
  t.regex(junit!, /<failure type="TREE-49" message="[^"]*NoNode instead of BadVersion/)
  t.regex(tap!, /^not ok 1 - TREE-49/m)
  t.regex(html!, /data:image\/svg\+xml;base64,/)
  t.regex(html!, /TREE-49, must/)
})

test.serial('--compare shows the difference to a conformant server', async (t) => {
  const good = `127.0.0.1:${(await server).port}`
  t.is((await runConform(good, '--only', 'TREE-49')).code, 0)
  const { code, text } = await runConform(good, '--only', 'TREE-49', '--compare', `${(await broken).port}`)
  t.is(code, 1)
  t.regex(text, /conforms\n.*violates TREE-49/)
})

test.serial('a waived deviation is reported and does not fail the run', async (t) => {
  const waivers = join(folder, 'waived.txt')
  writeFileSync(waivers, 'TREE-49: our clients ask for it\n')
  const { code, text } = await runConform(
    `${(await broken).port}`,
    '--only',
    'TREE-49',
    '--waive',
    waivers,
    '--json',
  )
  t.is(code, 0)
  const { verdict, results } = JSON.parse(text) as { verdict: string; results: { waived?: string }[] }
  t.is(verdict, 'conformant with deviations')
  t.is(results.find(({ waived }) => waived !== undefined)?.waived, 'our clients ask for it')
})

test.serial('random programs find the mistake too, and are shortened', async (t) => {
  const address = { host: '127.0.0.1', port: (await broken).port }
  const result = await withTarget(address, {}, (runner) =>
    runRandomPrograms(runner, { seed: 1, milliseconds: 60_000 }),
  )
  t.is(result.outcome, 'failed')
  t.regex(result.deviation!.why, /NoNode instead of BadVersion/)
  const lines = result.case.steps.flatMap(({ text }) => text)
  t.true(lines.length <= 8, lines.join('\n'))
})

test.serial('random programs continue after a waived deviation', async (t) => {
  const address = { host: '127.0.0.1', port: (await broken).port }
  const waivers = new Map([...rules().keys()].map((rule) => [rule, 'we know']))
  const result = await withTarget(address, {}, (runner) =>
    runRandomPrograms(runner, { seed: 1, milliseconds: 3000, waivers }),
  )
  t.is(result.outcome, 'passed')
})

test.serial('without a played case there is no verdict and no success', async (t) => {
  const flags = ['--only', 'a TTL node may be sequential', '--without', 'ttl']
  const { code, text } = await runConform(`${(await server).port}`, ...flags)
  t.is(code, 2)
  t.regex(text, /: incomplete\. 0 cases passed, 0 failed, 1 skipped/)
})

test.serial('an unreachable server gets a message and no verdict', async (t) => {
  const { code, text } = await runConform('127.0.0.1:1')
  t.is(code, 2)
  t.regex(text, /^127\.0\.0\.1:1: .*ECONNREFUSED/)
  await t.throwsAsync(runConform('nowhere'), { message: /expected HOST:PORT/ })
  await t.throwsAsync(runConform('2181', '--without', 'tll'), { message: /--without has "tll"; expected/ })
  await t.throwsAsync(runConform('2181', '--only', 'NOSUCH-1'), { message: /no case has "NOSUCH-1"/ })
})

test.serial('an unreadable file of cases is reported with line and reason', (t) => {
  const wrong = (text: string) => t.throws(() => parseCases(text, 'own.txt')).message
  t.is(wrong('a: create /x'), 'own.txt:1: a command before the first heading')
  t.regex(wrong('# TREE-41: x\na: fly /x'), /^own\.txt:2: unknown operation "fly"/)
  t.regex(wrong('# no rule'), /^own\.txt:1: expected a heading/)
  t.regex(wrong('# TREE-41: x\n  create /x'), /^own\.txt:2: an indented line must follow a request/)
})

test.serial(
  'SERVICE-57: a server that leaves connections open is reported, and does not delay the suite',
  async (t) => {
    await using proxy = await startAlteringProxy((await server).port, () => {}, false)
    const flags = ['--only', 'closeSession is answered', '--reply-timeout', '1']
    const { code, text } = await runConform(`${proxy.port}`, ...flags)
    t.is(code, 1)
    t.regex(text, /MUST SERVICE-57/)
  },
)
