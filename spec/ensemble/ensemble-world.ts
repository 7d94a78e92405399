/**
 * The environment ("world") of the ensemble's model: network partitions, and history variables that only invariants read, such as
 * all commits so far. `world-steps.ts` and `elections.ts` have its steps.
 */
import type { Ensemble, Note, Txn, Voters } from '../broadcast/broadcast-types.js'
import { gainsVote } from '../broadcast/members.js'
import { isSame } from '../broadcast/store.js'
import { epochOf, formatZxid, type Sid, type Zxid } from '../broadcast/zxid.js'
import type { Event, Life } from './ensemble-server.js'

export interface Asked {
  readonly request: number
  /** The server of its client; 0 if a later request of this client was committed first. */
  readonly server: Sid
}

export interface World {
  /** The number of clients' requests so far; it numbers the next one. */
  readonly requests: number
  /** Requests of clients that are not committed, if their order is checked. Each server has one client. */
  readonly asked?: readonly Asked[]
  /** Pairs of servers that can't reach each other, smaller sid first. */
  readonly cut: readonly (readonly [Sid, Sid])[]
  /** Servers whose connections are silent: nothing arrives, and nothing ends. */
  readonly silent?: readonly Sid[]
  readonly established: readonly { readonly epoch: number; readonly leader: Sid }[]
  readonly proposed: readonly Txn[]
  /** Committed transactions, in the order of their commits. The whole history of an established leader is committed. */
  readonly committed: readonly Txn[]
  /** The committed writes that a server has served before any leader committed them (BROADCAST-74). */
  readonly servedFirst?: readonly Txn[]
  /** New members that leaders have made active, where members change. */
  readonly activations?: readonly Extract<Note, { readonly type: 'activated' }>[]
  /** The first violation by a step. It is recorded here, so that a state invariant can report it. */
  readonly broken: { readonly rule: string; readonly found: string } | null
}

/** A server of an epoch has begun to serve these transactions, or the last ones of them. */
export interface Served {
  readonly type: 'served'
  readonly rule: 'BROADCAST-74'
  readonly epoch: number
  readonly txns: readonly Txn[]
}

/** What the world can see of a server: elections, clients and failures depend on nothing else of it. */
export interface View {
  readonly life: Life
  /** Its leader; itself if it leads. */
  readonly leader: Sid
  /** Its vote, while it looks. */
  readonly epoch: number
  readonly zxid: Zxid
  /** Whether it is in broadcast. */
  readonly isServing: boolean
  /** The latest epoch that it has accepted (BROADCAST-12). */
  readonly acceptedEpoch: number
  /** The number of transactions that it serves. */
  readonly served: number
  /** Whether it serves, and has proposals that it hasn't applied or logged. */
  readonly isBehind: boolean
  readonly isStuck: boolean
  /** Whether it leads and a quorum has answered, but not accepted its epoch, because some had accepted it before (BROADCAST-25). */
  readonly isUnaccepted: boolean
  /** Whether it has a role, and data on disk that its last snapshot lacks. */
  readonly hasToSave: boolean
  /** The writes that a restart would find. */
  readonly onDisk: readonly number[]
  /** The members as this server knows them, if servers can differ in that. */
  readonly knows?: Ensemble
  /** Whether it leads, and its oldest proposal also needs a quorum of these earlier voters (RECONFIGURATION-21). */
  readonly alsoNeeds?: Voters
}

/** ELECTION-60, BROADCAST-54: whether a server is counted where it is a voter: by its own lists it is no observer. */
export const counts = ({ knows }: Pick<View, 'knows'>, sid: Sid): boolean =>
  knows?.observers.includes(sid) !== true || gainsVote(knows, sid)

export const viewOf = <Seen>(views: readonly Seen[], sid: Sid): Seen => views[sid - 1]!

/** The servers whose views meet a condition. */
export const sidsWhere = <Seen>(
  views: readonly Seen[],
  holds: (view: Seen, sid: Sid) => boolean,
): readonly Sid[] => views.flatMap((view, at) => (holds(view, at + 1) ? [at + 1] : []))

/** A possible step. */
export interface WorldStep {
  readonly action: WorldAction
  readonly world: World
  readonly events: readonly { readonly process: number; readonly event: Event }[]
  readonly crashed: readonly number[]
  readonly cut: readonly (readonly [number, number])[]
  readonly isFault: boolean
  /** Whether a connected quorum must not depend on it: a start, a restored link, a snapshot, or an operator's request. */
  readonly isRepair?: true
  readonly text: string
  readonly rules: readonly string[]
}

export type WorldAction =
  | { readonly do: 'elect'; readonly leader: Sid; readonly quorum: readonly Sid[] }
  | { readonly do: 'join'; readonly server: Sid; readonly leader: Sid }
  | { readonly do: 'request'; readonly server: Sid }
  | {
      readonly do:
        | 'snapshot'
        | 'give up'
        | 'hand over'
        | 'crash'
        | 'start'
        | 'disk error'
        | 'silence'
        | 'hear'
      readonly server: Sid
    }
  | { readonly do: 'cut' | 'heal'; readonly between: readonly [Sid, Sid] }

/** The possible steps of one kind, such as the crashes of server 1. The views are by sid, from 1 on. */
export type PossibleSteps<Known = World, Seen = View, Step = WorldStep> = (
  world: Known,
  views: readonly Seen[],
) => readonly Step[]

/** The same kind of steps for each server. */
export const byServer = (
  sids: readonly Sid[],
  steps: (world: World, view: View, sid: Sid) => readonly WorldStep[],
): readonly PossibleSteps[] => sids.map((sid) => (world, views) => steps(world, viewOf(views, sid), sid))

/** The defaults of a `WorldStep`: no events for servers, no crashes and no cut links. */
export const none = { events: [], crashed: [], cut: [], isFault: false } as const

export function newWorld(past: readonly Txn[]): World {
  return {
    requests: past.length,
    cut: [],
    established: [],
    proposed: past,
    committed: past,
    broken: null,
  }
}

/** A server reaches itself, even if it is silent. */
export function reaches(world: World, a: Sid, b: Sid): boolean {
  return a === b || (!isSilent(world, a, b) && !isCut(world, a, b))
}

export const isCut = ({ cut }: World, a: Sid, b: Sid): boolean =>
  cut.some(([x, y]) => (x === a && y === b) || (x === b && y === a))

/** ENSEMBLE-34: whether a connection between two servers ends without a notification. */
export const isSilent = ({ silent = [] }: World, a: Sid, b: Sid): boolean =>
  silent.includes(a) || silent.includes(b)

/** The world with a violation. Only the first one is kept. */
export const violated = (world: World, rule: string, found: string): World => ({
  ...world,
  broken: world.broken ?? { rule, found },
})

/** The world after a client has sent its next request. */
export function ask(world: World, server: Sid): World {
  const request = world.requests + 1
  const asked = world.asked && { asked: [...world.asked, { request, server }] }
  return { ...world, requests: request, ...asked }
}

/** The world after a leader has done nothing with a forwarded request: its client waits, unless the request was proposed before. */
export function ignore(world: World, request: number): World {
  if (world.proposed.some((txn) => txn.request === request)) return world
  const found = `the leader ignores write ${request}, so its client waits for ever on an open connection`
  return violated(world, 'SERVICE-12', found)
}

/** The world after a server's step. */
export function recordNote(world: World, note: Note): World {
  switch (note.type) {
    case 'proposed':
      return { ...world, proposed: [...world.proposed, note.txn] }
    case 'committed':
      return commit(world, note.txn)
    case 'activated':
      return { ...world, activations: [...(world.activations ?? []), note] }
    case 'established': {
      const { epoch, leader, history } = note
      const established = [...world.established, { epoch, leader }]
      // If a leader is established after one of a later epoch, it can't have that one's transactions.
      const earlier = world.committed.filter(({ zxid }) => epochOf(zxid) < epoch)
      const lost = earlier.find(({ request }) => !history.some((txn) => txn.request === request))
      const known: World = { ...world, established }
      if (lost !== undefined) {
        const found = `server ${leader} leads epoch ${epoch} without ${formatZxid(lost.zxid)} (write ${lost.request}), which was committed`
        return violated(known, 'BROADCAST-71', found)
      }
      return history.reduce(commit, known)
    }
  }
}

/**
 * BROADCAST-74: the first server that serves a proposal commits it. That excludes proposals of earlier epochs, which a later leader
 * may drop although they are on the disks of a quorum.
 */
export function commitServed(world: World, { epoch, txns }: Served): World {
  const { committed, proposed, servedFirst = [] } = world
  const ahead = txns.slice(committed.length)
  const isProposal = (txn: Txn): boolean =>
    epochOf(txn.zxid) === epoch && proposed.some((other) => isSame(other, txn))
  if (ahead.length === 0 || !ahead.every(isProposal)) return world
  if (!committed.every((txn, at) => isSame(txn, txns[at]!))) return world
  return { ...ahead.reduce(commit, world), servedFirst: [...servedFirst, ...ahead] }
}

/** Removes a write from `servedFirst` when a leader commits it too, so that both orders lead to the same state. */
function commitAgain(world: World, txn: Txn): World {
  if (world.servedFirst === undefined) return world
  const { servedFirst, ...rest } = world
  const left = servedFirst.filter((other) => !isSame(other, txn))
  return left.length === 0 ? rest : { ...rest, servedFirst: left }
}

function commit(world: World, txn: Txn): World {
  if (world.committed.some((other) => isSame(other, txn))) return commitAgain(world, txn)
  const last = world.committed.at(-1)
  const { asked, isOvertaken } = withoutCommitted(world, txn)
  const committed: World = { ...world, ...asked, committed: [...world.committed, txn] }
  if (isOvertaken) {
    const found = `write ${txn.request} is committed after a later write of the same client`
    return violated(committed, 'SERVICE-23', found)
  }
  if (last !== undefined && last.zxid >= txn.zxid) {
    const found = `${formatZxid(txn.zxid)} is committed after ${formatZxid(last.zxid)}`
    return violated(committed, 'BROADCAST-75', found)
  }
  return committed
}

/** The requests that are still pending after a commit, and whether the commit was out of order. */
function withoutCommitted({ asked }: World, { request }: Txn) {
  const own = asked?.find((each) => each.request === request)
  if (asked === undefined || own === undefined) return { isOvertaken: false }
  const left = asked
    .filter((each) => each !== own)
    .map((each) => (each.server === own.server && each.request < request ? { ...each, server: 0 } : each))
  return { asked: { asked: left }, isOvertaken: own.server === 0 }
}
