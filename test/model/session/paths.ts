/**
 * Paths through the two session machines, as programs: the shortest path to each state, followed by each event that the state
 * takes. The disks are held, so that a transaction takes effect only when the path says so. The client `a` has the session.
 */
import type { AnyMachineSnapshot, AnyStateMachine, EventObject } from 'xstate'
import { getShortestPaths } from 'xstate/graph'
import { type LocalSessionEvents, localSessionMachine } from '../../../spec/session/local-session-machine.js'
import { passwordOf } from '../../../spec/session/password.js'
import { type SessionEvents, sessionMachine } from '../../../spec/session/session-machine.js'
import {
  catchUp,
  type Command,
  commit,
  disconnect,
  elect,
  hold,
  lag,
  open,
  renew,
  send,
  settings,
  wait,
} from './commands.js'
import type { Program } from './comparison.js'

/** An event, with the commands that cause it. */
type CausedEvent<Event> = Event & { readonly commands: readonly Command[] }

const takeEffect = [commit, hold]

/** Shows the state that a path has reached: whether the session can write, when it expires, and that its end is final. */
const probe = (server: number): readonly Command[] => [
  commit,
  send('a', 'own', 'read'),
  wait(5),
  renew('z', server),
]

/** On the leader and on a learner. */
export const sessionPaths = (): readonly Program[] =>
  [1, 2].flatMap((server) => {
    const input = { id: 1n, settings, asked: 4000, connection: 1, now: 0 }
    const paths = walk(sessionMachine, input, ({ value, context }) =>
      sessionEvents(server, value === 'detached' || context.connection === null),
    )
    return paths.map((path) => ({
      kind: 'global',
      commands: [hold, open('a', server), ...path, ...probe(server)],
    }))
  })

export const localSessionPaths = (): readonly Program[] =>
  [1, 2].flatMap((server) =>
    [true, false].flatMap((mayBecomeGlobal) =>
      walk(localSessionMachine, { mayBecomeGlobal }, () => localEvents(server)).map((path) => ({
        kind: mayBecomeGlobal ? 'upgraded' : 'local',
        // The write keeps later replies waiting, and the second handshake has another timeout than the creation (SESSION-26).
        commands: [
          hold,
          open('a', server),
          renew('a', server, { timeOut: 8000 }),
          send('a', 'write'),
          ...path,
          renew('y', 3),
          ...probe(server),
        ],
      })),
    ),
  )

function sessionEvents(server: number, isDetached: boolean): readonly CausedEvent<SessionEvents>[] {
  const handshake = { type: 'RENEW', asked: 8000, connection: 2, now: 0 } as const
  // A session without a connection still gets requests through a server that it has left.
  const leaveConnection = isDetached ? [renew('a', 2), renew('b', 3), disconnect('b')] : []
  const touch = [...leaveConnection, wait(1), send('a', 'read'), wait(1), send('a', 'auth')]
  return [
    { type: 'CREATED', commands: takeEffect },
    { type: 'DISCONNECT', now: 0, commands: [disconnect('a')] },
    { ...handshake, passwd: passwordOf(1n), commands: [renew('a', server, { timeOut: 8000 })] },
    { ...handshake, passwd: new Uint8Array(16), commands: [renew('b', server, { oddity: 'wrongPassword' })] },
    { type: 'TOUCH', now: 0, commands: [...touch, wait(3)] },
    { type: 'LEARNER_SILENT', connection: 1, commands: [lag(2), wait(1), catchUp] },
    { type: 'CLOSE', commands: [...leaveConnection, send('a', 'own', 'close', 'write')] },
    { type: 'CHECK_EXPIRY', now: Infinity, commands: [wait(3)] },
    { type: 'ENDED', commands: takeEffect },
    { type: 'NEW_LEADER', timeOut: 4000, now: 0, commands: [wait(1), elect(3, false)] },
  ]
}

const localEvents = (server: number): readonly CausedEvent<LocalSessionEvents>[] => [
  { type: 'ASK_TO_OWN', commands: [send('a', server === 1 ? 'own' : 'ownInMulti', 'own')] },
  { type: 'CREATED', commands: [...takeEffect, wait(5)] },
  { type: 'RENEW_HERE', commands: [wait(1), renew('a', server), send('a', 'read')] },
  { type: 'RENEW_ELSEWHERE', commands: [renew('a', 3), send('a', 'read')] },
  { type: 'CLOSE', commands: [send('a', 'close', 'write'), renew('b', server)] },
  { type: 'OVERDUE', commands: [wait(5)] },
  ...[true, false].map(
    (isCreationKept) =>
      ({ type: 'LEADER_LOST', isCreationKept, commands: [elect(3, isCreationKept)] }) as const,
  ),
]

/** @returns the commands of each path */
function walk(
  machine: AnyStateMachine,
  input: object,
  eventsIn: (state: AnyMachineSnapshot) => readonly CausedEvent<EventObject>[],
): readonly (readonly Command[])[] {
  const possibleIn = (state: AnyMachineSnapshot) =>
    eventsIn(state).filter((event) => machine.getTransitionData(state, event).length > 0)
  const paths = getShortestPaths(machine, {
    input,
    events: possibleIn,
    // States that differ only in their times are one.
    serializeState: ({ value, context }: AnyMachineSnapshot) => `${value} ${context.connection === null}`,
    serializeEvent: (event) => JSON.stringify(event),
  })
  return paths.flatMap(({ state, steps }) => {
    const walked = steps.slice(1).flatMap(({ event }) => (event as CausedEvent<EventObject>).commands)
    return possibleIn(state).map(({ commands }) => [...walked, ...commands])
  })
}
