/**
 * The states of the server's machines decide. Each transition with a target is redirected to every other state, and the server must then
 * behave differently on the paths of its model test. A state's name in a trace doesn't count. Each test lists the redirects that are harmless.
 */
// runner: computes
import test from 'ava'
import type { AnyStateNode } from 'xstate'
import { majority } from '../../spec/quorum/quorum.js'
import { service } from '../../spec/service/standard-service.js'
import { defaultSettings } from '../../spec/tree/default-settings.js'
import { ErrorCode } from '../../spec/vocabulary/index.js'
import { credentialsMachine } from '../../src/core/acl/credentials-machine.js'
import { permissionMachine } from '../../src/core/acl/permission-machine.js'
import { leaderMachine } from '../../src/core/broadcast/leader-machine.js'
import { learnerHandlerMachine } from '../../src/core/broadcast/learner-handler-machine.js'
import { learnerMachine } from '../../src/core/broadcast/learner-machine.js'
import { electionMachine } from '../../src/core/election/election-machine.js'
import { SessionIds } from '../../src/core/session/session-ids.js'
import { sessionLifeMachine } from '../../src/core/session/session-life-machine.js'
import { SessionTracker } from '../../src/core/session/session-tracker.js'
import { watchEntryMachine } from '../../src/core/watcher/watch-entry-machine.js'
import { connectionMachine } from '../../src/server/connection/connection-machine.js'
import { memberMachine } from '../../src/server/ensemble/member-machine.js'
import { flowMachine } from '../../src/server/flow/flow-machine.js'
import { lifeMachine } from '../../src/server/life/life-machine.js'
import { proofSequences } from './acl/programs.js'
import { askServer, situations } from './acl/situations.js'
import { withTls } from './acl/samples.js'
import { listPaths, type Model, type Role, type Scope } from './broadcast/comparison.js'
import { leaderRole } from './broadcast/leader-commands.js'
import { leaderScopes } from './broadcast/leader-scopes.js'
import { learnerRole } from './broadcast/learner-commands.js'
import { learnerScopes } from './broadcast/learner-programs.js'
import { fresh, hear, look, type Program, three, tick } from './election/commands.js'
import { RealServer } from './election/compare-votes.js'
import { findPaths } from './election/spec-paths.js'
import { connectionProbes, flowProbes } from './server/client-probes.js'
import { lifeProbes, memberProbes } from './server/life-probes.js'
import { compare } from './session/comparison.js'
import { localSessionPaths } from './session/paths.js'
import { plainPrograms } from './session/programs.js'
import { type Action, connect, Lockstep } from './support/lockstep.js'
import { findUnnoticed, type Probe } from './support/redirects.js'
import { TransitionCoverage } from './support/transition-coverage.js'
import { watcherPaths } from './watcher/paths.js'

test.serial('election: a redirect changes notifications or decisions', async (t) => {
  // The answer to a looking server shows the role, and the tick shows the timer.
  const suffix = [hear(1, 'looking', { leader: 1, ...fresh }, 0), tick(60_000)]
  const named = (leader: number) => ({ type: 'NAMED', leader }) as const
  // Only a server that is a quorum by itself decides without hearing a vote.
  const shrink = { type: 'RECONFIGURE', ensemble: { quorums: [majority([4])], observers: [] } } as const
  const join = { type: 'RECONFIGURE', ensemble: { quorums: [majority([3, 4])], observers: [] } } as const
  const alone = [[], [look()], [look(), named(3)], [join, look(), named(3)], [join, look(), named(4)]].map(
    (before): Program => ({ ensemble: three, sid: 4, commands: [...before, shrink, look()] }),
  )
  const probes = [...alone, ...findPaths(2).steps, ...findPaths(4).steps].map((program) => () => {
    const server = new RealServer(program)
    return [...program.commands, ...suffix].map((command) =>
      server.run(command).filter(({ type }) => type !== 'STEPPED'),
    )
  })
  t.deepEqual(await findUnnoticed([electionMachine], probes), [
    // A server that abstains has no quorum, so counting leads there anyway (ELECTION-22).
    'election.looking: NOTIFICATION #2 to collecting',
    // Traces must tell these two states apart (ELECTION-15), and the model test compares them. The answer follows the configuration.
    'election.looking.decided: always #2 to observing',
    'election.looking.decided: always #3 to following',
  ])
})

test.serial('broadcast: a redirect changes what a leader sends, writes or reports', async (t) => {
  const probes = Object.values(leaderScopes).flatMap((scope) =>
    probeRole(leaderRole, scope, { type: 'GIVE_UP' }),
  )
  t.deepEqual(await findUnnoticed([leaderMachine, learnerHandlerMachine], probes), [])
})

test.serial('broadcast: a redirect changes what a learner sends, writes or reports', async (t) => {
  const probes = Object.values(learnerScopes).flatMap((scope) =>
    probeRole(learnerRole, scope, { type: 'GIVE_UP' }),
  )
  t.deepEqual(await findUnnoticed([learnerMachine], probes), [])
})

test.serial('session: a redirect changes transactions, replies or sessions', async (t) => {
  const probes = [...plainPrograms, ...localSessionPaths()].map(
    (program) => () => compare(program, new TransitionCoverage()),
  )
  // The paths commit the creation and the end of such a session together.
  const closeBeforeCreation = () => {
    const tracker = new SessionTracker(1000, new SessionIds(1, 0))
    tracker.admit(7n, 4000, 0)
    tracker.close(7n)
    tracker.add(7n, 4000, 0)
    return tracker.check(7n, 1n)
  }
  t.is(closeBeforeCreation(), ErrorCode.SessionExpired)
  t.deepEqual(await findUnnoticed([sessionLifeMachine], [closeBeforeCreation, ...probes]), [])
})

test.serial('watcher: a redirect changes notifications or replies', async (t) => {
  const probes = [...watcherPaths()].map(({ approach, rest }) =>
    probeService([connect('a'), connect('b'), ...approach, ...rest]),
  )
  t.deepEqual(await findUnnoticed([watchEntryMachine], probes), [])
})

test.serial('ACL: a redirect changes a decision', async (t) => {
  const probes = situations.map((situation) => () => askServer(situation))
  t.deepEqual(await findUnnoticed([permissionMachine], probes), [])
})

test.serial('ACL: a redirect changes what a client may do after its proofs', async (t) => {
  // The state admits a super identity that a proof has brought. It never invents one.
  t.deepEqual(await findUnnoticed([credentialsMachine], proofSequences.map(probeService)), [
    'credentials.addressOnly: PROVED #1 to superUser',
  ])
})

/** In `src/server`, a transition to a final state closes the sources of events, so its target hardly matters. */
const isFinal = ({ type }: AnyStateNode): boolean => type === 'final'

test.serial('server: a redirect changes how a standalone server starts or stops', async (t) => {
  t.deepEqual(await findUnnoticed([lifeMachine], lifeProbes, isFinal), [])
})

test.serial("server: a redirect changes a member's roles, its part in elections, or its end", async (t) => {
  t.deepEqual(await findUnnoticed([memberMachine], memberProbes, isFinal), [
    // A learner gets no DISK_TIMEOUT.
    'member.withoutLeader.looking: ELECTED #2 to leading',
    // The election stays silent from `abstain` to `look`, whichever states lie between them.
    'member.withoutLeader.settling: DISK_TIMEOUT #1 to settling',
    // Both states wait for the role's end. The recorded failure decides how the server exits.
    'member.withLeader: STOP #1 to failing',
    'member.withLeader: FAIL #1 to stopping',
    // These follow `abstain` too.
    'member.withLeader.leading: DISK_TIMEOUT #1 to leading',
    'member.withLeader.leading: DISK_TIMEOUT #1 to learning',
    'member.withLeader.resigning: LEFT #1 to settling',
  ])
})

test.serial("server: a redirect changes a connection's replies or its end", async (t) => {
  // Only traces tell `closing` from `closed`.
  const isSkipped = (target: AnyStateNode, other: AnyStateNode) =>
    isFinal(target) || (target.key === 'closing' && isFinal(other))
  t.deepEqual(await findUnnoticed([connectionMachine], connectionProbes, isSkipped), [])
})

test.serial('server: a redirect changes how long a connection waits', async (t) => {
  // Each wait runs the machine anew, so `flowing` ends it like a final state.
  const isSkipped = (target: AnyStateNode, other: AnyStateNode) =>
    isFinal(target) || (target.key === 'flowing' && isFinal(other))
  t.deepEqual(await findUnnoticed([flowMachine], flowProbes, isSkipped), [])
})

function probeService(actions: readonly Action[]): Probe {
  return () => {
    const pair = new Lockstep(service, { ...defaultSettings, ...withTls.settings }, withTls.config)
    for (const action of actions) pair.perform(action)
  }
}

/** @param stop ends each path. A role that has left must ignore it */
function probeRole<Setup, Command, Input, State extends Model<Input, State>>(
  role: Role<Setup, Command, Input, State>,
  scope: Scope<Setup, Command, State>,
  stop: NoInfer<Input>,
): readonly Probe[] {
  return listPaths(role, scope).map((end) => {
    const { inputs } = scope.suffix.reduce((model, command) => {
      const input = model.value === 'left' ? undefined : role.resolve(model, command)
      return input === undefined ? model : model.after(input)
    }, end)
    return () => {
      const subject = role.subject(scope.setup)
      return [...inputs, stop].map((input) => {
        subject.feed(input)
        return subject.effects()
      })
    }
  })
}
