/**
 * The state machine of a server's request pipeline: when it replies to its own clients' writes, reads and syncs. The machines of
 * `spec/broadcast` replicate the writes. `answering-server.ts` tells this one which of them the server has applied.
 */
import { setup } from 'xstate'
import type { Send } from '../broadcast/broadcast-types.js'
import type { Sid, Zxid } from '../broadcast/zxid.js'
import { named } from '../notation/named.js'

export type Kind = 'write' | 'read' | 'sync'

/** A client's request. `request` is its number. */
export interface Asked {
  readonly client: number
  readonly request: number
  readonly kind: Kind
}

/** A request without an answer. */
export interface Waiting extends Asked {
  /** Whether its answer waits only for those to earlier requests of its client. */
  readonly isReady: boolean
}

/** A `sync` that a leader answers after a proposal. */
export interface WaitingSync {
  /** The learner whose client it is of; the leader itself for its own client. */
  readonly from: Sid
  /** The proposal. */
  readonly after: Zxid
}

/** An answer, from the tree as it is after the transaction `tree`. */
export interface Answer {
  readonly client: number
  readonly request: number
  readonly tree: Zxid
}

export interface AnswersContext {
  readonly sid: Sid
  /** Oldest first. */
  readonly waiting: readonly Waiting[]
  readonly syncs: readonly WaitingSync[]
  /** Effects of a step: answers, and the servers that get a SYNC. Emptied before each step. */
  readonly answers: readonly Answer[]
  readonly syncsTo: readonly Sid[]
  /** The packets that a variant sends in a step, before those SYNCs (`added-events.ts`). */
  readonly sends?: readonly Send[]
}

/** How far a write has come on one server: its leader has proposed it, it is on this server's disk, or in its tree. */
export type WriteProgress = 'proposed' | 'logged' | 'applied'

export type AnswersEvent =
  | { readonly type: 'LEAD' }
  | { readonly type: 'FOLLOW' }
  /**
   * A client asks. `leader`: this server's leader. `proposed`: the leader's last proposal that isn't committed, or 0. `tree`: the
   * last transaction that the server has applied.
   */
  | ({ readonly type: 'ASK'; readonly leader: Sid; readonly proposed: Zxid; readonly tree: Zxid } & Asked)
  /** A write of any client has reached a stage on this server. */
  | { readonly type: 'WRITTEN'; readonly stage: WriteProgress; readonly zxid: Zxid; readonly request: number }
  /** A learner forwards a client's `sync`, or the leader answers the oldest one. */
  | { readonly type: 'SYNC'; readonly from: Sid; readonly proposed: Zxid }
  /** The server can send a client its next answer. `tree`: the last transaction that it has applied. */
  | { readonly type: 'ANSWER'; readonly client: number; readonly tree: Zxid }
  /** The connection to a learner has ended. */
  | { readonly type: 'CLOSED'; readonly from: Sid }
  /** The server's role has ended. */
  | { readonly type: 'LEFT' }

type On<Type extends AnswersEvent['type']> = Extract<AnswersEvent, { readonly type: Type }>

const { when, does } = named<AnswersContext, AnswersEvent>()

/** A server that doesn't serve yet. */
export const newAnswers = (sid: Sid): AnswersContext => ({
  sid,
  waiting: [],
  syncs: [],
  answers: [],
  syncsTo: [],
})

export const isWrite = (_: AnswersContext, { kind }: On<'ASK'>): boolean => kind === 'write'
export const isSync = (_: AnswersContext, { kind }: On<'ASK'>): boolean => kind === 'sync'
export const isEarlySync = (_: AnswersContext, { kind, proposed }: On<'ASK'>): boolean =>
  kind === 'sync' && proposed > 0
export const hasProposed = (_: AnswersContext, { proposed }: On<'SYNC'>): boolean => proposed > 0

export const isApplied = (_: AnswersContext, { stage }: On<'WRITTEN'>): boolean => stage === 'applied'

const nextOf = ({ waiting }: AnswersContext, client: number): Waiting | undefined =>
  waiting.find((each) => each.client === client)

export const isNextReady = (server: AnswersContext, { client }: On<'ANSWER'>): boolean =>
  nextOf(server, client)?.isReady === true

const taken = (server: AnswersContext, asked: Asked, isReady: boolean): AnswersContext => {
  const { client, request, kind } = asked
  return { ...server, waiting: [...server.waiting, { client, request, kind, isReady }] }
}
export const keep = (server: AnswersContext, asked: On<'ASK'>): AnswersContext => taken(server, asked, false)
export const keepReady = (server: AnswersContext, asked: On<'ASK'>): AnswersContext =>
  taken(server, asked, true)

const ready = (server: AnswersContext, found: Waiting | undefined): AnswersContext => ({
  ...server,
  waiting: server.waiting.map((each) => (each === found ? { ...each, isReady: true } : each)),
})

/** The write is one of this server's clients, or of another's. */
export const finishWrite = (server: AnswersContext, { request }: On<'WRITTEN'>): AnswersContext =>
  ready(
    server,
    server.waiting.find((each) => each.kind === 'write' && each.request === request),
  )

/** SYNC names no request: it is for the oldest one that waits. */
export const finishSync = (server: AnswersContext): AnswersContext =>
  ready(
    server,
    server.waiting.find(({ kind, isReady }) => kind === 'sync' && !isReady),
  )

export const forwardSync = (server: AnswersContext, { leader }: On<'ASK'>): AnswersContext =>
  sendSync(server, leader)

const sendSync = (server: AnswersContext, to: Sid): AnswersContext => ({
  ...server,
  syncsTo: [...server.syncsTo, to],
})

export const answerSync = (server: AnswersContext, { from }: On<'SYNC'>): AnswersContext =>
  sendSync(server, from)

export const delaySync = (server: AnswersContext, event: On<'ASK' | 'SYNC'>): AnswersContext => ({
  ...server,
  syncs: [...server.syncs, { from: event.type === 'SYNC' ? event.from : server.sid, after: event.proposed }],
})

/** The syncs that waited for this write. */
export const finishSyncs = (server: AnswersContext, { zxid }: On<'WRITTEN'>): AnswersContext =>
  server.syncs
    .filter(({ after }) => after <= zxid)
    .reduce<AnswersContext>(
      (each, { from }) => (from === server.sid ? finishSync(each) : sendSync(each, from)),
      { ...server, syncs: server.syncs.filter(({ after }) => after > zxid) },
    )

export const answer = (server: AnswersContext, { client, tree }: On<'ANSWER'>): AnswersContext => {
  const next = nextOf(server, client)
  return next === undefined
    ? server
    : {
        ...server,
        waiting: server.waiting.filter((each) => each !== next),
        answers: [...server.answers, { client, request: next.request, tree }],
      }
}

export const dropSyncs = (server: AnswersContext, { from }: On<'CLOSED'>): AnswersContext => ({
  ...server,
  syncs: server.syncs.filter((each) => each.from !== from),
})

export const loseClients = ({ sid }: AnswersContext): AnswersContext => newAnswers(sid)

/** What a leader and a learner have in common. */
const serving = {
  ANSWER: { guard: 'isNextReady', actions: 'answer', meta: { rule: 'ANSWERS-13' } },
  LEFT: {
    target: 'away',
    actions: 'loseClients',
    description: 'it leaves its role: its clients must go elsewhere',
    meta: { rule: 'ANSWERS-14', way: 'error' },
  },
} as const
const takingWrite = { guard: 'isWrite', actions: 'keep', meta: { rule: 'ANSWERS-11' } } as const
const takingRead = { actions: 'keepReady', meta: { rule: 'ANSWERS-12' } } as const

export const answersMachine = setup({
  types: { context: {} as AnswersContext, events: {} as AnswersEvent, input: {} as AnswersContext },
  guards: {
    isWrite: when<'ASK'>(isWrite),
    isSync: when<'ASK'>(isSync),
    isEarlySync: when<'ASK'>(isEarlySync),
    hasProposed: when<'SYNC'>(hasProposed),
    isApplied: when<'WRITTEN'>(isApplied),
    isNextReady: when<'ANSWER'>(isNextReady),
  },
  actions: {
    keep: does<'ASK'>(keep),
    keepReady: does<'ASK'>(keepReady),
    finishWrite: does<'WRITTEN'>(finishWrite),
    finishSync: does(finishSync),
    finishSyncs: does<'WRITTEN'>(finishSyncs),
    forwardSync: does<'ASK'>(forwardSync),
    answerSync: does<'SYNC'>(answerSync),
    delaySync: does<'ASK' | 'SYNC'>(delaySync),
    answer: does<'ANSWER'>(answer),
    dropSyncs: does<'CLOSED'>(dropSyncs),
    loseClients: does(loseClients),
  },
}).createMachine({
  id: 'answers',
  description: 'When a member answers clients',
  context: ({ input }) => input,
  initial: 'away',
  states: {
    // It has no clients.
    away: {
      description: 'it has no clients',
      on: {
        LEAD: {
          target: 'leading',
          description: 'it serves as the leader',
          meta: { rule: 'ANSWERS-10', way: 'normal' },
        },
        FOLLOW: {
          target: 'following',
          description: 'it serves as a learner',
          meta: { rule: 'ANSWERS-10', way: 'normal' },
        },
      },
    },
    following: {
      description: 'answers a write when it is applied here',
      on: {
        ASK: [
          takingWrite,
          { guard: 'isSync', actions: ['keep', 'forwardSync'], meta: { rule: 'ANSWERS-20' } },
          takingRead,
        ],
        WRITTEN: { guard: 'isApplied', actions: 'finishWrite', meta: { rule: 'ANSWERS-11' } },
        SYNC: { actions: 'finishSync', meta: { rule: 'ANSWERS-20' } },
        ...serving,
      },
    },
    leading: {
      description: 'answers a write when it is applied here',
      on: {
        ASK: [
          takingWrite,
          { guard: 'isEarlySync', actions: ['keep', 'delaySync'], meta: { rule: 'ANSWERS-21' } },
          takingRead,
        ],
        WRITTEN: {
          guard: 'isApplied',
          actions: ['finishWrite', 'finishSyncs'],
          meta: { rule: 'ANSWERS-11, ANSWERS-21' },
        },
        SYNC: [
          { guard: 'hasProposed', actions: 'delaySync', meta: { rule: 'ANSWERS-21' } },
          { actions: 'answerSync', meta: { rule: 'ANSWERS-21' } },
        ],
        CLOSED: { actions: 'dropSyncs', meta: { rule: 'ANSWERS-22' } },
        ...serving,
      },
    },
  },
})
