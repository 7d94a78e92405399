/** Crash cases on an ensemble. */
// runner: alone
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import type { Case } from '../../../src/conform/suite/case.js'
import { crashCases } from '../../../src/conform/suite/crashes/crash-cases.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import { commandedTarget } from '../../../src/conform/io/commanded-target.js'
import { cliPath } from '../../support/cli.js'
import { temporaryFolder } from '../../support/folders.js'
import { Members } from '../../support/members.js'
import { runConform } from './run-conform.js'
import { rotate } from '../../support/skips.js'

const ofSeveral = readCases().filter(({ file }) => file === 'spec/service/cases/crashes-of-several.txt')

/** zoospec's ensemble passes a case with each server as the first. */
async function isKept(t: ExecutionContext, each: Case): Promise<void> {
  const control = await Members.serving(t, 3)
  const { results } = await runSuite(control.addresses, [each], { control, replyTimeout: 60_000 })
  const { outcome, deviation, why, transcript, decided } = results[0]!
  t.is(outcome, 'passed', `${transcript.join('\n')}\n${deviation?.why ?? why ?? ''}`)
  if (each.kind !== 'crashes')
    t.true(
      each.rules.some((id) => decided.includes(id)),
      `decided by ${decided.join(', ')}`,
    )
}

for (const [declare, each] of rotate(test, ofSeveral, 3)) declare(each.name, isKept, each)
const crashing = crashCases().filter(({ crashes, name }) => crashes.leavesOne || name.includes('multis'))
for (const [declare, each] of rotate(test, crashing, 3)) declare(each.name, isKept, each)

test('an ensemble whose first server commits alone is not conformant', async (t) => {
  const weights = new Map([1n, 2n, 3n].map((sid) => [sid, sid === 1n ? 1n : 0n]))
  const control = await Members.serving(t, 3, {
    list: (usual) => ({ ...usual, groups: new Map([[1n, [1n, 2n, 3n]]]), weights }),
  })
  const alone = readCases().filter(({ name }) => /without a quorum|a single remaining server/.test(name))
  const { results } = await runSuite(control.addresses, alone, { control })
  t.deepEqual(
    results.map(({ deviation }) => deviation?.rule),
    ['SERVICE-26', 'SERVICE-26'],
  )
  t.regex(results[0]?.deviation?.why ?? '', /a session is created without a quorum/)
  t.regex(results[1]?.deviation?.why ?? '', /is answered, though it was sent without a quorum/)
  t.regex(
    results[1]?.deviation?.symptoms?.[0]?.code ?? '',
    /^reply-without-quorum create2 /,
    'for earlier baselines',
  )
})

test('the suite starts an ensemble by a command, and runs cases for one server on it', async (t) => {
  const serve = `"${process.execPath}" "${cliPath}" serve {config} --log-level warn`
  const only = ['--only', 'with the same Stat'] as const
  const { code, text } = await runConform('--launch', serve, '--servers', '3', ...only)
  t.is(code, 0, text)
  t.regex(text, /^127.0.0.1:\d+,127.0.0.1:\d+,127.0.0.1:\d+: passed. 1 case passed/m)
})

test('commands get the server’s number and address, and have to use them', async (t) => {
  const folder = temporaryFolder(t)
  const tell = (deed: string) => `echo ${deed} {server} {host} {port} >>${folder}/told`
  const addresses = [
    { host: 'one', port: 2181 },
    { host: 'two', port: 2182 },
  ]
  const target = commandedTarget({ kill: tell('kill'), start: tell('start') }, addresses)
  await target.kill(2)
  await target.start(1)
  t.is(readFileSync(join(folder, 'told'), 'utf8'), 'kill 2 two 2182\nstart 1 one 2181\n')
  const vague = ['--exec-kill', 'docker kill zk', '--exec-start', 'docker start zk{server}']
  await t.throwsAsync(runConform('2181,2182,2183', ...vague), {
    message: /--exec-kill has to name the server/,
  })
  await t.throwsAsync(runConform('2181', '--servers', '3'), { message: /--servers needs --launch/ })
})
