/** One version of a server in a rolling upgrade: its machines, and the requests and types of transactions that it knows. */
import type { Stepper } from '../../notation/stepper.js'
import type { Submodels } from '../../service/submodels.js'
import { OpCode } from '../../vocabulary/index.js'
import type { recoveryMachine } from '../recovery-machine.js'

export type Version = 'old' | 'new'

/** A server's reactions to what only the other version knows. */
export interface Reactions {
  /** A request of its own client: it answers Unimplemented, or forwards a write unread, or never answers. */
  readonly request: 'refuse' | 'forward' | 'ignore'
  /** A request that a follower forwards to it: it proposes nothing, or an error. */
  readonly forwarded: 'ignore' | 'refuse'
  /** A transaction, in a proposal or in its log: it can't continue, or continues with the next one. */
  readonly transaction: 'fail' | 'skip'
}

/** Observed in Apache 3.9.6. */
export const apacheReactions: Reactions = { request: 'refuse', forwarded: 'ignore', transaction: 'fail' }

/**
 * New types of transactions, by name. Each function selects the writes that a leader logs with that type. With `false`, servers
 * can apply the type, and no leader logs it yet.
 */
export type TransactionTypes = Readonly<
  Record<string, false | ((request: { readonly op: string; readonly [field: string]: unknown }) => boolean)>
>

export interface Release extends Pick<Submodels<unknown>, 'evaluate' | 'authenticate'> {
  readonly recovery: Stepper<typeof recoveryMachine>
  /** The requests that it adds to the spec's, by their `op`. */
  readonly requests: Readonly<Record<string, { readonly kind: string; readonly transaction?: string }>>
  readonly transactions: TransactionTypes
  readonly unknown: Reactions
  /** Whether it logs a field that the other version has added to a transaction. */
  keeps(field: string): boolean
}

export type Releases = Readonly<Record<Version, Release>>

interface AnyRequest {
  readonly op: string
  readonly ops?: readonly { readonly op: string }[]
}

const withParts = (request: AnyRequest): readonly AnyRequest[] =>
  request.op === 'multi' ? [request, ...request.ops!] : [request]

/** Whether a release knows a request, and all parts of a multi. */
export const knowsRequest = ({ requests }: Release, request: AnyRequest): boolean =>
  withParts(request).every(({ op }) => op in OpCode || op === 'reap' || Object.hasOwn(requests, op))

/** As in Apache, a transaction has the type of its request, unless the release says otherwise. */
const hasOwnType = ({ requests }: Release, op: string): boolean =>
  requests[op]?.kind === 'write' && requests[op].transaction !== 'existing'

export const knowsType = (release: Release, type: string): boolean =>
  Object.hasOwn(release.transactions, type) || hasOwnType(release, type)

/** The types in a write's transaction that FILES-21 doesn't have. Each part of a multi has its own. */
export function findNewTypes(release: Release, request: AnyRequest): readonly string[] {
  const types = Object.entries(release.transactions)
  return withParts(request).flatMap(
    (part) =>
      types.find(([, selects]) => selects && selects({ ...part }))?.[0] ??
      (hasOwnType(release, part.op) ? part.op : []),
  )
}
