/**
 * A request with its answer and effect: the subject of the tree's contracts. A contract is an invariant that states what a client
 * can rely on in one step. It never calls the checks or effects that it is about, so a mistake in these violates it.
 */
import type { Invariant } from '../notation/invariant.js'
import type { Request, Result } from '../vocabulary/index.js'
import type { At, Requester, Settings, Tree } from './tree-types.js'

export interface Answered<Op extends Request['op'] = Request['op']> {
  readonly before: Tree
  readonly request: Request & { readonly op: Op }
  readonly by: Requester
  readonly at: At
  readonly settings: Settings
  readonly err: number
  readonly result?: Result | undefined
  readonly after: Tree
}

export type RequestContract = Invariant<[answered: Answered]>

export const creations = ['create', 'create2', 'createContainer', 'createTTL'] as const

export const isOneOf = <Op extends Request['op']>(
  ops: readonly Op[],
  answered: Answered,
): answered is Answered & Answered<Op> => (ops as readonly string[]).includes(answered.request.op)
