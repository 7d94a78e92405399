/** The states that an application sees, compared with the client's machine on each of its transitions. */
// runner: computes
import test from 'ava'
import { getShortestPaths } from 'xstate/graph'
import { type ClientEvents, clientMachine } from '../../../spec/client/client-machine.js'
import { type KeeperStateEvent, keeperStateMachine } from '../../../spec/client/keeper-state-machine.js'
import { follow } from '../../model/support/followed-machine.js'
import { TransitionCoverage } from '../../model/support/transition-coverage.js'

const events: ClientEvents[] = [
  ...[1, 2].flatMap((session) =>
    [false, true].map((isReadOnly) => ({ type: 'WELCOME', session, isReadOnly }) as const),
  ),
  ...(
    ['ATTEMPT', 'REFUSED', 'LOST', 'RESUMED', 'REPORTED', 'CLOSE', 'IDENTITY_REFUSED', 'ENDED'] as const
  ).map((type) => ({ type })),
  { type: 'ASK', request: { number: 1, isWrite: true } },
  { type: 'TIMED_OUT' },
  { type: 'CANCEL', number: 1 },
  { type: 'ANSWER', zxid: 1 },
]

/** The application's name for each state of the client. A client that is closed without `close` is AuthFailed. */
const names: Readonly<Record<string, string>> = {
  waiting: 'Disconnected',
  greeting: 'Disconnected',
  connected: 'SyncConnected',
  readOnly: 'ConnectedReadOnly',
  expired: 'Expired',
}

function translate(event: ClientEvents, endsSession: boolean): readonly KeeperStateEvent[] {
  switch (event.type) {
    case 'WELCOME':
      // CLIENT-17: the end of the old session is reported first.
      return endsSession ? [{ type: 'SESSION_ENDED' }, { type: 'NEW_SESSION' }, event] : [event]
    case 'REFUSED':
      return [{ type: 'SESSION_ENDED' }]
    case 'REPORTED':
      return [{ type: 'NEW_SESSION' }]
    case 'TIMED_OUT':
    case 'LOST':
    case 'IDENTITY_REFUSED':
    case 'CLOSE':
      return [event]
    default:
      return []
  }
}

test('CLIENT-14 to CLIENT-21, CLIENT-50: the application sees the state of the client, on every transition of both', (t) => {
  const coverage = new TransitionCoverage()
  // Requests don't decide any transition, so states that differ only in them count as one.
  const paths = getShortestPaths(clientMachine, {
    events,
    serializeState: ({ value, context }) => `${value} ${context.session}`,
  })
  for (const { steps } of paths)
    for (const last of events) {
      const [client, keeper] = [follow(clientMachine, coverage), follow(keeperStateMachine, coverage)]
      const history = [...steps.slice(1).map(({ event }) => event), last]
      let end = 'AuthFailed'
      for (const event of history) {
        if (client.state === 'closed') break
        const [taken] = client.send(event)
        if (taken === undefined) break
        if (event.type === 'CLOSE') end = 'Closed'
        for (const each of translate(event, taken.actions.includes('reportEnd')))
          if (keeper.state !== 'Closed') keeper.send(each)
        t.is(keeper.state, names[client.state] ?? end, history.map(({ type }) => type).join(' '))
      }
    }
  t.deepEqual(coverage.missed(clientMachine, keeperStateMachine), [])
})
