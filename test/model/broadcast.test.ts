/**
 * The model test of broadcast. A leader and a learner run beside the spec's machines, on all paths through small scopes and on
 * generated commands. Then whole servers run, and the spec's machines validate their traces. The cheapest tests come first.
 */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import { followerMachine as specFollower } from '../../spec/broadcast/follower-machine.js'
import { leaderMachine as specLeader } from '../../spec/broadcast/leader-machine.js'
import { learnerHandlerMachine as specHandler } from '../../spec/broadcast/learner-handler-machine.js'
import { leaderMachine } from '../../src/core/broadcast/leader-machine.js'
import { learnerHandlerMachine } from '../../src/core/broadcast/learner-handler-machine.js'
import { learnerMachine } from '../../src/core/broadcast/learner-machine.js'
import { lastEpoch } from '../../src/core/tree/zxid.js'
import { runs } from '../support/runs.js'
import { assertTaken } from './support/assert-taken.js'
import { committedLogPrograms, compareCommittedLog } from './broadcast/committed-log.js'
import { compareCommands, comparePaths } from './broadcast/comparison.js'
import { BroadcastCoverage } from './broadcast/coverage.js'
import { leaderRole } from './broadcast/leader-commands.js'
import { leaderPrograms } from './broadcast/leader-programs.js'
import { leaderScopes } from './broadcast/leader-scopes.js'
import { learnerRole } from './broadcast/learner-commands.js'
import { learnerPrograms, learnerScopes } from './broadcast/learner-programs.js'
import { schedules, serverExamples, serverPrograms } from './broadcast/server-programs.js'
import {
  checkProgram,
  checkSchedule,
  everyone,
  observer,
  type ServerProgram,
  Servers,
} from './broadcast/servers.js'
import { assertPrograms } from './support/assert-programs.js'

// Only the paths count for the coverage, so it doesn't depend on the seed.

test.serial(
  'BROADCAST-16: the committed log keeps the newest transactions that fit its limits',
  async (t) => {
    await t.notThrowsAsync(assertPrograms(committedLogPrograms, compareCommittedLog, { numRuns: runs(500) }))
  },
)

test.serial('a server leads only if a later epoch than its accepted one exists (BROADCAST-21)', (t) => {
  const { setup } = leaderScopes['one follower']!
  const lead = (acceptedEpoch: number) => () =>
    compareCommands(leaderRole, { ...setup, disk: { ...setup.disk, acceptedEpoch } }, [['lead']])
  for (const epoch of [0, lastEpoch - 1]) t.notThrows(lead(epoch))
  for (const epoch of [-1, lastEpoch]) t.throws(lead(epoch), { message: /must be 0 to 2147483646/ })
})

test.serial('a learner behaves as the spec on paths that take every transition', async (t) => {
  const coverage = new BroadcastCoverage()
  await coverage.during(() => {
    for (const [name, scope] of Object.entries(learnerScopes))
      t.log(`${name}: ${comparePaths(learnerRole, scope)} paths`)
  })
  t.deepEqual(coverage.missedOutcomes(learnerMachine, specFollower), [])
  assertTaken(
    t,
    coverage.rules(specFollower),
    `BROADCAST-20 BROADCAST-24 BROADCAST-25 BROADCAST-26 BROADCAST-40 BROADCAST-41 BROADCAST-42
      BROADCAST-43 BROADCAST-44 BROADCAST-45 BROADCAST-46 BROADCAST-47 BROADCAST-48 BROADCAST-49
      BROADCAST-50 BROADCAST-52 BROADCAST-55 BROADCAST-56 BROADCAST-58 BROADCAST-59 BROADCAST-60
      BROADCAST-63 BROADCAST-64 BROADCAST-66 RECONFIGURATION-24`,
  )
})

test.serial('a leader behaves as the spec on paths that take every transition', async (t) => {
  const coverage = new BroadcastCoverage()
  await coverage.during(() => {
    for (const [name, scope] of Object.entries(leaderScopes))
      t.log(`${name}: ${comparePaths(leaderRole, scope)} paths`)
  })
  t.deepEqual(coverage.missedOutcomes(leaderMachine, learnerHandlerMachine, specLeader, specHandler), [])
  assertTaken(
    t,
    coverage.rules(specLeader),
    `BROADCAST-21 BROADCAST-22 BROADCAST-23 BROADCAST-27 BROADCAST-28 BROADCAST-29 BROADCAST-30
      BROADCAST-37 BROADCAST-38 BROADCAST-39 BROADCAST-51 BROADCAST-53 BROADCAST-54 BROADCAST-57
      BROADCAST-58 BROADCAST-59 BROADCAST-61 BROADCAST-62 BROADCAST-66 BROADCAST-68`,
  )
})

test.serial(
  'BROADCAST-70, BROADCAST-71, BROADCAST-73, BROADCAST-74, BROADCAST-78, BROADCAST-81, BROADCAST-82, BROADCAST-85: the spec accepts the traces of servers that take generated commands',
  async (t) => {
    const examples = serverExamples.map((program): [ServerProgram] => [program])
    const numRuns = examples.length + runs(30)
    await t.notThrowsAsync(assertPrograms(serverPrograms, checkProgram, { examples, numRuns }))
  },
)

test.serial(
  'the comparison excuses no learner whose connection ends without an injected fault',
  async (t) => {
    const servers = new Servers(false)
    await servers.start(everyone.map(() => [1, 'log']))
    await servers.take(['run', everyone])
    for (const sid of [1, 2, 3]) {
      await servers.steered.cut(sid, observer)
      await servers.steered.heal(sid, observer)
    }
    await t.throwsAsync(servers.take(['run', everyone]), {
      message: /server 4 has left its role without a cause/,
    })
  },
)

test.serial('BROADCAST-75: a leader behaves as the spec on generated commands', async (t) => {
  await assertPrograms(
    leaderPrograms,
    ({ setup, commands }) => compareCommands(leaderRole, setup, commands),
    { numRuns: runs(2500) },
  )
  t.pass()
})

test.serial('a learner behaves as the spec on generated commands', async (t) => {
  await assertPrograms(
    learnerPrograms,
    ({ setup, commands }) => compareCommands(learnerRole, setup, commands),
    { numRuns: runs(7500) },
  )
  t.pass()
})

test.serial(
  'BROADCAST-50, BROADCAST-72, BROADCAST-76, BROADCAST-77, SERVICE-28, ENSEMBLE-10: the spec accepts the traces of servers with clients and faults',
  async (t) => {
    await t.notThrowsAsync(fc.assert(fc.property(schedules, checkSchedule), { numRuns: runs(10) }))
  },
)
