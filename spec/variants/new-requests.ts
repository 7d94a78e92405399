/** Lets a variant (a user's change of the spec) add client request types, and sample inputs for the model checker's clients. */
import { failedMulti } from '../tree/multi.js'
import type { At, Evaluate, Evaluation, Requester, Settings, Tree } from '../tree/tree-types.js'
import {
  type Acl,
  type Bytes,
  ErrorCode,
  type Id,
  type MultiResult,
  type Request,
} from '../vocabulary/index.js'

/** A request that the spec doesn't have. `Args` are its fields beside `op`. */
export interface NewRequest<Args extends object = object> {
  /** A write takes a zxid, and can be a part of a multi. */
  readonly kind: 'read' | 'write'
  /** Whether a write is logged with a type of its own (the default), or as the spec's transactions for its changes. */
  readonly transaction?: 'new' | 'existing'
  /** The arguments that clients send. */
  readonly samples: readonly Args[]
  /** A read with `path` and `watch: true` sets the same watch as this operation. */
  readonly watchesLike?: 'exists' | 'getData' | 'getChildren'
  /**
   * Computes the reply and the new tree, without changing its arguments. Without it, the variant's machine `service` must
   * serve the request.
   */
  evaluate?(tree: Tree, request: Args, context: RequestContext): NewEvaluation
}

/** The client, time and settings of a new request, with functions that evaluate the spec's requests. */
export interface RequestContext {
  readonly by: Requester
  readonly at: At
  readonly settings: Settings
  /** Evaluates one of the spec's requests for the same client, at the same zxid, with all its checks. */
  readonly run: (tree: Tree, request: Request) => Evaluation
  /** Evaluates several in order. The first that fails decides, and then nothing changes. */
  readonly runAll: (tree: Tree, requests: readonly Request[]) => Evaluation
}

/** The outcome of a new request. By default it succeeds and changes nothing. */
export interface NewEvaluation extends Partial<Omit<Evaluation, 'result'>> {
  /** The fields of the reply. */
  readonly result?: object | undefined
}

/** New requests by their `op`. */
export type NewRequests = Readonly<Record<string, NewRequest>>

/** Values that clients use beside the model's own. */
export interface Samples {
  readonly paths?: readonly string[]
  readonly acls?: readonly (readonly Acl[])[]
  /** Identities that a client has from its handshake on. */
  readonly identities?: readonly Id[]
  readonly data?: readonly Bytes[]
  /** Requests of the spec with other arguments, such as a new mode of `addWatch`. */
  readonly requests?: readonly Request[]
}

/** Defines a request for {@link Variant.requests}. The compiler infers the arguments of `evaluate` from the samples. */
export const newRequest = <Args extends object>(request: NewRequest<Args>): NewRequest<Args> => request

/** Each sample as a request. The spec passes new requests on unread, so they travel under its type. */
export const sampleRequests = (requests: NewRequests = {}): readonly Request[] =>
  Object.entries(requests).flatMap(([op, { samples }]) => samples.map((args) => ({ op, ...args }) as Request))

/** Whether a request is new, or a multi with a new part. The spec has no answer to compare with. */
export function isNewRequest(
  request: { readonly op: string; readonly ops?: readonly { readonly op: string }[] },
  requests: NewRequests = {},
): boolean {
  return [request, ...(request.ops ?? [])].some(({ op }) => Object.hasOwn(requests, op))
}

/** Extends the evaluation of the spec's requests to new ones, alone and in a multi. */
export function withNewRequests(evaluate: Evaluate, requests: NewRequests | undefined): Evaluate {
  if (requests === undefined) return evaluate
  return (tree, request, by, at, settings) => {
    if (!isNewRequest(request, requests)) return evaluate(tree, request, by, at, settings)
    const run = (on: Tree, each: Request): Evaluation =>
      Object.hasOwn(requests, each.op)
        ? evaluateNew(requests[each.op]!, on, each, { by, at, settings, run, runAll })
        : evaluate(on, each, by, at, settings)
    const runAll = (on: Tree, all: readonly Request[]) => combine(on, runInOrder(run, on, all))
    if (request.op !== 'multi') return run(tree, request as Request)
    const parts = runInOrder(run, tree, request.ops)
    const whole = combine(tree, parts)
    if (whole.err !== ErrorCode.Ok) return failedMulti(request, tree, parts.length - 1, whole.err)
    return { ...whole, result: { op: 'multi', results: parts.map(({ result }) => result as MultiResult) } }
  }
}

function evaluateNew(added: NewRequest, before: Tree, request: Request, context: RequestContext): Evaluation {
  const { op } = request
  if (added.evaluate === undefined)
    throw new Error(`requests.${op} has no evaluate, and the machine service doesn't serve it`)
  // A copy keeps a function that changes its argument from changing the states of the model.
  const given = new Map(before)
  const outcome = added.evaluate(given, request, context)
  if (!hasSameZnodes(given, before))
    throw new Error(`requests.${op}.evaluate must not change its arguments: return the changed tree`)
  if (typeof outcome !== 'object' || outcome === null || outcome.constructor !== Object)
    throw new Error(`requests.${op}.evaluate must return an object with err, result, tree or changes`)
  const { tree = before, err = ErrorCode.Ok, changes = [], rule = op, result, ...others } = outcome
  const [unknown] = Object.keys(others)
  if (unknown !== undefined)
    throw new Error(`requests.${op}.evaluate returns ${unknown}; the fields of the reply belong in result`)
  const isSame = hasSameZnodes(tree, before)
  if (added.kind === 'read' && !isSame) throw new Error(`requests.${op} is a read, and changes the tree`)
  const evaluation = { tree: isSame ? before : tree, err, changes, rule }
  return err === ErrorCode.Ok ? ({ ...evaluation, result: { ...result, op } } as Evaluation) : evaluation
}

const hasSameZnodes = (one: Tree, other: Tree): boolean =>
  one.size === other.size && [...one].every(([path, node]) => other.get(path) === node)

/** Evaluates each request on the tree that the earlier ones left, up to the first that fails. */
function runInOrder(run: RequestContext['run'], tree: Tree, requests: readonly Request[]): Evaluation[] {
  const parts: Evaluation[] = []
  for (const request of requests) {
    const part = run(parts.at(-1)?.tree ?? tree, request)
    parts.push(part)
    if (part.err !== ErrorCode.Ok) break
  }
  return parts
}

/** All parts take effect, or none (TREE-80). */
function combine(before: Tree, parts: readonly Evaluation[]): Evaluation {
  const last = parts.at(-1)
  if (last !== undefined && last.err !== ErrorCode.Ok) return { ...last, tree: before, changes: [] }
  const changes = parts.flatMap((part) => part.changes)
  return { tree: last?.tree ?? before, err: ErrorCode.Ok, changes, rule: 'TREE-80' }
}
