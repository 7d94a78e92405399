/** The suites find each mutant of `tools/mutants/list/outside.ts` by a case of their default runs, and name its rule. */
import test from 'ava'
import { outsideMutants } from '../../tools/mutants/list/outside.js'
import { rotate } from '../support/skips.js'
import { mutatedServer } from './mutated-server.js'
import { conformPeer } from './peer/run-verb.js'
import { runConform } from './suite/run-conform.js'

interface Report {
  readonly results: readonly { readonly outcome: string; readonly rule?: string }[]
}

const trials = outsideMutants.flatMap((mutant) =>
  Object.entries(mutant.foundBy).map(([suite, [only, rule]]) => ({ mutant, suite, only, rule })),
)

for (const [declare, { mutant, suite, only, rule }] of rotate(test.serial, trials, 10)) {
  declare(`${rule}: conform ${suite === 'peer' ? 'peer' : '--launch'} finds ${mutant.id}`, async (t) => {
    t.timeout(120_000)
    const command = await mutatedServer(t, mutant)
    const flags = ['--only', only, '--json']
    const { code, text } = await (suite === 'peer'
      ? conformPeer(command, ...flags)
      : runConform('--launch', command, ...flags))
    t.is(code, 1, text)
    const broken = (JSON.parse(text) as Report).results.filter(({ outcome }) => outcome === 'broken')
    t.deepEqual([...new Set(broken.map((each) => each.rule))], [rule], text)
  })
}
