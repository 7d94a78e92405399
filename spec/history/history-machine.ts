/**
 * This machine describes what one server remembers of its history, and which starts and leaders it therefore refuses. It runs
 * beside the machines of the broadcast, and its entire context is on disk.
 *
 * A "mark" is the server's last committed change. A "list" stands for the quorums by which a leader counts. In `meta`, `rule`
 * is the id of a rule in the README, and `way` tells the diagrams whether a transition is on the normal path or an error path.
 */
import { setup } from 'xstate'
import { isEqual } from '../notation/is-equal.js'
import { named } from '../notation/named.js'
import type { QuorumSystem } from '../quorum/quorum.js'
import { beginTerm, contains, diverges, type History, type Mark, type Term, termAt } from './history.js'

export interface HistoryContext {
  /** The terms of the server's data. */
  readonly terms: readonly Term[]
  /** It is null until the server has served a change. */
  readonly mark: Mark | null
  /** The lists of its last leaders. */
  readonly lists: readonly QuorumSystem[]
  /** The terms and the list of the leader whose epoch it has accepted. It is null while the server has no role. */
  readonly offer: {
    readonly terms: readonly Term[]
    readonly list: QuorumSystem
    readonly needsSnapshot: boolean
  } | null
}

/** In each event, `last` is the last zxid of this server's data. */
export type HistoryEvent =
  | { readonly type: 'START'; readonly last: number }
  /** This server is elected, and has chosen an epoch that begins at the zxid `first`. */
  | {
      readonly type: 'LEAD'
      readonly id: number
      readonly first: number
      readonly last: number
      readonly list: QuorumSystem
    }
  /** A leader offers its epoch. */
  | { readonly type: 'OFFER'; readonly leader: History; readonly list: QuorumSystem; readonly last: number }
  /** Some of the leader's data is on this server's disk. */
  | { readonly type: 'RECEIVED' }
  /** All of it is, and the server stores the leader's epoch. */
  | { readonly type: 'SYNCHRONIZED' }
  | { readonly type: 'ESTABLISHED' }
  /** The server serves a change that is on its disk. */
  | { readonly type: 'COMMITTED'; readonly zxid: number }
  | { readonly type: 'LEFT' }
  | { readonly type: 'CRASH' }
  /** An operator chooses the list of the next start. */
  | { readonly type: 'OVERRIDE' }
  /** An operator restores a backup, which gets this zxid. */
  | { readonly type: 'RESTORE'; readonly zxid: number }

type On<Type extends HistoryEvent['type']> = Extract<HistoryEvent, { readonly type: Type }>

const { when, does } = named<HistoryContext, HistoryEvent>()

const reachesMark = ({ mark }: HistoryContext, { last }: On<'START'>): boolean =>
  mark === null || mark.zxid <= last
const lacksMark = ({ mark }: HistoryContext, { leader }: On<'OFFER'>): boolean =>
  mark !== null && !contains(leader, mark)
const hasDiverged = ({ terms }: HistoryContext, { leader, last }: On<'OFFER'>): boolean =>
  diverges({ terms, last }, leader)

const offerNewTerm = ({ terms }: HistoryContext, { id, first, last, list }: On<'LEAD'>) => ({
  offer: { terms: beginTerm({ terms, last }, id, first), list, needsSnapshot: false },
})
const keepOffer = (_: HistoryContext, { leader, list }: On<'OFFER'>) => ({
  offer: { terms: leader.terms, list, needsSnapshot: false },
})
const requestSnapshot = ({ offer }: HistoryContext) => ({ offer: { ...offer!, needsSnapshot: true } })
const adoptTerms = ({ offer }: HistoryContext) => ({ terms: offer!.terms })
const addList = ({ lists, offer }: HistoryContext) => ({
  lists: lists.some((list) => isEqual(list, offer!.list)) ? lists : [...lists, offer!.list],
})
const dropEarlierLists = ({ offer }: HistoryContext) => ({ lists: [offer!.list] })
const advanceMark = (context: HistoryContext, { zxid }: On<'COMMITTED'>) => ({
  mark: { term: termAt(context, zxid)!.id, zxid },
})
const beginHistory = (_: HistoryContext, { zxid }: On<'RESTORE'>) => ({
  terms: [{ id: zxid, first: zxid, after: 0 }],
  mark: null,
})

/** The transitions of a server that has a role. */
const leaving = {
  LEFT: {
    target: 'looking',
    actions: 'dropOffer',
    description: 'its role ends',
    meta: { rule: 'HISTORY-11', way: 'error' },
  },
  CRASH: {
    target: 'stopped',
    actions: 'dropOffer',
    description: 'it stops',
    meta: { rule: 'HISTORY-12', way: 'error' },
  },
} as const

export const historyMachine = setup({
  types: { context: {} as HistoryContext, events: {} as HistoryEvent },
  guards: {
    reachesMark: when<'START'>(reachesMark),
    lacksMark: when<'OFFER'>(lacksMark),
    hasDiverged: when<'OFFER'>(hasDiverged),
  },
  actions: {
    offerNewTerm: does<'LEAD'>(offerNewTerm),
    keepOffer: does<'OFFER'>(keepOffer),
    requestSnapshot: does(requestSnapshot),
    dropOffer: does(() => ({ offer: null })),
    adoptTerms: does(adoptTerms),
    addList: does(addList),
    dropEarlierLists: does(dropEarlierLists),
    forgetLists: does(() => ({ lists: [] })),
    advanceMark: does<'COMMITTED'>(advanceMark),
    beginHistory: does<'RESTORE'>(beginHistory),
    // The caller stops the server, or closes the connection to the leader.
    refuse: () => {},
  },
}).createMachine({
  id: 'history',
  description: 'A server never gives up a committed write',
  context: { terms: [], mark: null, lists: [], offer: null },
  initial: 'stopped',
  states: {
    stopped: {
      description: 'its files remember its terms, its last committed change, and the list of its last leader',
      on: {
        START: [
          {
            guard: 'reachesMark',
            target: 'looking',
            description: 'its snapshots and logs reach that change',
            meta: { rule: 'HISTORY-21', way: 'normal' },
          },
          {
            actions: 'refuse',
            description: 'files are missing: it refuses to start',
            meta: { rule: 'HISTORY-21', way: 'error' },
          },
        ],
        OVERRIDE: {
          actions: 'forgetLists',
          description: 'an operator chooses its list',
          meta: { rule: 'HISTORY-33' },
        },
        RESTORE: {
          actions: 'beginHistory',
          description: 'a restored backup begins a history',
          meta: { rule: 'HISTORY-15' },
        },
      },
    },
    looking: {
      description: 'a leader needs a quorum of the remembered lists, too',
      on: {
        LEAD: {
          target: 'synchronizing',
          actions: 'offerNewTerm',
          description: 'it is elected, and begins a term',
          meta: { rule: 'HISTORY-10', way: 'normal' },
        },
        OFFER: [
          {
            guard: 'lacksMark',
            actions: 'refuse',
            description: 'the leader lacks its last committed change: it refuses',
            meta: { rule: 'HISTORY-22', way: 'error' },
          },
          {
            guard: 'hasDiverged',
            target: 'synchronizing',
            actions: ['keepOffer', 'requestSnapshot'],
            description: 'the leader uses its last zxid in another term: it asks for SNAP',
            meta: { rule: 'HISTORY-23' },
          },
          {
            target: 'synchronizing',
            actions: 'keepOffer',
            description: 'the leader continues its history',
            meta: { rule: 'HISTORY-11', way: 'normal' },
          },
        ],
        CRASH: leaving.CRASH,
      },
    },
    synchronizing: {
      description: "it has accepted the leader's epoch",
      on: {
        RECEIVED: {
          actions: 'adoptTerms',
          description: "the leader's terms describe the data that it receives",
          meta: { rule: 'HISTORY-11' },
        },
        SYNCHRONIZED: {
          target: 'synchronized',
          actions: ['adoptTerms', 'addList'],
          description: "it stores the leader's list, before it acknowledges NEWLEADER",
          meta: { rule: 'HISTORY-30', clause: 'a', durable: true, way: 'normal' },
        },
        ...leaving,
      },
    },
    synchronized: {
      description: "it remembers the leader's list, and the earlier ones",
      on: {
        ESTABLISHED: {
          target: 'serving',
          actions: 'dropEarlierLists',
          description: 'a quorum has stored the list, so it forgets the earlier ones',
          meta: { rule: 'HISTORY-30', clause: 'b', way: 'normal' },
        },
        ...leaving,
      },
    },
    serving: {
      description: 'all that it has applied is committed',
      on: {
        COMMITTED: {
          actions: 'advanceMark',
          description: 'it remembers the term and the zxid of the change',
          meta: { rule: 'HISTORY-12', way: 'normal' },
        },
        ...leaving,
      },
    },
  },
})

export type HistoryMachine = typeof historyMachine
