/** Changes of client libraries, whose connections and sessions end at any moment. */
import type {
  ClientContext,
  ClientEvents,
  ClientRequest,
  Outcome,
} from '../../../../spec/client/client-machine.js'
import { named } from '../../../../spec/notation/named.js'
import { patch, provide } from '../../../../spec/variants/index.js'
import type { Case } from './case.js'

const { does } = named<ClientContext, ClientEvents>()
const one = { requests: 1 }
const two = { requests: 2 }

const outcomesOf = (requests: readonly ClientRequest[], outcome: Outcome) =>
  Object.fromEntries(requests.map(({ number }) => [number, outcome]))
const isRead = ({ isWrite }: ClientRequest) => !isWrite

export const clients: readonly Case[] = [
  {
    change: 'a client sends its lost writes again',
    why: 'the first one may have had its effect, and only the answer was lost',
    model: 'client',
    bounds: one,
    machines: {
      client: provide({
        actions: { failWrites: does(({ waiting, sent }) => ({ waiting: [...sent, ...waiting], sent: [] })) },
      }),
    },
    verdict: 'violated',
  },
  {
    change: 'a client says that a lost write had no effect',
    why: 'only the answer may be lost',
    model: 'client',
    bounds: one,
    machines: {
      client: provide({
        actions: {
          failWrites: does(({ waiting, sent, outcomes }) => ({
            waiting: [...sent.filter(isRead), ...waiting],
            sent: [],
            outcomes: {
              ...outcomes,
              ...outcomesOf(
                sent.filter(({ isWrite }) => isWrite),
                'none',
              ),
            },
          })),
        },
      }),
    },
    verdict: 'violated',
    rule: 'CLIENT-60',
  },
  {
    change: 'a client lets its application repeat lost reads',
    why: 'a read has no effect, and the application knows that it got no answer',
    model: 'client',
    bounds: two,
    machines: {
      client: provide({
        actions: {
          failWrites: does(({ waiting, sent, outcomes }) => ({
            waiting,
            sent: [],
            outcomes: {
              ...outcomes,
              ...outcomesOf(sent.filter(isRead), 'none'),
              ...outcomesOf(
                sent.filter(({ isWrite }) => isWrite),
                'unknown',
              ),
            },
          })),
        },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a client that is cautious of what it withdraws',
    why: 'that an effect is unknown is true of a request without one, too',
    model: 'client',
    bounds: two,
    machines: {
      client: provide({
        actions: {
          withdraw: does<'CANCEL'>(({ waiting, outcomes }, { number }) => ({
            waiting: waiting.filter((request) => request.number !== number),
            outcomes: {
              ...outcomes,
              ...outcomesOf(
                waiting.filter((request) => request.number === number),
                'unknown',
              ),
            },
          })),
        },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a client fails all calls with its connection',
    why: 'it says of sent writes that their effect is unknown, and the others had none',
    model: 'client',
    bounds: two,
    machines: {
      client: patch({
        states: { connected: { on: { LOST: { actions: ['failAll'] } } } },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a client forgets the last zxid with its connection',
    why: 'the next server may be behind the last one',
    model: 'client',
    bounds: two,
    machines: {
      client: provide({
        actions: { greet: does(() => ({ zxid: 0 })) },
      }),
    },
    verdict: 'violated',
    rule: 'CLIENT-63',
  },
  {
    change: 'a client sends the newest of its waiting requests first',
    why: 'an application that writes twice means the second write to stay',
    model: 'client',
    bounds: two,
    machines: {
      client: provide({
        actions: {
          sendWaiting: does(({ waiting, sent }) => ({
            waiting: [],
            sent: [...sent, ...waiting.toReversed()],
          })),
        },
      }),
    },
    verdict: 'violated',
    rule: 'CLIENT-62',
  },
  {
    change: 'a client does not tell that its session has ended',
    why: 'the application believes that it has a lock which another client has by now',
    model: 'client',
    bounds: one,
    machines: {
      client: provide({
        actions: {
          reportEnd: does(({ waiting, outcomes }) => ({
            waiting: waiting.filter(isRead),
            outcomes: {
              ...outcomes,
              ...outcomesOf(
                waiting.filter(({ isWrite }) => isWrite),
                'none',
              ),
            },
          })),
        },
      }),
    },
    verdict: 'violated',
    rule: 'CLIENT-64',
  },
  {
    change: 'a client ends with its session',
    why: 'its application is told of the end, and makes another client',
    model: 'client',
    bounds: two,
    machines: {
      client: patch({
        states: { greeting: { on: { REFUSED: { target: 'closed', actions: 'failAll' } } } },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a client that closes promises nothing of what is under way',
    why: 'that an effect is unknown is true of a request without one, too',
    model: 'client',
    bounds: two,
    machines: {
      client: provide({
        actions: {
          failAll: does(({ waiting, sent, outcomes }) => ({
            waiting: [],
            sent: [],
            outcomes: { ...outcomes, ...outcomesOf([...sent, ...waiting], 'unknown') },
          })),
        },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a client asks for a new session twice',
    why: 'it has none in between, and has told so',
    model: 'client',
    bounds: two,
    machines: {
      client: patch({
        states: { expired: { on: { REPORTED: { actions: ['forgetSession', 'forgetSession'] } } } },
      }),
    },
    verdict: 'not exercised',
  },
  {
    change: 'a client tells the end of its session twice',
    why: 'the second time nobody relies on it any more, and nothing waits',
    model: 'client',
    bounds: two,
    machines: {
      client: patch({
        states: { greeting: { on: { REFUSED: { actions: ['reportEnd', 'reportEnd'] } } } },
      }),
    },
    verdict: 'not exercised',
  },
]
