/**
 * The idea of ZOOKEEPER-1675: before a leader answers a `sync`, a quorum confirms that it still follows this leader.
 * So no later leader had committed a write when the `sync` arrived.
 */
import { type AnswersEventWith, type Role, sendPacket } from 'zoospec/spec/answers/added-events'
import { type AnswersContext, type answersMachine, answerSync, delaySync, finishSync } from 'zoospec/spec/answers/answers-machine'
import { isQuorum } from 'zoospec/spec/broadcast/ensemble-quorums'
import type { Sid } from 'zoospec/spec/broadcast/zxid'
import { named } from 'zoospec/spec/notation/named'
import { add, bring, chain, defineVariant, newPacket, patch } from 'zoospec/variant'
import { variant as staleSync } from './stale-sync.js'

type Confirmation =
  | { readonly type: 'CONFIRM'; readonly round: number }
  | { readonly type: 'CONFIRMED'; readonly round: number }

/** A `sync` that waits for a quorum. Its number keeps a late CONFIRMED from counting for the next one. */
interface Round {
  readonly round: number
  /** The server of its client. */
  readonly from: Sid
  readonly asked: readonly Sid[]
  readonly confirmed: readonly Sid[]
}

interface Server extends AnswersContext {
  readonly lastRound: number
  readonly rounds: readonly Round[]
}

const { does } = named<Server, AnswersEventWith<Confirmation>>()

const noRounds = { lastRound: 0, rounds: [] }

const beginRound = does<'ASK' | 'SYNC'>(({ sid, lastRound, rounds }, event) => {
  const from = event.type === 'SYNC' ? event.from : sid
  const round = lastRound + 1
  return { lastRound: round, rounds: [...rounds, { round, from, asked: [], confirmed: [sid] }] }
})

const askLearners = does((server, { role: { learners } }) =>
  server.rounds
    .flatMap(({ round, asked }) => learners.filter((to) => !asked.includes(to)).map((to) => ({ to, round })))
    .reduce(
      (sending, { to, round }) => sendPacket(sending, to, newPacket<Confirmation>({ type: 'CONFIRM', round })),
      { ...server, rounds: server.rounds.map((each) => ({ ...each, asked: learners })) },
    ),
)

const confirm = does<'CONFIRM'>((server, { from, round }) =>
  sendPacket(server, from, newPacket<Confirmation>({ type: 'CONFIRMED', round })),
)

const addConfirmation = does<'CONFIRMED'>(({ rounds }, { from, round }) => ({
  rounds: rounds.map((each) =>
    each.round === round ? { ...each, confirmed: [...new Set([...each.confirmed, from])] } : each,
  ),
}))

const finishRounds = does((server, { role }) => {
  const done = server.rounds.filter(({ confirmed }) => isQuorum(role.ensemble, confirmed))
  return {
    ...done.reduce<AnswersContext>((each, { from }) => continueSync(each, from, role), server),
    rounds: server.rounds.filter((each) => !done.includes(each)),
  }
})

/** A confirmed `sync` continues as in the spec (ANSWERS-21). */
function continueSync(server: AnswersContext, from: Sid, { proposed }: Role): AnswersContext {
  const sync = { type: 'SYNC', from, proposed } as const
  if (proposed > 0) return delaySync(server, sync)
  return from === server.sid ? finishSync(server) : answerSync(server, sync)
}

/** The learner's own rounds end (ANSWERS-22), and the others ask it again if it returns. */
const forgetLearner = does<'CLOSED'>(({ rounds }, { from }) => ({
  rounds: rounds
    .filter((each) => each.from !== from)
    .map((each) => ({ ...each, asked: each.asked.filter((sid) => sid !== from) })),
}))

const forgetRounds = does(() => noRounds)

const actions = { beginRound, askLearners, confirm, addConfirmation, finishRounds, forgetLearner, forgetRounds }

/** A leader that is a quorum alone finishes the round before it asks anybody. */
const askingQuorum = ['beginRound', 'finishRounds', 'askLearners'] as const

export const asksQuorum = chain(
  bring({ actions }),
  patch<typeof answersMachine, keyof typeof actions>({
    context: noRounds,
    states: {
      leading: {
        on: {
          ASK: { '#2': { guard: 'isSync', actions: ['keep', ...askingQuorum] } },
          SYNC: [{ actions: askingQuorum, meta: { rule: 'ANSWERS-21' } }],
          CLOSED: { actions: ['dropSyncs', 'forgetLearner'] },
          LEFT: { actions: ['loseClients', 'forgetRounds'] },
        },
      },
    },
  }),
  add<typeof answersMachine, keyof typeof actions, Confirmation['type'] | 'ACK'>({
    states: {
      following: { on: { CONFIRM: { actions: 'confirm' } } },
      leading: {
        on: {
          CONFIRMED: { actions: ['addConfirmation', 'finishRounds'] },
          // A learner that joins during a round may be needed for its quorum.
          ACK: { actions: 'askLearners' },
        },
      },
    },
  }),
)

export const variant = defineVariant({
  ...staleSync,
  id: 'quorum-sync',
  title: 'a leader answers a sync after a quorum has confirmed that it still leads',
  machines: { answers: asksQuorum },
})
