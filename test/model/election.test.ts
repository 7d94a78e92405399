/**
 * The model test of the election. The server and the spec run the same commands, and their traces must be equal. Paths through
 * the spec's machine take every transition; generated commands reach the combinations. Rules that the machine leaves to prose have
 * small models in `election/`. The cheapest tests come first, because a mutant's run ends at the first failure.
 */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import { electionMachine as specMachine } from '../../spec/election/election-machine.js'
import { stepElection } from '../../spec/election/step-election.js'
import { majority } from '../../spec/quorum/quorum.js'
import { transitionsOf } from '../../src/check/coverage/transitions-of.js'
import { electionMachine } from '../../src/core/election/election-machine.js'
import { peerStates } from '../../src/core/wire/peer/notification.js'
import { runs } from '../support/runs.js'
import { announcements, compareAddresses } from './election/announced-addresses.js'
import {
  aimedProgram,
  anyProgram,
  five,
  fresh,
  hear,
  look,
  type Program,
  three,
} from './election/commands.js'
import { compareMember, memberProgram } from './election/compare-member.js'
import { comparePort } from './election/compare-port.js'
import { compareVotes } from './election/compare-votes.js'
import { compareDelays, compareDiskLife, diskLife, lostRoles } from './election/first-vote.js'
import { portProgram } from './election/port-commands.js'
import { compareSilences, silences } from './election/silent-voters.js'
import { findPaths } from './election/spec-paths.js'
import { ProgramCoverage } from './election/spec-server.js'
import { assertPrograms } from './support/assert-programs.js'
import { assertTaken } from './support/assert-taken.js'
import { TransitionCoverage } from './support/transition-coverage.js'

/** All others vote for the last of them. Chance rarely lets a server hear from four others before it decides. */
const unanimous = (ensemble: Program['ensemble'], others: readonly number[]): [Program] => {
  const votes = others.map((from) => hear(from, 'looking', { leader: others.at(-1)!, ...fresh }, 1))
  return [{ ensemble, sid: 1, commands: [look(), ...votes] }]
}

test.serial('each transition of the server cites the rule of its counterpart in the spec', (t) => {
  // The server starts by LOOK.
  const renamed: Readonly<Record<string, string>> = { START: 'LOOK' }
  const [own, spec] = [electionMachine, specMachine].map((machine) =>
    transitionsOf(machine).map(({ source, event, turn, rules }) =>
      [source, renamed[event] ?? event, turn, ...rules].join(' '),
    ),
  ) as [string[], string[]]
  // A crashed server is a new object, and a settled one only gets new options. Only the server has a timer that a lagging voter restarts.
  t.deepEqual(
    spec.filter((each) => !own.includes(each)),
    [' CRASH 1 ELECTION-25', ' RECONFIGURED 1 ELECTION-77'],
  )
  t.deepEqual(
    own.filter((each) => !spec.includes(each)),
    ['looking.settling NOTIFICATION 2 ELECTION-33 ELECTION-44'],
  )
})

test.serial(
  'ELECTION-35, ELECTION-44, ELECTION-48, ELECTION-49, ELECTION-77: quorums, deadlines and desertions are the spec’s',
  async (t) => {
    const coverage = new ProgramCoverage()
    const alone = { quorums: [majority([1])], observers: [] }
    await assertPrograms(aimedProgram, (program) => compareVotes(program, coverage), {
      numRuns: runs(7500),
      examples: [unanimous(alone, []), unanimous(three, [2, 3]), unanimous(five, [2, 3, 4, 5])],
    })
    t.true(coverage.early.has(0) && coverage.early.has(2) && coverage.early.has(4), 'ELECTION-49')
    t.true(coverage.desertions > 0, 'ELECTION-48')
  },
)

test.serial(
  'ELECTION-70, ELECTION-72, ELECTION-74, ELECTION-75, ELECTION-76, ELECTION-79: connections are opened, kept and closed by the rules',
  async (t) => {
    await assertPrograms(portProgram, comparePort, { numRuns: runs(3000) })
    t.deepEqual([...peerStates], ['LOOKING', 'FOLLOWING', 'LEADING', 'OBSERVING'])
  },
)

test.serial(
  'ELECTION-70, AUTHENTICATION-68: a server connects back to the right address, under the right names',
  async (t) => {
    await t.notThrowsAsync(fc.assert(fc.property(announcements, compareAddresses), { numRuns: runs(5000) }))
  },
)

test.serial('paths through the spec take every transition of both machines', async (t) => {
  const coverage = new TransitionCoverage()
  const programCoverage = new ProgramCoverage()
  // A voter and an observer.
  for (const { paths, steps } of [2, 4].map(findPaths)) {
    await coverage.during(() => steps.forEach((program) => compareVotes(program, programCoverage)))
    // The other comparisons compile the spec's machine. Here xstate itself runs it.
    for (const program of paths) compareVotes(program, programCoverage, stepElection)
  }
  t.deepEqual(coverage.missedOutcomes(electionMachine, specMachine), [])
  assertTaken(
    t,
    programCoverage.rules,
    `ELECTION-22 ELECTION-23 ELECTION-24 ELECTION-25 ELECTION-32 ELECTION-33 ELECTION-34 ELECTION-35
      ELECTION-36 ELECTION-37 ELECTION-40 ELECTION-41 ELECTION-42 ELECTION-44 ELECTION-46 ELECTION-47
      ELECTION-52 ELECTION-54 ELECTION-55 ELECTION-58 ELECTION-61 ELECTION-62 ELECTION-77`,
  )
})

test.serial(
  'ELECTION-64: an observer that has lost its leader waits a random time before it looks',
  async (t) => {
    await t.notThrowsAsync(fc.assert(fc.property(lostRoles, compareDelays), { numRuns: runs(100) }))
  },
)

test.serial(
  'ELECTION-22: a server whose directory is empty, and that wasn’t declared new, has the zxid -1',
  async (t) => {
    await t.notThrowsAsync(fc.assert(fc.property(diskLife, compareDiskLife), { numRuns: runs(100) }))
  },
)

test.serial(
  'ELECTION-39: a looking member replaces the connections of silent voters, and no others',
  async (t) => {
    await t.notThrowsAsync(fc.assert(fc.property(silences, compareSilences), { numRuns: runs(100) }))
  },
)

test.serial(
  'ELECTION-38, ELECTION-63: a member sends what the spec sends, and repeats it only where that helps',
  async (t) => {
    const compare = (program: Program) => compareMember(program, new ProgramCoverage())
    await t.notThrowsAsync(assertPrograms(memberProgram, compare, { numRuns: runs(750) }))
  },
)

test.serial(
  'ELECTION-22: an empty member counts the notification that shows its ensemble to be old',
  async (t) => {
    const vote = { leader: 2, zxid: 1, peerEpoch: 1 }
    const commands: Program['commands'] = [
      { type: 'LOOK', history: { ...fresh, origin: 'empty' } },
      { type: 'NOTIFICATION', from: 2, state: 'leading', vote, round: 1 },
      { type: 'NOTIFICATION', from: 3, state: 'following', vote, round: 1 },
    ]
    await t.notThrowsAsync(compareMember({ ensemble: three, sid: 1, commands }, new ProgramCoverage()))
  },
)

test.serial('state, vote, round and messages are the spec’s after every event', async (t) => {
  const compare = (program: Program) => compareVotes(program, new ProgramCoverage())
  const numRuns = Number(process.env['COMPARE_RUNS'] ?? runs(5000))
  await t.notThrowsAsync(assertPrograms(anyProgram, compare, { numRuns }))
})
