/** The suites find each mutant of `tools/mutants/list/outside.ts` by a case of their default runs, and name its rule. */
// runner: alone
import test from 'ava'
import { outsideMutants } from '../../tools/mutants/list/outside.js'
import { rotate } from '../support/skips.js'
import { mutatedServer } from './mutated-server.js'
import { conformPeer } from './peer/run-command.js'
import { runConform } from './suite/run-conform.js'

interface Report {
  readonly results: readonly { readonly outcome: string; readonly rule?: string }[]
}

const trials = outsideMutants.flatMap((mutant) =>
  Object.entries(mutant.foundBy).map(([suite, [only, rule, ...orRules]]) => ({
    mutant,
    suite,
    only,
    rule,
    orRules,
  })),
)

// These cases need the server's own snapshots or its purge, and must wait for them.
const onSlowDisk = trials.filter(({ only }) =>
  /new logs|whichever log|long multi|several logs|a purge keeps/.test(only),
)
const all = [
  ...trials.map((each) => ({ ...each, snapshotTime: 0 })),
  ...onSlowDisk.map((each) => ({ ...each, snapshotTime: 600 })),
]

for (const [declare, { mutant, suite, only, rule, orRules, snapshotTime }] of rotate(test.serial, all, 10)) {
  const disk = snapshotTime > 0 ? ', on a slow disk' : ''
  declare(
    `${rule}: conform ${suite === 'peer' ? 'peer' : '--launch'} finds ${mutant.id}${disk}`,
    async (t) => {
      t.timeout(120_000)
      const command = await mutatedServer(t, mutant, snapshotTime)
      const flags = ['--only', only, '--json']
      const { code, text } = await (suite === 'peer'
        ? conformPeer(command, ...flags)
        : runConform('--launch', command, ...flags))
      // A late reaping violates a SHOULD, which fails a run only beside a baseline.
      t.is(code, rule === 'SERVICE-60' ? 0 : 1, text)
      const broken = (JSON.parse(text) as Report).results.filter(({ outcome }) => outcome === 'broken')
      const named = broken.map((each) => (orRules.some((other) => other === each.rule) ? rule : each.rule))
      t.deepEqual([...new Set(named)], [rule], text)
    },
  )
}
