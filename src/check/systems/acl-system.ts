/**
 * The model `acl`: connections prove identities and set ACLs. Each decision is compared with the rules, and a variant's also with
 * the spec's.
 */
import { aclMachine, type AclContext, type AclEvent, decide } from '../../../spec/acl/acl-machine.js'
import { authenticate, digestOf, fixup } from '../../../spec/acl/acl-model.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { Perms, type Acl, type Id } from '../../../spec/vocabulary/index.js'
import { Coverage } from '../coverage/coverage.js'
import { coveredMachine } from '../coverage/covered-steps.js'
import type { PureMachine } from '../../core/machine/compile-pure.js'
import { type BoundOptions, type BoundValues, clientSymmetry, withDefaults } from '../model/model-options.js'
import type { Model, TracedEvent } from '../model/model.js'
import { canonical } from '../values/canonical.js'
import { brokenOf, comparison, rulesOf, statement, type Broken, type Statement } from './statements.js'

export const aclBounds = {
  connections: { default: 2, min: 1, about: 'connections' },
  symmetry: clientSymmetry,
} satisfies BoundOptions

interface AclState {
  readonly skipAcl: boolean
  /** The identities that each connection has proved. */
  readonly identities: readonly (readonly Id[])[]
  /** The znode's ACL. */
  readonly acl: readonly Acl[]
  readonly broken: readonly Broken[]
}

type AclAction =
  | {
      readonly kind: 'prove'
      readonly connection: number
      readonly scheme: string
      readonly auth: string | null
    }
  | { readonly kind: 'give'; readonly connection: number; readonly list: number }
  | { readonly kind: 'judge'; readonly connection: number; readonly perms: number }

const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text)
const superDigest = digestOf(utf8('super:secret'))
const proofs = [
  ['digest', 'alice:a'],
  ['digest', 'bob:b'],
  ['digest', 'super:secret'],
  ['digest', null],
  ['ip', null],
  ['sasl', 'alice:a'],
] as const
const entry = (scheme: string, id: string, perms: number): Acl => ({ perms, id: { scheme, id } })
const alice = digestOf(utf8('alice:a'))
const lists: readonly (readonly Acl[] | null)[] = [
  null,
  [],
  [entry('world', 'anyone', 31)],
  [entry('world', 'anyone', Perms.READ), entry('digest', alice, 31)],
  [entry('auth', '', Perms.READ | Perms.WRITE), entry('auth', '', Perms.READ | Perms.WRITE)],
  [entry('ip', '10.0.0.0/8', Perms.DELETE)],
  [entry('ip', '192.168.0.1', 31)],
  [entry('ip', '10.0.0', 31)],
  [entry('digest', 'alice', 31)],
  [entry('world', 'alice', 31)],
  [entry('sasl', 'alice', 31)],
]
const wantedPerms = [
  Perms.READ,
  Perms.WRITE,
  Perms.CREATE,
  Perms.DELETE,
  Perms.ADMIN,
  Perms.READ | Perms.ADMIN,
]

const alike = comparison('ACL-20', 'decide alike')
const deserved = statement('ACL-23', 'an identity that is permitted matches an entry with the permission')
const growing = statement('ACL-12', 'identities are added, and never taken away')
const listed = statement('ACL-40', 'a list that is given has an entry')
const resolved = statement('ACL-44', 'a list that is given names no scheme auth, and no unknown one')
const statements: readonly Statement[] = [alike, deserved, growing, listed, resolved]

/** The model within bounds, with the spec's machine or a variant's. */
export function acl(
  bounds: Partial<BoundValues<typeof aclBounds>> = {},
  variant?: Variant,
): Model<AclState, AclAction> {
  const { connections, symmetry } = withDefaults(aclBounds, bounds)
  const coverage = new Coverage()
  const machine: PureMachine<AclContext, AclEvent> = coveredMachine(aclMachine, variant, coverage)
  const places = Array.from({ length: connections }, (_, at) => at)
  const stepOf = (state: AclState, action: AclAction) => {
    const { value, context } = machine.initial(contextOf(state, action))
    return machine.step(value, context, eventOf(state, action))
  }

  return {
    name: 'acl',
    coverage,
    processes: [],
    initial: () =>
      [false, true].map((skipAcl) => ({
        skipAcl,
        identities: places.map(() => [{ scheme: 'ip', id: '10.1.2.3' }]),
        acl: [entry('world', 'anyone', 31)],
        broken: [],
      })),
    actions: ({ broken }) =>
      broken.length > 0
        ? []
        : places.flatMap((connection): AclAction[] => [
            ...proofs.map(([scheme, auth]) => ({ kind: 'prove' as const, connection, scheme, auth })),
            ...lists.map((_, list) => ({ kind: 'give' as const, connection, list })),
            ...wantedPerms.map((perms) => ({ kind: 'judge' as const, connection, perms })),
          ]),
    next(state, action) {
      const decision = stepOf(state, action)?.value ?? 'nothing'
      const should = decide(contextOf(state, action), eventOf(state, action))
      const broken: Broken[] = []
      if (decision !== should)
        broken.push({
          ...alike,
          found: `${formatAction(action)}: ${decision} by the machine, ${should} by the model`,
        })
      // What was decided is done: it is the machine that is on trial.
      const done = decision === 'given' || decision.startsWith('proved') ? granted(state, action) : state
      broken.push(...judged(state, action, decision, done))
      return { ...(symmetry ? sorted(done) : done), broken }
    },
    invariants: statements.map(brokenOf),
    mayEnd: ({ broken }) => broken.length > 0,
    ...(symmetry
      ? {
          unreduced: () => ({
            bounds: { symmetry: false },
            model: acl({ connections, symmetry: false }, variant),
            key: (state) => canonical({ ...sorted(state), broken: rulesOf(state.broken) }),
          }),
        }
      : {}),
    tell(before, action) {
      const step = stepOf(before, action)
      const text = `${formatAction(action)}: ${step?.value}`
      return { text, rules: step?.transition.rules ?? [], outputs: [step?.value], event: tracedEvent(action) }
    },
    view: ({ skipAcl, identities, acl }) => ({ skipAcl, identities, acl }),
    show: (state) => ({
      acl: state.acl.map(formatAclEntry).join(', '),
      ...Object.fromEntries(
        state.identities.map((ids, at) => [
          `connection ${at + 1}`,
          ids.map(({ scheme, id }) => `${scheme}:${id}`).join(' '),
        ]),
      ),
      ...(state.skipAcl ? { skipACL: 'yes' } : {}),
    }),
  }
}

/** What the prose says of what was decided. */
function judged(before: AclState, action: AclAction, decision: string, after: AclState): readonly Broken[] {
  const broken: Broken[] = []
  const text = formatAction(action)
  if (decision === 'permitted' && action.kind === 'judge') {
    const ids = before.identities[action.connection]!
    const isMeant = before.acl.some(
      ({ perms, id }) =>
        (perms & action.perms) !== 0 &&
        (id.scheme === 'world' || ids.some((own) => own.scheme === id.scheme && isOf(own.id, id.id))),
    )
    if (!before.skipAcl && !isMeant && !ids.some(({ scheme }) => scheme === 'super'))
      broken.push({ ...deserved, found: `${text}, by ${before.acl.map(formatAclEntry).join(', ')}` })
  }
  const lost = before.identities.some((ids, at) =>
    ids.some(
      ({ scheme, id }) => !after.identities[at]!.some((own) => own.scheme === scheme && own.id === id),
    ),
  )
  if (lost) broken.push({ ...growing, found: text })
  if (after.acl.length === 0) broken.push({ ...listed, found: text })
  if (after.acl.some(({ id }) => !['world', 'digest', 'ip'].includes(id.scheme)))
    broken.push({ ...resolved, found: `${text}: ${after.acl.map(formatAclEntry).join(', ')}` })
  return broken
}

/** Whether an identity is the one of an entry of its scheme; of the alphabet's blocks, one whose first byte is alike. */
const isOf = (own: string, given: string): boolean =>
  given.endsWith('/8') ? own.split('.')[0] === given.split('.')[0] : own === given

/** The state after what is asked is granted. */
function granted(state: AclState, action: AclAction): AclState {
  const ids = state.identities[action.connection]!
  if (action.kind === 'judge') return state
  if (action.kind === 'give') {
    const given = fixup(lists[action.list]!, ids)
    // A list that must not be given is given as it is, should the machine say so.
    return { ...state, acl: 'acl' in given ? given.acl : (lists[action.list] ?? []) }
  }
  const auth = action.auth === null ? null : utf8(action.auth)
  const [address, ...proved] = authenticate(action.scheme, auth, ids, { superDigest }) ?? ids
  const sortedIds = [address!, ...proved.sort((a, b) => (key(a) < key(b) ? -1 : 1))]
  return { ...state, identities: state.identities.with(action.connection, sortedIds) }
}

const key = ({ scheme, id }: Id): string => `${scheme}:${id}`

/** Connections in the order of what they have proved: their names play no part. */
function sorted(state: AclState): AclState {
  const keyOf = (ids: readonly Id[]) => ids.map(key).join(' ')
  return { ...state, identities: [...state.identities].sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1)) }
}

function contextOf({ skipAcl, identities }: AclState, { connection }: AclAction): AclContext {
  return { settings: { skipAcl, superDigest }, identities: identities[connection]! }
}

function eventOf(state: AclState, action: AclAction): AclEvent {
  switch (action.kind) {
    case 'judge':
      return { type: 'JUDGE', acl: state.acl, perms: action.perms }
    case 'give':
      return { type: 'GIVE', acl: lists[action.list]! }
    case 'prove':
      return { type: 'PROVE', scheme: action.scheme, auth: action.auth === null ? null : utf8(action.auth) }
  }
}

/** An action with its list in full. */
function tracedEvent(action: AclAction): TracedEvent {
  const { kind: name, connection } = action
  switch (action.kind) {
    case 'judge':
      return { name, connection, perms: action.perms }
    case 'give':
      return { name, connection, acl: lists[action.list] }
    case 'prove':
      return { name, connection, scheme: action.scheme, auth: action.auth }
  }
}

const formatAclEntry = ({ perms, id }: Acl): string => `${id.scheme}:${id.id}:${perms}`

function formatAction(action: AclAction): string {
  const who = `connection ${action.connection + 1}`
  switch (action.kind) {
    case 'judge':
      return `${who} wants permission ${action.perms}`
    case 'give':
      return `${who} gives ${lists[action.list]?.map(formatAclEntry).join(', ') ?? 'null'}`
    case 'prove':
      return `${who} proves ${action.scheme} ${action.auth ?? 'null'}`
  }
}
