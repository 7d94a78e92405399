/** Values and words for the posters of sessions. */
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
import { goal, type Runnable, situation, withOtherEvents } from './runnable.js'

const settings = { tickTime: 2000, ...defaultBounds(2000) }
const seconds = (milliseconds: number): string => `${milliseconds / 1000} s`

function asking(asked: number) {
  const input: SessionInput = { id: 1n, settings, asked, connection: 1, now: 0 }
  return situation(`The client asks for a timeout of ${seconds(asked)}`, sessionMachine, input, 0)
}

/** Its world is the time in milliseconds. */
export const sessionRun: Runnable<number> = {
  machines: [sessionMachine],
  subsystem: 'session',
  hint: 'Create the session, break its connection, and let it expire. Then try to reconnect.',
  goals: [
    goal('Survive a broken connection', { source: 'detached', target: 'attached' }),
    goal('Let the session expire', { event: 'CHECK_EXPIRY' }),
    goal('Close the session', { target: 'ended' }),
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
  offers({ snapshots: [snapshot], world: now }) {
    const { id, timeOut, expiresAt, connection } = snapshot!.context as SessionContext
    const renew = { type: 'RENEW', asked: timeOut, connection: (connection ?? 0) + 1, now } as const
    const obstacle = connection === null && 'The client has no connection.'
    const offers = withOtherEvents<number, SessionEvents>(
      sessionMachine,
      [
        { event: { type: 'CREATED' }, text: 'createSession is committed' },
        { event: { type: 'TOUCH', now }, text: 'the client sends a request or a ping', obstacle },
        {
          event: { type: 'DISCONNECT' },
          text: snapshot!.matches('opening')
            ? 'the client leaves before the answer'
            : 'the connection breaks',
          obstacle,
        },
        {
          event: { ...renew, passwd: passwordOf(id) },
          text: 'the client reconnects',
        },
        { event: { ...renew, passwd: new Uint8Array(16) }, text: 'a client connects with a wrong password' },
        {
          event: { type: 'CHECK_EXPIRY', now: expiresAt },
          text: `${seconds(expiresAt - now)} pass in silence: the session expires`,
          choice: 'the timeout passes in silence',
          world: expiresAt,
        },
      ],
      { now, timeOut },
    )
    const later = now + settings.tickTime
    if (later >= expiresAt || !snapshot!.can({ type: 'TOUCH', now })) return offers
    const text = `${seconds(settings.tickTime)} pass`
    return [...offers, { event: { type: 'TICK' }, text, world: later, worldRule: 'SESSION-30' }]
  },
  variables({ snapshots: [snapshot], world: now }) {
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
  effect: (action) => (action === 'refuse' ? 'The server answers that the session has expired.' : undefined),
}

export const keeperStateRun: Runnable = {
  machines: [keeperStateMachine],
  subsystem: 'session',
  hint: 'Connect, and lose the connection. When does the client learn that its session has expired?',
  goals: [],
  choices: [],
  situations: { usual: situation('A new client', keeperStateMachine, undefined, null) },
  conditions: { isOnlyForReads: 'the server has no quorum' },
  offers: () =>
    withOtherEvents<null, KeeperStateEvent>(
      keeperStateMachine,
      [false, true].map((isReadOnly) => ({ event: { type: 'WELCOME', isReadOnly } })),
    ),
}

export const localSessionRun: Runnable = {
  machines: [localSessionMachine],
  subsystem: 'session',
  hint: 'Create an ephemeral znode, in each of the two situations.',
  goals: [],
  choices: [],
  situations: {
    upgrading: situation('Upgrading is enabled', localSessionMachine, { mayBecomeGlobal: true }, null),
    fixed: situation('Upgrading is disabled', localSessionMachine, { mayBecomeGlobal: false }, null),
  },
  conditions: {
    mayBecomeGlobal: 'upgrading is enabled',
    isCreationKept: 'the next leader has its createSession',
  },
  offers: ({ snapshots: [snapshot] }) =>
    withOtherEvents<null, LocalSessionEvents>(localSessionMachine, [
      { event: { type: 'RENEW_HERE' }, text: 'the client reconnects to the same server' },
      { event: { type: 'RENEW_ELSEWHERE' }, text: 'the client reconnects to another server' },
      { event: { type: 'LEADER_LOST', isCreationKept: false } },
      {
        event: { type: 'LEADER_LOST', isCreationKept: true },
        obstacle: snapshot!.matches('local') && 'There is no createSession yet.',
      },
    ]),
}
