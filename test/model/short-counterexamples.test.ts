/** A bug that is planted in a subsystem leaves a short program, which passes again once the bug is removed. */
// runner: computes, alone, large
import test, { type ExecutionContext } from 'ava'
import * as fc from 'fast-check'
import { service } from '../../spec/service/standard-service.js'
import { defaultSettings } from '../../spec/tree/default-settings.js'
import { PermissionCheck } from '../../src/core/acl/permission-check.js'
import { LeaderRole } from '../../src/core/broadcast/leader-role.js'
import { VoterState } from '../../src/core/election/voting.js'
import { SessionTracker } from '../../src/core/session/session-tracker.js'
import { PathTable } from '../../src/core/watcher/path-table.js'
import { programs as aclPrograms } from './acl/programs.js'
import { withTls } from './acl/samples.js'
import { compareCommands } from './broadcast/comparison.js'
import { leaderRole } from './broadcast/leader-commands.js'
import { leaderPrograms } from './broadcast/leader-programs.js'
import { aimedProgram } from './election/commands.js'
import { compareVotes } from './election/compare-votes.js'
import { ProgramCoverage } from './election/spec-server.js'
import { compare } from './session/comparison.js'
import { programs as sessionPrograms } from './session/programs.js'
import { assertPrograms, commandsOf, ProgramFailure } from './support/assert-programs.js'
import { type Action, connect, Lockstep } from './support/lockstep.js'
import { TransitionCoverage } from './support/transition-coverage.js'
import { programs as watcherPrograms } from './watcher/programs.js'

let activeBug: object | undefined

/** Replaces a method while the returned bug is active. A compiled machine looks its methods up only once, so this must precede all tests. */
function plant<Owner extends object>(
  prototype: Owner,
  name: keyof Owner,
  faulty: (this: Owner, ...args: never[]) => unknown,
): object {
  const intact = prototype[name] as typeof faulty
  const either: typeof faulty = function (...args) {
    return (activeBug === faulty ? faulty : intact).apply(this, args)
  }
  Object.assign(prototype, { [name]: either })
  return faulty
}

async function isShortened<Program extends Parameters<typeof commandsOf>[0]>(
  t: ExecutionContext,
  bug: object,
  programs: fc.Arbitrary<Program>,
  run: (program: Program) => unknown,
): Promise<void> {
  activeBug = bug
  // The length depends on the program that is found, so the seed is fixed.
  const failure = assertPrograms(programs, run, { seed: 1, numRuns: 1500 })
  const { program, message } = await t.throwsAsync<typeof ProgramFailure<Program>>(failure, {
    instanceOf: ProgramFailure,
  })
  activeBug = undefined
  t.log(message.split('\n')[0])
  t.true(commandsOf(program).length < 10, message)
  await t.notThrowsAsync(async () => run(program))
}

function play(pair: Lockstep, actions: readonly Action[]): void {
  for (const action of actions) pair.perform(action)
}

const electionBug = plant(VoterState.prototype, 'isDecidedOutside', () => false)
test.serial('election: a server never joins a running ensemble', (t) =>
  isShortened(t, electionBug, aimedProgram, (program) => compareVotes(program, new ProgramCoverage())),
)

const broadcastBug = plant(LeaderRole.prototype, 'ackOwn', () => {})
test.serial('broadcast: a leader doesn’t count its own log', (t) =>
  isShortened(t, broadcastBug, leaderPrograms, ({ setup, commands }) =>
    compareCommands(leaderRole, setup, commands),
  ),
)

const watcherBug = plant(PathTable.prototype, 'drop', function (path: string, watcher: number) {
  return this.has(path, watcher)
})
test.serial('watcher: removing a watch leaves it in its table', (t) =>
  isShortened(t, watcherBug, watcherPrograms, (actions) =>
    play(new Lockstep(service, defaultSettings), [connect('a'), connect('b'), ...actions]),
  ),
)

const aclBug = plant(PermissionCheck.prototype, 'needWrite', function () {
  this.needRead()
})
test.serial('ACL: setData needs READ instead of WRITE', (t) =>
  isShortened(t, aclBug, aclPrograms, (actions) =>
    play(new Lockstep(service, { ...defaultSettings, ...withTls.settings }, withTls.config), actions),
  ),
)

const sessionBug = plant(SessionTracker.prototype, 'touch', () => true)
test.serial('session: a request doesn’t restart the timeout', (t) =>
  isShortened(t, sessionBug, sessionPrograms, (program) => compare(program, new TransitionCoverage())),
)

test.serial('a deletion that leads to another error is not kept', async (t) => {
  const run = (commands: readonly string[]) => {
    if (!commands.includes('connect')) throw new Error('no connection')
    if (commands.includes('write')) throw new Error('the bug')
  }
  const failure = assertPrograms(fc.constant(['connect', 'read', 'write', 'read']), run, {})
  const { program } = await t.throwsAsync(failure, { instanceOf: ProgramFailure, message: /the bug/ })
  t.deepEqual(program, ['connect', 'write'])
})
