/** A server that differs from Apache in a few ways gets one problem for each, and they hide no other mistake. */
// runner: alone
import test, { type ExecutionContext } from 'ava'
import { pairCases } from '../../../src/conform/suite/combinations/combination-cases.js'
import { isCostly } from '../../../src/conform/suite/combinations/dimensions.js'
import { runRandomPrograms } from '../../../src/conform/suite/random-programs.js'
import { findProblems } from '../../../src/conform/suite/report/problems.js'
import { ranToEnd } from '../../../src/conform/suite/result.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import { withTarget } from '../../support/with-target.js'
import type * as Embedded from '../../../src/server/io/embedded-server.js'
import { importMutated } from '../../../tools/mutants/import-mutated.js'
import { mutants } from '../../../tools/mutants/list/index.js'
import { keeperDifferences } from '../../../tools/mutants/list/keeper.js'
import { report, waive } from '../report/runs.js'

const waivers = [
  'SERVICE-12 in "closeSession is answered" as "closed-without-reply": REASON',
  'SESSION-43 in "a session can be resumed" as "not-resumed": REASON',
  'TREE-20 as "wrong-field stat pzxid value value": REASON',
  'TREE-22 as "wrong-field stat cversion value value": REASON',
]

/** Further mistakes, and the combinations that find each. */
const further = {
  'delete-ignores-version': 'failing delete, failure=BadVersion',
  'not-empty-unchecked': 'failing delete, failure=NotEmpty',
  'check-in-multi-passes': 'failing multi check, failure=BadVersion',
  'sequence-nine-digits': 'operation=setData',
  'mzxid-kept-on-set': 'operation=setData',
  'watch-fires-twice': 'watches=data, watchHistory=set, watcher=with READ',
  'persistent-watch-used-up': 'operation=addWatch',
  'children-change-unheard-on-create': 'watches=child, watchHistory=set, watcher=with READ',
  'reads-ask-nothing': 'failing getData, failure=NoAuth',
  'close-deletes-a-former-ephemeral': 'closing=ephemeral to persistent',
}

const all = pairCases({ isEnsemble: false, isConfigurable: false })
const quick = all.filter(
  ({ combination: of }) => of!.route.name === 'standalone' && !isCostly({ ...of!, pendingFrom: 'none' }),
)
const having = (text: string) => quick.filter(({ name }) => name.includes(text)).slice(0, 3)
const options = { replyTimeout: 60_000 }

async function startKeeper(t: ExecutionContext, mistake?: string) {
  t.timeout(300_000)
  const patches = [...keeperDifferences, ...mutants.filter(({ id }) => id === mistake)]
  const { startServer } = (await importMutated(
    'dist/src/server/io/embedded-server.js',
    ...patches,
  )) as typeof Embedded
  const server = await startServer({ config: { maxClientCnxns: 0, extendedTypesEnabled: true } })
  t.teardown(() => server.stop())
  return { host: '127.0.0.1', port: server.port }
}

test.serial("Keeper's four differences are four problems, which the printed waivers accept", async (t) => {
  const address = await startKeeper(t)
  const cases = [...new Set([...Object.values(further), 'pending=end of its owner'].flatMap(having))]
  const resuming = all.find(({ name }) => name.includes('route=reconnected'))!
  const { faults, results } = await runSuite(address, [...cases, resuming], options)
  t.deepEqual(
    results.filter((each) => !ranToEnd(each)).map(({ why }) => why),
    ['not reached: sessions cannot be resumed on a new connection'],
  )
  const found = [...faults, ...results]
  const { text } = report(found, ['--details'])
  t.is(findProblems(found, new Map()).length, 4, text)
  t.deepEqual([...new Set(text.match(/(?<=^ +to waive ).*/gm))].sort(), waivers)
  t.is(report(found, waive(t, waivers.join('\n'))).code, 0)
  const random = { seed: 1, milliseconds: 1000, isKnown: () => true }
  await t.notThrowsAsync(withTarget(address, options, (runner) => runRandomPrograms(runner, random)))
})

for (const [id, text] of Object.entries(further))
  test.serial(`the waivers of Keeper's differences don't hide ${id}`, async (t) => {
    const { faults, results } = await runSuite(await startKeeper(t, id), having(text), options)
    t.is(report([...faults, ...results], waive(t, waivers.join('\n'))).code, 1)
  })
