/**
 * The compact state that the checker stores for the model `service` (one abstract ZooKeeper). To merge equivalent states, it
 * drops dead variables, and keeps only the ranks of zxids and xids.
 */
import { emptyTree } from '../../../../spec/tree/tree-model.js'
import type { Settings } from '../../../../spec/tree/tree-types.js'
import { passwordOf } from '../../../../spec/session/password.js'
import type { Acl, Bytes, SessionId } from '../../../../spec/vocabulary/index.js'
import type { Fields } from '../../values/canonical.js'
import { fromPlain, toPlain } from '../../values/user-values.js'
import type { StepViolation } from '../statements.js'
import type { Stamps } from '../tree/stamps.js'
import type { ClientWatch } from './client-watches.js'

/** A znode except `/`, `/zookeeper` and the nodes below the latter. */
export interface PlainNode {
  readonly path: string
  /** The number of its owner, from 1; 0 without one. */
  readonly owner: number | 'container'
  readonly version: number
  readonly cversion: number
  /** The rank of its mzxid among the state's zxids; 0 if no client watches the znode. */
  readonly mzxid: number
}

/** The fields of a znode that no step of the spec reads in these runs. */
export interface NodeDetails {
  readonly stamps: Stamps
  readonly data: readonly number[] | null
  readonly acl: readonly Acl[]
  readonly aversion: number
}

interface PlainPendingRequest {
  /** The rank of its xid: 0 is the last served request. */
  readonly xid: number
  /** The request's index in `clientRequests`, the model's input alphabet, or the constant `setWatches`. */
  readonly letter: number
  readonly isLate: boolean
}

/** A record with the variables that a variant adds to it, as plain data. `added` is absent if there are none. */
export interface WithAdded {
  readonly added?: unknown
}

export const encodeAdded = (fields: Fields): WithAdded =>
  Object.keys(fields).length === 0 ? {} : { added: toPlain(fields) }

export const decodeAdded = ({ added = {} }: WithAdded): Fields => fromPlain(added) as Fields

/** An open connection, or one with waiting requests. */
export interface PlainConnection extends WithAdded {
  readonly isOpen: boolean
  readonly waiting: readonly PlainPendingRequest[]
  /** The watches that the service has for it. */
  readonly watched: readonly string[]
}

/** A client with its session, its connections (oldest first) and its knowledge. */
export interface PlainClient extends WithAdded {
  readonly session: 'none' | 'living' | 'given up' | 'over'
  /** A state of a variant's machine `session` that the other fields don't imply. */
  readonly state?: string
  /** The rank of the last zxid that the client received; 0 if it watches nothing. */
  readonly seen: number
  readonly connections: readonly PlainConnection[]
  /** The watches that it knows of. */
  readonly watches: readonly ClientWatch[]
}

/** The state as the model reads it. */
export interface ServiceView extends WithAdded {
  readonly nodes: readonly PlainNode[]
  /** By path. Present if a variant's invariants may read them; the zxids up to the tree's last change then are no ranks. */
  readonly details?: Readonly<Record<string, NodeDetails>>
  readonly zxid: number
  readonly clients: readonly PlainClient[]
  /** The remaining requests of all clients together. */
  readonly left: number
  readonly broken: readonly StepViolation[]
}

/** The stored state. Its parts are JSON texts, which can be compared fast. */
export interface ServiceState extends Pick<ServiceView, 'details' | 'added'> {
  readonly nodes: string
  readonly zxid: number
  readonly clients: readonly string[]
  readonly left: number
  readonly broken: readonly StepViolation[]
}

/** Caches parsed texts. */
const parts = new Map<string, unknown>()
export function read<Part>(text: string): Part {
  const known = parts.get(text)
  if (known !== undefined) return known as Part
  const part = JSON.parse(text) as Part
  parts.set(text, part)
  return part
}

export const nodesOf = ({ nodes }: Pick<ServiceState, 'nodes'>) => read<readonly PlainNode[]>(nodes)
export const viewOf = (state: ServiceState): ServiceView => ({
  ...state,
  nodes: nodesOf(state),
  clients: state.clients.map((client) => read<PlainClient>(client)),
})
export const kept = ({ nodes, clients, ...rest }: ServiceView): ServiceState => ({
  ...rest,
  nodes: JSON.stringify(nodes),
  clients: clients.map((client) => JSON.stringify(client)),
})

/** The model has one session timeout and two instants. A session that was last active at `now` is overdue at `later`. */
export const timeOut = 4000
export const now = 100_000
export const later = now + timeOut + 1

export const settings: Settings = {
  skipAcl: false,
  extendedTypes: false,
  enforceQuota: false,
  superDigest: null,
  tickTime: 2000,
  // The limits differ from the timeout, so that a change which uses one of them has an effect.
  minSessionTimeout: timeOut / 2,
  maxSessionTimeout: timeOut * 2,
}

export const address = '127.0.0.1'
/** The tree of a new service, whose nodes are not stored. */
export const bare = emptyTree()

/** The session of a client, by its place. */
export const sessionOf = (client: number): SessionId => BigInt(client + 1)

const passwords = new Map<SessionId, Bytes>()
/** A session's password, which takes a while to compute. */
export function passwdOf(id: SessionId): Bytes {
  const known = passwords.get(id) ?? passwordOf(id)
  passwords.set(id, known)
  return known
}

/** A connection's id, from the indexes of its client and of itself: 201 is the second client's second connection. */
export const connectionOf = (client: number, place: number): number => 100 * (client + 1) + place
