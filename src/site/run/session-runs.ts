/** Configures the site's interactive state diagrams of sessions: initial states, the events on offer, goals and texts (see `runnable.ts`). */
import { type KeeperStateEvent, keeperStateMachine } from '../../../spec/client/keeper-state-machine.js'
import { type LocalSessionEvents, localSessionMachine } from '../../../spec/session/local-session-machine.js'
import { passwordOf } from '../../../spec/session/password.js'
import {
  type SessionContext,
  type SessionEvents,
  type SessionInput,
  sessionMachine,
} from '../../../spec/session/session-machine.js'
import { defaultBounds } from '../../../spec/session/timeouts.js'
import { type Goal, goal, type Offer, type RunnableDiagram, type RunState, situation } from './runnable.js'

const settings = { tickTime: 2000, ...defaultBounds(2000) }
const seconds = (milliseconds: number): string => `${milliseconds / 1000} s`

interface SessionWorld {
  /** In milliseconds. */
  readonly now: number
  /** The answer to the first handshake has reached the client. */
  readonly knowsPassword: boolean
  /** The last step has ended a connection that was serving requests. */
  readonly mayHaveRequests: boolean
  readonly isClosedByClient: boolean
}

const firstWorld: SessionWorld = {
  now: 0,
  knowsPassword: false,
  mayHaveRequests: false,
  isClosedByClient: false,
}

function asking(asked: number) {
  const input: SessionInput = { id: 1n, settings, asked, connection: 1, now: 0 }
  return situation(`The client asks for a timeout of ${seconds(asked)}`, sessionMachine, input, firstWorld)
}

function sessionOffers({
  snapshots: [snapshot],
  world: before,
}: RunState<SessionWorld>): readonly Offer<SessionWorld>[] {
  const { id, timeOut, expiresAt, connection } = snapshot!.context as SessionContext
  const { now, knowsPassword, mayHaveRequests, isClosedByClient } = before
  const world = { ...before, mayHaveRequests: false }
  const detached = { ...before, mayHaveRequests: snapshot!.matches('attached') }
  const renew = { type: 'RENEW', asked: timeOut, connection: (connection ?? 0) + 1, now } as const
  const obstacle = connection === null && 'The client has no connection.'
  const endRule = isClosedByClient ? 'SESSION-64' : 'SESSION-32'
  const offers: Offer<SessionWorld, SessionEvents | { type: 'TICK' }>[] = [
    {
      event: { type: 'CREATED' },
      text: 'createSession is committed',
      world: { ...world, knowsPassword: connection !== null },
    },
    { event: { type: 'TOUCH', now }, text: 'the client sends a request or a ping', obstacle },
    {
      event: { type: 'DISCONNECT', now },
      text: snapshot!.matches('opening')
        ? 'the connection breaks before the answer'
        : 'the connection breaks',
      choice: 'the connection breaks',
      world: detached,
      obstacle,
      rule: snapshot!.matches('closing') ? endRule : undefined,
    },
    {
      event: { ...renew, passwd: passwordOf(id) },
      text: 'the client reconnects',
      obstacle: !knowsPassword && 'The client has never received its session’s id and password.',
    },
    {
      event: { ...renew, passwd: new Uint8Array(16) },
      text: 'a client connects with a wrong password',
      world: detached,
    },
    {
      event: { type: 'CHECK_EXPIRY', now: expiresAt },
      text: `${seconds(expiresAt - now)} pass in silence: the session expires`,
      choice: 'the timeout passes in silence',
      world: { ...world, now: expiresAt },
    },
    {
      event: { type: 'CLOSE' },
      world: { ...world, isClosedByClient: true },
      obstacle: !mayHaveRequests && obstacle,
    },
    { event: { type: 'ENDED' }, rule: isClosedByClient ? 'SESSION-61' : undefined },
    { event: { type: 'NEW_LEADER', now, timeOut }, world: { ...world, isClosedByClient: false } },
  ]
  const later = now + settings.tickTime
  if (later < expiresAt && snapshot!.can({ type: 'TOUCH', now }))
    offers.push({
      event: { type: 'TICK' },
      text: `${seconds(settings.tickTime)} pass`,
      world: { ...world, now: later },
      worldRule: 'SESSION-30a',
    })
  return offers.map((offer) => ({ world, ...offer }))
}

const sessionEffects: Readonly<Record<string, string>> = {
  touch: 'The timeout restarts.',
  refuse: 'The server refuses, and that client sees Expired.',
  deleteEphemerals: 'The session’s ephemeral znodes are deleted.',
}

const ending = (text: string, isClosedByClient: boolean): Goal<SessionWorld> => ({
  text,
  isReachedBy: ({ offer, after }) =>
    offer.event.type === 'ENDED' && after.world.isClosedByClient === isClosedByClient,
})

export const sessionRun: RunnableDiagram<SessionWorld> = {
  machines: [sessionMachine],
  subsystem: 'session',
  hint: 'Create the session, break its connection, and let it expire. Then try to reconnect.',
  goals: [
    goal('Survive a broken connection', { source: 'detached', target: 'attached' }),
    ending('Let the session expire', false),
    ending('Close the session', true),
  ],
  choices: [
    'createSession is committed',
    'the client sends a request or a ping',
    'the client closes the session',
    'closeSession is committed',
    'the connection breaks',
    'the client reconnects',
    'the timeout passes in silence',
  ],
  situations: { usual: asking(10_000), short: asking(1000), long: asking(60_000) },
  conditions: {
    hasConnection: 'the client’s connection is still open',
    passwordIsRight: 'the password is right',
    isOverdue: 'the timeout has passed',
  },
  offers: sessionOffers,
  variables({ snapshots: [snapshot], world: { now } }) {
    const { timeOut, expiresAt, connection } = snapshot!.context as SessionContext
    const hasEnded = snapshot!.matches('ended')
    return {
      Clock: seconds(now),
      Timeout: seconds(timeOut),
      Expires:
        hasEnded || snapshot!.matches('closing')
          ? 'no timeout runs'
          : `at ${seconds(expiresAt)}, the first tick after the timeout`,
      Connection: connection === null ? 'none' : 'open',
      'Ephemeral znodes': hasEnded ? 'deleted' : snapshot!.matches('opening') ? 'none yet' : 'kept',
    }
  },
  effect: (action) => sessionEffects[action],
}

/** The client's KeeperState. `world`, the state outside the machine, is whether the client has a session. */
export const keeperStateRun: RunnableDiagram<boolean> = {
  machines: [keeperStateMachine],
  subsystem: 'session',
  hint: 'Connect, and lose the connection. When does the client learn that its session has expired?',
  goals: [
    goal('Connect', { target: 'SyncConnected' }),
    goal('Learn that the session has expired', { event: 'SESSION_ENDED' }),
  ],
  choices: [
    'a server accepts the client',
    'the application closes the client',
    'the server is silent',
    'a server refuses the session',
    'a new session starts',
  ],
  situations: { usual: situation('A new client', keeperStateMachine, undefined, false) },
  conditions: { isOnlyForReads: 'the server has no quorum' },
  offers({ snapshots: [snapshot], world: hasSession }): readonly Offer<boolean, KeeperStateEvent>[] {
    const obstacle = !hasSession && 'The client has no session yet.'
    return [
      { event: { type: 'WELCOME', isReadOnly: false }, text: 'a server accepts the client', world: true },
      { event: { type: 'WELCOME', isReadOnly: true } },
      snapshot!.matches('ConnectedReadOnly')
        ? { event: { type: 'LOST' }, text: 'it finds a server with a quorum', rule: 'CLIENT-73' }
        : { event: { type: 'LOST' }, text: 'the server is silent' },
      { event: { type: 'SESSION_ENDED' }, text: 'a server refuses the session', rule: 'CLIENT-16', obstacle },
      { event: { type: 'TIMED_OUT' }, obstacle },
      { event: { type: 'NEW_SESSION' }, text: 'a new session starts', world: false },
      { event: { type: 'IDENTITY_REFUSED' }, text: 'the server refuses its auth request' },
      { event: { type: 'CLOSE' } },
    ]
  },
}

/** A local session. `world` is whether another server has refused the client. */
export const localSessionRun: RunnableDiagram<boolean> = {
  machines: [localSessionMachine],
  subsystem: 'session',
  hint: 'Create an ephemeral znode, in each of the two situations.',
  goals: [
    goal('Become global', { target: 'global' }),
    goal('Be refused by another server', { source: 'local', event: 'RENEW_ELSEWHERE' }),
  ],
  choices: [
    'the client creates an ephemeral znode',
    'createSession is committed',
    'the client reconnects to the same server',
    'the client reconnects to another server',
    'the timeout passes in silence',
    'the leader is lost',
  ],
  situations: {
    upgrading: situation('Upgrading is enabled', localSessionMachine, { mayBecomeGlobal: true }, false),
    fixed: situation('Upgrading is disabled', localSessionMachine, { mayBecomeGlobal: false }, false),
  },
  conditions: {
    mayBecomeGlobal: 'upgrading is enabled',
    isCreationKept: 'the next leader has its createSession',
  },
  offers({ snapshots: [snapshot], world: isRefused }): readonly Offer<boolean, LocalSessionEvents>[] {
    const isLocal = snapshot!.matches('local')
    const obstacle = isRefused && 'The client was refused, so it treats its session as expired.'
    return [
      { event: { type: 'ASK_TO_OWN' }, text: 'the client creates an ephemeral znode', obstacle },
      { event: { type: 'CREATED' } },
      { event: { type: 'RENEW_HERE' }, text: 'the client reconnects to the same server', obstacle },
      {
        event: { type: 'RENEW_ELSEWHERE' },
        text: 'the client reconnects to another server',
        world: isLocal,
        obstacle,
      },
      { event: { type: 'CLOSE' }, obstacle },
      { event: { type: 'OVERDUE' }, text: 'the timeout passes in silence' },
      { event: { type: 'LEADER_LOST', isCreationKept: false }, choice: 'the leader is lost' },
      {
        event: { type: 'LEADER_LOST', isCreationKept: true },
        obstacle: isLocal && 'There is no createSession yet.',
      },
    ]
  },
}
