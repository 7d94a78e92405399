/** The cases of replication pass on zoospec's ensemble, and find the mutants of `tools/mutants/list/failover.ts`. */
// runner: alone
import test from 'ava'
import { replicationCases } from '../../../src/conform/suite/replication/replication-cases.js'
import { failoverMutants } from '../../../tools/mutants/list/failover.js'
import { cliPath } from '../../support/cli.js'
import { temporaryFile } from '../../support/folders.js'
import { rotate } from '../../support/skips.js'
import { mutatedServer } from '../mutated-server.js'
import { runConform } from './run-conform.js'

const serve = `"${process.execPath}" "${cliPath}" serve {config} --log-level warn`

const onThree = (command: string, ...flags: readonly string[]) =>
  runConform('--launch', command, '--servers', '3', '--class', 'essential', '--reply-timeout', '30', ...flags)

for (const [declare, { name }] of rotate(test.serial, replicationCases()))
  declare(`zoospec passes ${name}`, async (t) => {
    t.timeout(300_000)
    const { code, text } = await onThree(serve, '--only', name)
    t.is(code, 0, text)
    t.regex(text, /1 case passed/)
    t.notRegex(text, /even without a failover|requests that need/)
  })

for (const [declare, mutant] of rotate(test.serial, failoverMutants, 7))
  declare(`a case of replication finds ${mutant.id}`, async (t) => {
    t.timeout(300_000)
    const { code, text } = await onThree(await mutatedServer(t, mutant), '--only', mutant.only, '--json')
    t.is(code, 1, text)
    for (const each of mutant.codes) t.true(text.includes(`"${each}"`), `no ${each} in ${text}`)
  })

test.serial('a written case can pause a member', async (t) => {
  t.timeout(300_000)
  const lines = ['server 2: pause', 'a: create /x', 'server 2: resume', 'b: connect server=2', 'b: delete /x']
  const { code, text } = await onThree(serve, '--case', temporaryFile(t, 'own.txt', lines.join('\n')))
  t.is(code, 0, text)
  t.regex(text, /1 case passed/)
})
