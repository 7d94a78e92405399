/**
 * The model test of sessions. Four real members and the spec's session machines get the same commands: aimed blocks, paths
 * through the machines, and random programs. After each step the leader's transactions, the clients' outputs and each server's
 * sessions and znodes must be equal. A standalone server is compared with the spec's service.
 */
import test from 'ava'
import * as fc from 'fast-check'
import { sessionServerMachine } from '../../spec/session/ensemble/session-server-machine.js'
import { localSessionMachine } from '../../spec/session/local-session-machine.js'
import { sessionMachine } from '../../spec/session/session-machine.js'
import { sessionLifeMachine } from '../../src/core/session/session-life-machine.js'
import { connectionMachine } from '../../src/server/connection/connection-machine.js'
import { runs } from '../support/runs.js'
import { connectionProbes } from './server/client-probes.js'
import { sids } from './session/commands.js'
import { compare, Comparison } from './session/comparison.js'
import { compareIds, idPrograms } from './session/ids.js'
import { localSessionPaths, sessionPaths } from './session/paths.js'
import {
  interruptedHandshake,
  keepAlivePrograms,
  plainPrograms,
  programs,
  regressions,
} from './session/programs.js'
import { compareSilence } from './session/silence.js'
import { standalonePrograms } from './session/standalone.js'
import { compareTracker, trackerPrograms } from './session/tracker.js'
import { assertPrograms } from './support/assert-programs.js'
import { assertTaken } from './support/assert-taken.js'
import { sideBySide } from './support/side-by-side.js'
import { TransitionCoverage } from './support/transition-coverage.js'

test.serial(
  'SESSION-12, SESSION-13: ids are numbered by the rule, and continue after those that the server finds',
  async (t) => {
    await t.notThrowsAsync(assertPrograms(idPrograms, compareIds, { numRuns: runs(1000) }))
  },
)

test.serial(
  'SESSION-30, SESSION-51, SESSION-56: the tracker has the spec’s deadlines and owners, to the millisecond',
  async (t) => {
    const reached = new Set<string>()
    await assertPrograms(trackerPrograms, (commands) => compareTracker(commands, reached), {
      numRuns: runs(750),
    })
    t.deepEqual([...reached].sort(), ['expired', 'expired late', 'kept'])
  },
)

test.serial(
  'blocks and paths take every transition of the spec’s machines and of the server’s',
  async (t) => {
    const coverage = new TransitionCoverage()
    const paths = [...plainPrograms, interruptedHandshake, ...localSessionPaths(), ...sessionPaths()]
    await coverage.during(async () => {
      for (const program of paths) await compare(program, coverage)
      for (const sid of sids) await compareSilence(sid, coverage)
    })
    t.deepEqual(
      coverage.missedOutcomes(sessionMachine, localSessionMachine, sessionServerMachine, sessionLifeMachine),
      [],
    )
    t.deepEqual(
      coverage.missedOutcomes(connectionMachine).filter((each) => /CONNECT|SESSION-/.test(each)),
      // A session can't end before its creation is committed, so only a server that stops takes the first one. The second
      // follows a refused request. The probes below take both.
      [
        'connection.establishing: END #1 SESSION-34 SESSION-44',
        'connection.finishing: END #1 SESSION-44 WATCHER-70',
      ],
    )
    // The session's machines have no stops, bad frames, words or failed logins, so these paths run without them.
    for (const probe of connectionProbes) await coverage.during(probe)
    t.deepEqual(coverage.missedOutcomes(connectionMachine), [])
    assertTaken(
      t,
      coverage.rules(sessionMachine, localSessionMachine),
      `SESSION-17 SESSION-25 SESSION-31 SESSION-33 SESSION-41 SESSION-42 SESSION-43 SESSION-44 SESSION-46
      SESSION-55 SESSION-60 SESSION-64 SESSION-72 SESSION-91 SESSION-92 SESSION-93 SESSION-94 SESSION-96
      SESSION-97 SESSION-98`,
    )
  },
)

test.serial(
  'a lagging learner may not list a session that it has not asked its leader for (SESSION-53)',
  async (t) => {
    const comparison = new Comparison('global', new TransitionCoverage())
    await comparison.take({ type: 'elect', server: 1, keepsHeld: true })
    await comparison.perform({ type: 'lag', server: 2 })
    await comparison.perform({ type: 'connect', client: 'a', server: 1, timeOut: 10_000 })
    const { real } = comparison
    real.member(2).server!.core!.context.parts.sessions.learn(real.newestSession(1), 10_000, 0)
    await t.throwsAsync(comparison.take({ type: 'tick' }), {
      message: /but on the servers:[^]*server 2 has \[0x/,
    })
  },
)

test.serial('SESSION-25: each kind of request keeps its session alive, except auth', async (t) => {
  for (const program of keepAlivePrograms) await t.notThrowsAsync(compare(program, new TransitionCoverage()))
})

test.serial(
  'SESSION-30, SESSION-43, SESSION-70: a standalone server expires and renews sessions as the spec does',
  async (t) => {
    await fc.assert(
      fc.property(standalonePrograms, async (blocks) => {
        const { difference } = await sideBySide(blocks)
        if (difference !== undefined) throw new Error(difference)
      }),
      { numRuns: runs(30) },
    )
    t.pass()
  },
)

test.serial(
  'SESSION-31, SESSION-54, SESSION-98: random programs with faults have the spec’s results',
  async (t) => {
    t.timeout(300_000)
    const coverage = new TransitionCoverage()
    const numRuns = Number(process.env['COMPARE_RUNS'] ?? runs(250))
    await assertPrograms(programs, (program) => compare(program, coverage), { numRuns })
    t.pass()
  },
)

for (const [seed, program] of Object.entries(regressions))
  test.serial(`SESSION-31, SESSION-56: the program of seed ${seed} has the spec’s results`, (t) =>
    t.notThrowsAsync(compare(program, new TransitionCoverage())),
  )
