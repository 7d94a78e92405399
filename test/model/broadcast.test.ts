/**
 * The model test of broadcast. A leader and a learner run beside the spec's machines, on all paths through small scopes and on
 * generated commands. Then whole servers run, and the spec's machines validate their traces. The cheapest tests come first.
 */
// runner: computes
import test from 'ava'
import fc from 'fast-check'
import { followerMachine as specFollower } from '../../spec/broadcast/follower-machine.js'
import { leaderMachine as specLeader } from '../../spec/broadcast/leader-machine.js'
import { learnerHandlerMachine as specHandler } from '../../spec/broadcast/learner-handler-machine.js'
import { leaderMachine } from '../../src/core/broadcast/leader-machine.js'
import { learnerHandlerMachine } from '../../src/core/broadcast/learner-handler-machine.js'
import { learnerMachine } from '../../src/core/broadcast/learner-machine.js'
import { runs } from '../support/runs.js'
import { compareCommands, comparePaths } from './broadcast/comparison.js'
import { BroadcastCoverage } from './broadcast/coverage.js'
import { leaderRole } from './broadcast/leader-commands.js'
import { leaderPrograms, leaderScopes } from './broadcast/leader-programs.js'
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
  'BROADCAST-20 to BROADCAST-67: a learner behaves as the spec on paths that take every transition',
  async (t) => {
    const coverage = new BroadcastCoverage()
    await coverage.during(() => {
      for (const [name, scope] of Object.entries(learnerScopes))
        t.log(`${name}: ${comparePaths(learnerRole, scope)} paths`)
    })
    t.deepEqual(coverage.missedOutcomes(learnerMachine, specFollower), [])
    const carried = [
      20, 24, 25, 26, 40, 41, 42, 43, 44, 45, 46, 47, 48, 49, 50, 52, 55, 56, 59, 60, 63, 64, 66,
    ]
    t.deepEqual(coverage.missedRules(specFollower, carried), [])
  },
)

test.serial(
  'BROADCAST-21 to BROADCAST-69: a leader behaves as the spec on paths that take every transition',
  async (t) => {
    const coverage = new BroadcastCoverage()
    await coverage.during(() => {
      for (const [name, scope] of Object.entries(leaderScopes))
        t.log(`${name}: ${comparePaths(leaderRole, scope)} paths`)
    })
    t.deepEqual(coverage.missedOutcomes(leaderMachine, learnerHandlerMachine, specLeader, specHandler), [])
    const carried = [21, 22, 23, 27, 28, 29, 30, 37, 38, 39, 51, 53, 54, 57, 59, 61, 62, 66]
    t.deepEqual(coverage.missedRules(specLeader, carried), [])
  },
)

test.serial(
  'BROADCAST-70 to BROADCAST-85: the spec accepts the traces of servers that take generated commands',
  async (t) => {
    const examples = serverExamples.map((program): [ServerProgram] => [program])
    const numRuns = examples.length + runs(30)
    await t.notThrowsAsync(assertPrograms(serverPrograms, checkProgram, { examples, numRuns }))
  },
)

test.serial(
  'BROADCAST-60: a connection that ends without an injected fault excuses no learner',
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

test.serial('BROADCAST-21 to BROADCAST-66: a leader behaves as the spec on generated commands', async (t) => {
  await assertPrograms(
    leaderPrograms,
    ({ setup, commands }) => compareCommands(leaderRole, setup, commands),
    { numRuns: runs(2500) },
  )
  t.pass()
})

test.serial(
  'BROADCAST-20 to BROADCAST-66: a learner behaves as the spec on generated commands',
  async (t) => {
    await assertPrograms(
      learnerPrograms,
      ({ setup, commands }) => compareCommands(learnerRole, setup, commands),
      { numRuns: runs(7500) },
    )
    t.pass()
  },
)

test.serial(
  'BROADCAST-50, BROADCAST-70 to BROADCAST-85: the spec accepts the traces of servers with clients and faults',
  async (t) => {
    await t.notThrowsAsync(fc.assert(fc.asyncProperty(schedules, checkSchedule), { numRuns: runs(10) }))
  },
)
