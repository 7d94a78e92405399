/**
 * The model `tree`: the plain model evaluates each request, and the machine must decide the same. The invariants of spec/tree
 * hold too. Zxids and times are dropped after each step.
 */
import { containerOwner } from '../../../spec/tree/owners.js'
import {
  CreateMode,
  errorName,
  Perms,
  type Acl,
  type MultiOp,
  type Request,
} from '../../../spec/vocabulary/index.js'
import { treeInvariants, treeStepInvariants } from '../../../spec/tree/tree-invariants.js'
import { treeMachine } from '../../../spec/tree/tree-machine.js'
import { closeSession, emptyTree, evaluate, reapable } from '../../../spec/tree/tree-model.js'
import { childrenOf } from '../../../spec/tree/stat.js'
import { apacheSettings } from '../../../spec/tree/default-settings.js'
import type { Evaluation, Reaping, Settings, Tree } from '../../../spec/tree/tree-types.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { Coverage } from '../coverage/coverage.js'
import { coveredMachine } from '../coverage/covered-steps.js'
import { type BoundOptions, type BoundValues, withDefaults } from '../model/model-options.js'
import type { Model, TracedEvent } from '../model/model.js'
import { brokenOf, comparison, statement, type Broken, type Statement, violationsOf } from './statements.js'

export const treeBounds = {
  requests: { default: 6, about: 'write requests' },
} satisfies BoundOptions

interface TreeNode {
  readonly path: string
  /** A session, `container`, or null. */
  readonly owner: string | null
  readonly acl: readonly Acl[]
  readonly version: number
  readonly cversion: number
  readonly aversion: number
}

interface TreeState {
  readonly nodes: readonly TreeNode[]
  /** The remaining writes. */
  readonly left: number
  readonly broken: readonly Broken[]
}

type TreeAction =
  | { readonly kind: 'request'; readonly letter: number }
  | { readonly kind: 'close' }
  | { readonly kind: 'reap'; readonly path: string }

const anyone = { scheme: 'world', id: 'anyone' }
const open: readonly Acl[] = [{ perms: 31, id: anyone }]
/** An ACL that allows neither deleting children nor writing data. */
const guarded: readonly Acl[] = [{ perms: Perms.READ | Perms.CREATE | Perms.ADMIN, id: anyone }]

const create = (path: string, flags: number = CreateMode.persistent, acl = open) =>
  ({ op: 'create', path, data: null, acl, flags }) as const
const remove = (path: string, version = -1) => ({ op: 'delete', path, version }) as const
const setData = (path: string, version: number) => ({ op: 'setData', path, data: null, version }) as const
const multi = (...ops: readonly MultiOp[]): Request => ({ op: 'multi', ops })

const writes: readonly Request[] = [
  create('/a'),
  create('/a', CreateMode.persistent, guarded),
  create('/a', CreateMode.ephemeral),
  create('/a/b'),
  create('/a/s-', CreateMode.persistentSequential),
  create('/a/b', CreateMode.persistent, []),
  create('a'),
  create('/a//b'),
  create('/a', 9),
  { op: 'createContainer', path: '/c', data: null, acl: open, flags: CreateMode.container },
  create('/c/d'),
  remove('/a'),
  remove('/a', 1),
  remove('/a/b'),
  remove('/c/d'),
  remove('/zookeeper'),
  setData('/a', -1),
  setData('/a', 0),
  setData('/a/b/', 0),
  { op: 'setACL', path: '/a', acl: guarded, version: 0 },
  { op: 'setACL', path: '/a', acl: [], version: 0 },
  { op: 'check', path: '/a', version: 1 },
  { op: 'deleteContainer' },
  multi(create('/a'), setData('/a', 0)),
  multi(create('/a/b'), remove('/a')),
]
const reads: readonly Request[] = [
  ...(['exists', 'getData', 'getChildren2'] as const).map((op) => ({ op, path: '/a', watch: false })),
  { op: 'getACL', path: '/a' },
  { op: 'getAllChildrenNumber', path: '/' },
  { op: 'getEphemerals', prefixPath: '/' },
]
const letters: readonly Request[] = [...writes, ...reads]

const session = 7n
const by = { sessionId: session, identities: [{ scheme: 'ip', id: '127.0.0.1' }] }
const at = { zxid: 1n, now: 0 }
const bare = emptyTree()

const sameDecision = comparison('TREE-30', 'decide the same, by the same rule')
const nothingLeft = statement('SERVICE-59', 'nothing of a session that is over is left')
const statements: readonly Statement[] = [sameDecision, ...treeInvariants, ...treeStepInvariants, nothingLeft]

/** The model within bounds, with the spec's machine or a variant's. */
export function tree(
  bounds: Partial<BoundValues<typeof treeBounds>> = {},
  variant?: Variant,
): Model<TreeState, TreeAction> {
  const { requests } = withDefaults(treeBounds, bounds)
  const coverage = new Coverage()
  const machine = coveredMachine(treeMachine, variant, coverage)
  const begun = machine.initial()

  /** The outcomes of an action in the plain model and in the machine. */
  function evaluated(before: Tree, action: TreeAction): { after: Evaluation; broken: readonly Broken[] } {
    if (action.kind === 'close') {
      const after = closeSession(before, session, at, apacheSettings)
      const left = [...after.tree].find(([, { ephemeralOwner }]) => ephemeralOwner === session)
      const found = left === undefined ? [] : [{ ...nothingLeft, found: left[0] }]
      return { after, broken: found }
    }
    const request = requestOf(action)
    const after = evaluate(before, request, by, at, apacheSettings)
    const asked = { tree: before, request, by, at, settings: apacheSettings }
    const outcome = machine.step(begun.value, begun.context, { type: 'REQUEST', asked })?.context.outcome
    if (outcome?.err === after.err && outcome.rule === after.rule) return { after, broken: [] }
    const found = `the machine says ${outcome?.err} by ${outcome?.rule}, the model ${after.err} by ${after.rule}`
    return { after, broken: [{ ...sameDecision, found: `${formatAction(action)}: ${found}` }] }
  }

  return {
    name: 'tree',
    coverage,
    processes: [],
    initial: () => [{ nodes: [], left: requests, broken: [] }],
    actions(state) {
      if (state.broken.length > 0) return []
      const asked = state.left === 0 ? [] : letters
      const paths = state.left === 0 ? [] : reapable(decode(state), at.now, apacheSettings)
      return [
        ...asked.map((_, letter) => ({ kind: 'request' as const, letter })),
        ...paths.map((path) => ({ kind: 'reap' as const, path })),
        ...(state.nodes.some(({ owner }) => owner === 'session') ? [{ kind: 'close' as const }] : []),
      ]
    },
    next(state, action) {
      const before = decode(state)
      const { after, broken } = evaluated(before, action)
      const isRead = action.kind === 'request' && action.letter >= writes.length
      const left = isRead || action.kind === 'close' ? state.left : state.left - 1
      return { nodes: encode(after.tree), left, broken: [...broken, ...judged(before, after, action)] }
    },
    invariants: statements.map(brokenOf),
    mayEnd: ({ left, broken }) => left === 0 || broken.length > 0,
    tell(before, action) {
      const { err, rule } = evaluated(decode(before), action).after
      const text = `${formatAction(action)} comes to ${errorName(err) ?? err}`
      return { text, rules: [rule], outputs: [err], event: tracedEvent(action) }
    },
    view: ({ nodes }) => ({ nodes }),
    show: ({ nodes, left }) => ({
      nodes: nodes
        .map(({ path, owner, version, acl }) => {
          const said = [`version ${version}`, ...(owner === null ? [] : [owner])]
          return `${path} ${[...said, ...acl.map(({ perms }) => `perms ${perms}`)].join(', ')}`
        })
        .join('; '),
      'requests left': String(left),
    }),
  }
}

/** The part of a state that the spec's invariants read. */
export const treeSeen = (state: TreeState): [Tree, Settings] => [decode(state), apacheSettings]

function judged(before: Tree, after: Evaluation, action: TreeAction): readonly Broken[] {
  const found = () => formatAction(action)
  return [
    ...violationsOf(treeInvariants, found, after.tree, apacheSettings),
    ...violationsOf(treeStepInvariants, found, before, after, at),
  ]
}

/** An action with its request in full. */
function tracedEvent(action: TreeAction): TracedEvent {
  if (action.kind === 'close') return { name: 'closeSession' }
  if (action.kind === 'reap') return { name: 'reap', path: action.path }
  const { op, ...asked } = letters[action.letter]!
  return { name: op, ...asked }
}

function requestOf(action: Exclude<TreeAction, { kind: 'close' }>): Request | Reaping {
  return action.kind === 'reap' ? { op: 'reap', path: action.path } : letters[action.letter]!
}

function decode({ nodes }: TreeState): Tree {
  const made = new Map(bare)
  for (const { path, owner, ...rest } of nodes) {
    const ephemeralOwner = owner === 'container' ? containerOwner : owner === 'session' ? session : 0n
    made.set(path, { ...bare.get('/zookeeper')!, ...rest, data: null, ephemeralOwner })
  }
  // No request reads how many children the root has had, so the count of its children stands for it.
  return made.set('/', { ...bare.get('/')!, cversion: childrenOf(made, '/').length - 1 })
}

function encode(after: Tree): readonly TreeNode[] {
  const nodes: TreeNode[] = []
  for (const [path, { ephemeralOwner, acl, version, cversion, aversion }] of after) {
    if (bare.has(path)) continue
    const owner = ephemeralOwner === 0n ? null : ephemeralOwner === session ? 'session' : 'container'
    nodes.push({ path, owner, acl, version, cversion, aversion })
  }
  return nodes.sort((a, b) => (a.path < b.path ? -1 : 1))
}

function formatAction(action: TreeAction): string {
  if (action.kind === 'close') return 'the session ends'
  const request = requestOf(action)
  if (action.kind === 'reap') return `${action.path} is reaped`
  const ops = request.op === 'multi' ? request.ops : [request]
  const texts = ops.map((each) => {
    const { op, path, flags, version } = each as {
      op: string
      path?: string
      flags?: number
      version?: number
    }
    const more =
      flags !== undefined ? ` ${modeName(flags)}` : version !== undefined ? ` version ${version}` : ''
    return `${op} ${path ?? ''}${more}`
  })
  return request.op === 'multi' ? `multi (${texts.join(', ')})` : texts.join()
}

const modeName = (flags: number): string =>
  Object.entries(CreateMode).find(([, mode]) => mode === flags)?.[0] ?? `mode ${flags}`
