/**
 * The model of `zoospec check --model tree`: one client sends requests to the znode tree. The state machine's result is compared
 * with the reference function `evaluate`, and the invariants of spec/tree are checked. `tree/stamps.ts` has zxids and times.
 */
import { apacheSettings as settings } from '../../../spec/tree/default-settings.js'
import { treeInvariants, treeStepInvariants } from '../../../spec/tree/tree-invariants.js'
import { closeSession, evaluate, reapable } from '../../../spec/tree/tree-model.js'
import type {
  At,
  Evaluate,
  Evaluation,
  Reaping,
  Requester,
  Settings,
  Tree,
} from '../../../spec/tree/tree-types.js'
import { isNewRequest, withNewRequests } from '../../../spec/variants/new-requests.js'
import type { Operation, Step } from '../../../spec/variants/step-invariants.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { ErrorCode, type Id, type Request } from '../../../spec/vocabulary/index.js'
import { isSameValue } from '../../core/machine/same-value.js'
import { Coverage } from '../coverage/coverage.js'
import { type BoundOptions, type BoundValues, furtherSamples, withDefaults } from '../model/model-options.js'
import type { Model } from '../model/model.js'
import { evaluateByMachines, ImpossibleStep } from './varied/by-tree.js'
import { formatError } from './format-codes.js'
import { checkContracts } from './replaced-rules.js'
import {
  brokenOf,
  ownStatement,
  ownViolations,
  statement,
  takesEffect,
  type StepViolation,
  type Statement,
  violationsOf,
} from './statements.js'
import { formatNodes, formatRequest } from './tree/format-tree.js'
import { newRequestChecker, newRequestStatements } from './tree/new-request-checks.js'
import { decodeTree, encodeTree, session, type TreeNode } from './tree/plain-tree.js'
import { checkRequestContracts, requestContracts } from './tree/request-contracts.js'
import {
  type History,
  recordHistory,
  type StampedTree,
  withHistory,
  withPossibleHistory,
} from './tree/stamps.js'
import { sameDecision, treeDifferences } from './tree/tree-differences.js'
import { basicRequests, declaredRequests, furtherRequests, isRead } from './tree/tree-requests.js'

export const treeBounds = {
  requests: { default: 6, about: 'write requests' },
  'further-samples': furtherSamples,
} satisfies BoundOptions

/** A second initial state also allows `furtherRequests`. They multiply states, so it has fewer writes. */
const maxFurtherWrites = 3

/** A stored history multiplies states too. Its run has two writes fewer, as long as four remain. */
const costOfHistory = (requests: number): number => Math.min(2, Math.max(0, requests - 4))

interface TreeState {
  readonly nodes: readonly TreeNode[]
  /** The remaining writes. */
  readonly left: number
  /** The client sends the further samples too. */
  readonly sendsFurther?: true
  /** Present once a variant has put a zxid or a time into a znode, for example into its name. Later steps must agree with it. */
  readonly history?: History
  readonly broken: readonly StepViolation[]
}

type TreeAction =
  /** `letter` is the request's index. `identity` is one of a variant's samples. */
  | { readonly kind: 'request'; readonly letter: number; readonly identity?: Id }
  | { readonly kind: 'close' }
  | { readonly kind: 'reap'; readonly path: string }

/** An action with its evaluation. The end of the session has no request. */
interface EvaluatedAction {
  readonly before: Tree
  readonly at: At
  readonly request: Request | Reaping | undefined
  readonly identity: Id | undefined
  readonly after: Evaluation
  /** Why the machine's decision can't take effect. */
  readonly impossible?: string
}

/** A history that starts here has other epochs, counters and times than one that starts at 0. */
const otherStart = 2 ** 32 + 12_347

const nothingLeft = statement('SERVICE-59', 'nothing of a session that is over is left')
const statements: readonly Statement[] = [
  sameDecision,
  ...treeInvariants,
  ...treeStepInvariants,
  nothingLeft,
  takesEffect,
  ...newRequestStatements,
]

/** The model within bounds, with the spec's machine or a variant's. */
export function tree(
  bounds: Partial<BoundValues<typeof treeBounds>> = {},
  variant?: Variant,
): Model<TreeState, TreeAction> {
  const size = withDefaults(treeBounds, bounds)
  const coverage = new Coverage()
  coverage.expectRequests(Object.keys(variant?.requests ?? {}))
  const sides = {
    variant: withNewRequests(evaluateByMachines(variant, { coverage }), variant?.requests),
    spec: evaluate,
  }
  const unobserved = withNewRequests(evaluateByMachines(variant), variant?.requests)
  const usual = [...basicRequests, ...(variant ? declaredRequests(variant) : [])]
  const letters = [...usual, ...furtherRequests]
  const senders = [{}, ...(variant?.samples?.identities ?? []).map((identity) => ({ identity }))]
  const ownInvariants = (variant?.stepInvariants ?? []).filter((each) => each.model === 'tree')
  const checkNew = newRequestChecker(variant)
  const isNew = ({ request }: EvaluatedAction) =>
    request !== undefined && isNewRequest(request, variant?.requests)

  function serve(
    { tree: before, at }: StampedTree,
    action: TreeAction,
    run = sides.variant,
  ): EvaluatedAction {
    if (action.kind === 'close')
      return {
        before,
        at,
        request: undefined,
        identity: undefined,
        after: closeSession(before, session, at, settings),
      }
    const request =
      action.kind === 'reap' ? ({ op: 'reap', path: action.path } as const) : letters[action.letter]!
    const identity = action.kind === 'request' ? action.identity : undefined
    try {
      return {
        before,
        at,
        request,
        identity,
        after: run(before, request, clientWith(identity), at, settings),
      }
    } catch (error) {
      if (!(error instanceof ImpossibleStep)) throw error
      const after = { tree: before, err: ErrorCode.SystemError, changes: [], rule: error.rule }
      return { before, at, request, identity, after, impossible: error.message }
    }
  }

  /** Whether the znodes after a write would be others in another history. */
  function storesStamps({ nodes }: TreeState, action: TreeAction, written: readonly TreeNode[]): boolean {
    const { before, after } = serve(withPossibleHistory(decodeTree(nodes), otherStart), action, unobserved)
    return after.tree !== before && !isSameValue(encodeTree(after.tree), written)
  }

  function checkRequest({ nodes }: TreeState, action: EvaluatedAction): readonly StepViolation[] {
    const { before, at, request, identity, after } = action
    if (request === undefined) return []
    const asked: Parameters<Evaluate> = [before, request, clientWith(identity), at, settings]
    if (isNew(action)) {
      coverage.serveNew(request.op, after.err === ErrorCode.Ok)
      return checkNew(asked, after)
    }
    const example = () => `${formatServed(action)}, on ${formatNodes(nodes) || 'an empty tree'}`
    const differences = treeDifferences(sides, asked, after, example)
    if (request.op === 'reap') return differences
    const { err, result } = after
    const answered = {
      before,
      request,
      by: clientWith(identity),
      at,
      settings,
      err,
      result,
      after: after.tree,
    }
    const check = () => checkRequestContracts(answered, differences.length > 0 ? sides.variant : sides.spec)
    return [...differences, ...checkContracts(differences, variant, check)]
  }

  return {
    name: 'tree',
    coverage,
    processes: [],
    initial() {
      const first = { nodes: [], left: size.requests, broken: [] }
      if (!size['further-samples']) return [first]
      return [first, { ...first, left: Math.min(size.requests, maxFurtherWrites), sendsFurther: true }]
    },
    actions(state) {
      const { nodes, left, sendsFurther, broken } = state
      if (broken.length > 0) return []
      const closing = nodes.some(({ owner }) => owner === 'session') ? [{ kind: 'close' as const }] : []
      if (left === 0) return closing
      const sent = sendsFurther ? letters : usual
      const { tree: now, at } = stamped(state)
      const reaped = [...reapable(now, at.now, settings), ...(sendsFurther ? outdatedReapings(now) : [])]
      return [
        ...senders.flatMap((sender) =>
          sent.map((_, letter) => ({ kind: 'request' as const, letter, ...sender })),
        ),
        ...reaped.map((path) => ({ kind: 'reap' as const, path })),
        ...closing,
      ]
    },
    next(state, action) {
      const evaluatedAction = serve(stamped(state), action)
      if (evaluatedAction.impossible !== undefined)
        return { ...state, broken: [{ ...takesEffect, found: evaluatedAction.impossible }] }
      const isFree =
        action.kind === 'request' ? isRead(letters[action.letter]!, variant) : action.kind === 'close'
      const { before, at, after } = evaluatedAction
      const nodes = after.tree === before ? state.nodes : encodeTree(after.tree)
      const ofRequest = checkRequest(state, evaluatedAction)
      const isOwn = isNew(evaluatedAction) || ofRequest.length > 0
      const keepsHistory =
        after.tree !== before &&
        (state.history !== undefined || (isOwn && storesStamps(state, action, nodes)))
      const cost = keepsHistory && !state.history && !state.sendsFurther ? costOfHistory(size.requests) : 0
      return {
        ...state,
        nodes,
        ...(keepsHistory && { history: recordHistory(after.tree, at) }),
        left: isFree ? state.left : Math.max(0, state.left - 1 - cost),
        broken: [
          ...ofRequest,
          ...violations(evaluatedAction),
          ...ownViolations(ownInvariants, stepSeen(evaluatedAction)),
        ],
      }
    },
    invariants: [...statements, ...ownInvariants.map(ownStatement), ...requestContracts].map(brokenOf),
    mayEnd: ({ left, broken }) => left === 0 || broken.length > 0,
    tell(before, action) {
      const evaluatedAction = serve(stamped(before), action)
      const { request = { op: 'closeSession' }, identity, after } = evaluatedAction
      const { op: name, ...asked } = request
      const answer =
        evaluatedAction.impossible === undefined ? `comes to ${formatError(after.err)}` : 'has no answer'
      return {
        text: `${formatServed(evaluatedAction)} ${answer}`,
        tracedText: `${formatServed(evaluatedAction, true)} ${answer}`,
        rules: [after.rule],
        outputs: isNew(evaluatedAction) && after.result ? [after.err, after.result] : [after.err],
        event: { name, ...asked, ...(identity && { identity }) },
      }
    },
    view: ({ nodes }) => ({ nodes }),
    show: ({ nodes, left, sendsFurther }) => ({
      nodes: formatNodes(nodes),
      'requests left': String(left),
      ...(sendsFurther && { 'further samples': 'yes' }),
    }),
  }
}

/** The part of a state that the spec's invariants read. */
export const treeSeen = (state: TreeState): [Tree, Settings] => [stamped(state).tree, settings]

/** All actions of a state start from the same tree. */
const stampedTrees = new WeakMap<TreeState, StampedTree>()

function stamped(state: TreeState): StampedTree {
  if (!stampedTrees.has(state)) {
    const unstamped = decodeTree(state.nodes)
    stampedTrees.set(
      state,
      state.history ? withHistory(unstamped, state.history) : withPossibleHistory(unstamped),
    )
  }
  return stampedTrees.get(state)!
}

/** A client's writes can overtake a reaping. Its znode is then gone, has a child, or was replaced by an ephemeral one. */
const outdatedReapings = (now: Tree): readonly string[] => [
  ...(!now.has('/c') || now.has('/c/d') ? ['/c'] : []),
  ...(now.get('/a')?.ephemeralOwner === session ? ['/a'] : []),
]

const clientWith = (identity: Id | undefined): Requester => ({
  sessionId: session,
  identities: [{ scheme: 'ip', id: '127.0.0.1' }, ...(identity ? [identity] : [])],
})

/** A step as a variant's invariants see it. The client has no watches. */
function stepSeen({ before, request, identity, after }: EvaluatedAction): Step<Tree> {
  const step = { before, notifications: [], after: after.tree }
  if (request === undefined || request.op === 'reap') return step
  const reply = { err: after.err, result: after.result as Operation | undefined }
  return { ...step, request: request as Operation, by: clientWith(identity), reply }
}

function violations(action: EvaluatedAction): readonly StepViolation[] {
  const { before, at, request, after } = action
  const found = () => formatServed(action)
  const left = request
    ? undefined
    : [...after.tree].find(([, { ephemeralOwner }]) => ephemeralOwner === session)
  return [
    ...(left ? [{ ...nothingLeft, found: left[0] }] : []),
    ...(after.tree === before ? [] : violationsOf(treeInvariants, found, after.tree, settings)),
    ...violationsOf(treeStepInvariants, found, before, after, at),
  ]
}

function formatServed({ request, identity }: EvaluatedAction, isBrief = false): string {
  if (request === undefined) return 'the session ends'
  const text = formatRequest(request as Operation, isBrief)
  return identity ? `${text} as ${identity.scheme}:${identity.id}` : text
}
