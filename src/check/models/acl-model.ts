/**
 * The model of `zoospec check --model acl`: connections authenticate and set ACLs. Each access decision is checked against the
 * rules. For a variant (a user's change of the spec), it is also compared with the unchanged machine's.
 */
import { aclInvariants } from '../../../spec/acl/acl-invariants.js'
import { aclMachine, type AclContext, type AclEvent, type Client } from '../../../spec/acl/acl-machine.js'
import { authenticate, digestOf, fixup, userSchemesOf } from '../../../spec/acl/acl-model.js'
import { isInBlock } from '../../../spec/acl/addresses.js'
import { permissionInvariant } from '../../../spec/acl/permission-invariants.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { Perms, type Acl, type Id } from '../../../spec/vocabulary/index.js'
import { isSameValue } from '../../core/machine/same-value.js'
import { Coverage } from '../coverage/coverage.js'
import { coveredMachine } from '../coverage/covered-steps.js'
import type { PureMachine } from '../../core/machine/compile-pure.js'
import {
  type BoundOptions,
  type BoundValues,
  clientSymmetry,
  furtherSamples,
  withDefaults,
} from '../model/model-options.js'
import type { Model, TracedEvent } from '../model/model.js'
import { canonical } from '../values/canonical.js'
import { aclDifferences, decideAlike } from './acl/acl-differences.js'
import {
  entry,
  type FurtherClient,
  furtherClients,
  listsOfFurtherClients,
  proofsOn,
  servers,
} from './acl/further-clients.js'
import { checkRequests } from './acl/permission-checks.js'
import { formatAcl, formatPerms } from './format-codes.js'
import { checkContracts } from './replaced-rules.js'
import {
  brokenOf,
  rulesOf,
  statement,
  type StepViolation,
  type Statement,
  violationsOf,
} from './statements.js'

export const aclBounds = {
  connections: { default: 2, min: 1, about: 'connections' },
  'further-samples': furtherSamples,
  symmetry: clientSymmetry,
} satisfies BoundOptions

interface AclState {
  readonly skipAcl: boolean
  /** Present for the further clients. */
  readonly server?: FurtherClient['server']
  /** The identities that each connection has proved. */
  readonly identities: readonly (readonly Id[])[]
  /** The znode's ACL. */
  readonly acl: readonly Acl[]
  readonly broken: readonly StepViolation[]
}

/** `prove` authenticates, `give` sets the znode's ACL, and `judge` asks for a permission. `list` is an index into `lists`, or an ACL. */
type AclAction =
  | {
      readonly kind: 'prove'
      readonly connection: number
      readonly scheme: string
      readonly auth: string | null
    }
  | { readonly kind: 'give'; readonly connection: number; readonly list: number | readonly Acl[] }
  | { readonly kind: 'judge'; readonly connection: number; readonly perms: number }

const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text)
const superDigest = digestOf(utf8('super:secret'))
const basicProofs = [
  ['digest', 'alice:a'],
  ['digest', 'bob:b'],
  ['digest', 'super:secret'],
  ['digest', null],
  ['ip', null],
  ['sasl', 'alice:a'],
] as const
const furtherProofs = [
  ['ip', '192.168.0.1'],
  ['world', 'anyone'],
  ['super', ''],
  ['x509', null],
] as const
const alice = digestOf(utf8('alice:a'))
/** The permission bits 31 are `Perms.ALL`. */
const basicLists: readonly (readonly Acl[] | null)[] = [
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
const invalidIds = [
  ['world', 'alice'],
  ['digest', 'alice:a:b'],
  ['ip', '10.0.0.0/33'],
  ['super', ''],
] as const
const furtherLists: readonly (readonly Acl[])[] = [
  [entry('ip', '10.1.2.3', Perms.CREATE), entry('digest', alice, Perms.ADMIN), entry('world', 'anyone', 0)],
  [entry('digest', 'alice:other', 31), entry('ip', '11.0.0.0/8', 31)],
  ...invalidIds.map(([scheme, id]) => [entry('world', 'anyone', 31), entry(scheme, id, 31)]),
]
const lists = [...basicLists, ...furtherLists]
const listOf = (list: number | readonly Acl[]): readonly Acl[] | null =>
  typeof list === 'number' ? lists[list]! : list
const open = [entry('world', 'anyone', 31)]
const wantedPerms = [
  Perms.READ,
  Perms.WRITE,
  Perms.CREATE,
  Perms.DELETE,
  Perms.ADMIN,
  Perms.READ | Perms.ADMIN,
]

const deserved = statement('ACL-23', 'an identity that is permitted matches an entry with the permission')
const growing = statement('ACL-12', 'identities are added, and never taken away')
const listed = statement('ACL-40', 'a list that is given has an entry')
const resolved = statement('ACL-44', 'a list that is given names no scheme auth, and no unknown one')
const statements: readonly Statement[] = [
  decideAlike,
  deserved,
  growing,
  listed,
  resolved,
  permissionInvariant,
  ...aclInvariants,
]

/** The model within bounds, with the spec's machine or a variant's. */
export function acl(
  bounds: Partial<BoundValues<typeof aclBounds>> = {},
  variant?: Variant,
): Model<AclState, AclAction> {
  const size = withDefaults(aclBounds, bounds)
  const { connections, symmetry } = size
  const hasFurther = size['further-samples']
  const proofs = [...basicProofs, ...(hasFurther ? furtherProofs : [])]
  const coverage = new Coverage()
  const machine: PureMachine<AclContext, AclEvent> = coveredMachine(aclMachine, variant, coverage)
  const places = Array.from({ length: connections }, (_, at) => at)
  const stepOf = (state: AclState, action: AclAction) => {
    const { value, context } = machine.initial(contextOf(state, action))
    return machine.step(value, context, eventOf(state, action))
  }
  const firstState = (identities: readonly Id[]): AclState => ({
    skipAcl: false,
    identities: places.map(() => identities),
    acl: open,
    broken: [],
  })

  function actionsOf({ server, acl: current }: AclState, connection: number): readonly AclAction[] {
    const prove = ([scheme, auth]: readonly [string, string | null]): AclAction => ({
      kind: 'prove',
      connection,
      scheme,
      auth,
    })
    const give = (list: number | readonly Acl[]): AclAction => ({ kind: 'give', connection, list })
    const judging = wantedPerms.map((perms): AclAction => ({ kind: 'judge', connection, perms }))
    if (server === undefined)
      return [...proofs.map(prove), ...(hasFurther ? lists : basicLists).map((_, at) => give(at)), ...judging]
    if (!isSameValue(current, open)) return judging
    return [...proofsOn(server).map(prove), ...listsOfFurtherClients(variant?.samples).map(give), ...judging]
  }

  return {
    name: 'acl',
    coverage,
    processes: [],
    initial: () => [
      ...[false, true].map((skipAcl) => ({ ...firstState([{ scheme: 'ip', id: '10.1.2.3' }]), skipAcl })),
      ...(hasFurther ? furtherClients(variant?.samples) : []).map(({ server, identities }) => ({
        ...firstState(identities),
        server,
      })),
    ],
    actions: (state) =>
      state.broken.length > 0 ? [] : places.flatMap((connection) => actionsOf(state, connection)),
    next(state, action) {
      const step = stepOf(state, action)
      const decision = step?.value ?? 'nothing'
      const own = { outcome: decision, rules: step?.transition.rules ?? [] }
      const example = () => formatExample(state, action)
      // The machine's decision is applied even if it is wrong, because the machine is under test.
      const done =
        decision === 'given' || decision.startsWith('proved') ? granted(state, action, decision) : state
      const [client, event] = [contextOf(state, action), eventOf(state, action)]
      const differences = variant ? aclDifferences(client, event, own, example) : []
      const broken = [
        ...differences,
        ...checkContracts(differences, variant, () =>
          violationsOf(aclInvariants, () => `${example()}: ${decision}`, client, event, decision),
        ),
        ...judged(state, action, decision, done, variant),
        ...(action.kind === 'judge' ? checkRequests(client, state.acl, action.perms) : []),
      ]
      return { ...(symmetry ? sorted(done) : done), broken }
    },
    invariants: statements.map(brokenOf),
    mayEnd: ({ broken }) => broken.length > 0,
    ...(symmetry
      ? {
          unreduced: () => ({
            bounds: { symmetry: false },
            model: acl({ ...size, symmetry: false }, variant),
            key: (state) => canonical({ ...sorted(state), broken: rulesOf(state.broken) }),
          }),
        }
      : {}),
    tell(before, action) {
      const step = stepOf(before, action)
      const text = `${formatAction(action)}: ${step?.value}`
      const tracedText = `${formatAction(action, asNumbers)}: ${step?.value}`
      return {
        text,
        tracedText,
        rules: step?.transition.rules ?? [],
        outputs: [step?.value],
        event: tracedEvent(action),
      }
    },
    view: ({ skipAcl, identities, acl, server }) => ({
      skipAcl,
      identities,
      acl,
      ...(server && servers[server]),
    }),
    show: (state) => ({
      acl: formatAcl(state.acl),
      ...Object.fromEntries(
        state.identities.map((ids, at) => [
          `connection ${at + 1}`,
          ids.map(({ scheme, id }) => `${scheme}:${id}`).join(' '),
        ]),
      ),
      ...(state.skipAcl ? { skipACL: 'yes' } : {}),
      ...(state.server && { server: state.server }),
    }),
  }
}

/** Checks the machine's decision against the written rules. */
function judged(
  before: AclState,
  action: AclAction,
  decision: string,
  after: AclState,
  variant: Variant | undefined,
): readonly StepViolation[] {
  const violations: StepViolation[] = []
  const text = () => formatAction(action)
  const { settings, identities: ids } = contextOf(before, action)
  if (decision === 'permitted' && action.kind === 'judge') {
    // The further clients nearly match their entries, and a variant may define that as a match.
    const hasOwnMatches = before.server !== undefined && variant?.replaces?.includes('ACL-24') === true
    const isMeant = before.acl.some(
      ({ perms, id }) =>
        (perms & action.perms) !== 0 &&
        (hasOwnMatches ||
          id.scheme === 'world' ||
          ids.some((own) => own.scheme === id.scheme && isOf(own, id.id, settings))),
    )
    if (!before.skipAcl && !isMeant && !ids.some(({ scheme }) => scheme === 'super'))
      violations.push({ ...deserved, found: `${text()}, by ${formatAcl(before.acl)}` })
  }
  const lost = before.identities.some((earlier, at) =>
    earlier.some(
      ({ scheme, id }) => !after.identities[at]!.some((own) => own.scheme === scheme && own.id === id),
    ),
  )
  if (lost) violations.push({ ...growing, found: text() })
  if (after.acl.length === 0) violations.push({ ...listed, found: text() })
  if (after.acl.some(({ id }) => !['world', 'ip', ...userSchemesOf(settings)].includes(id.scheme)))
    violations.push({ ...resolved, found: `${text()}: ${formatAcl(after.acl)}` })
  return violations
}

/** Whether an identity matches an entry's id. For users and IPv4 it shares no code with the spec, so it checks edits of that too. */
function isOf({ scheme, id: own }: Id, given: string, { anySaslUser }: Client['settings']): boolean {
  if (own === given) return true
  if (scheme !== 'ip') return scheme === 'sasl' && (own === 'super' || given === anySaslUser)
  if (own.includes(':') || given.includes(':')) return isInBlock(own, given)
  const [first = '', bits = 32] = given.split('/')
  const prefix = (address: string) =>
    Math.floor(
      address.split('.').reduce((sum, byte) => 256 * sum + Number(byte), 0) / 2 ** (32 - Number(bits)),
    )
  return prefix(own) === prefix(first)
}

/** The state after a successful authentication or change of the ACL. */
function granted(state: AclState, action: AclAction, decision: string): AclState {
  const settings: AclContext['settings'] & Client['settings'] = {
    ...contextOf(state, action).settings,
    decide: () => decision,
  }
  const ids = state.identities[action.connection]!
  if (action.kind === 'judge') return state
  if (action.kind === 'give') {
    const given = fixup(listOf(action.list) ?? [], ids, settings)
    return 'acl' in given ? { ...state, acl: given.acl } : state
  }
  const [address, ...proved] = authenticate(action.scheme, utf8(action.auth ?? ''), ids, settings) ?? ids
  const sortedIds = [address!, ...proved.sort((a, b) => (key(a) < key(b) ? -1 : 1))]
  return { ...state, identities: state.identities.with(action.connection, sortedIds) }
}

const key = ({ scheme, id }: Id): string => `${scheme}:${id}`

/** Symmetry reduction: connections are interchangeable, so they are sorted by their identities. */
function sorted(state: AclState): AclState {
  const keyOf = (ids: readonly Id[]) => ids.map(key).join(' ')
  return { ...state, identities: [...state.identities].sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1)) }
}

function contextOf({ skipAcl, identities, server }: AclState, { connection }: AclAction): AclContext {
  return {
    settings: { skipAcl, superDigest, ...(server && servers[server]) },
    identities: identities[connection]!,
  }
}

function eventOf(state: AclState, action: AclAction): AclEvent {
  switch (action.kind) {
    case 'judge':
      return { type: 'JUDGE', acl: state.acl, perms: action.perms }
    case 'give':
      return { type: 'GIVE', acl: listOf(action.list) }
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
      return { name, connection, acl: listOf(action.list) }
    case 'prove':
      return { name, connection, scheme: action.scheme, auth: action.auth }
  }
}

const asNames = { perms: formatPerms, acl: formatAcl }
const asNumbers: typeof asNames = {
  perms: String,
  acl: (list) => list?.map(({ perms, id }) => `${id.scheme}:${id.id}:${perms}`).join(', ') ?? 'null',
}

function formatExample(state: AclState, action: AclAction): string {
  const client = `${formatAction(action)}, as ${state.identities[action.connection]!.map(key).join(' ')}`
  return action.kind === 'judge' ? `${client}, by ${formatAcl(state.acl)}` : client
}

function formatAction(action: AclAction, format = asNames): string {
  const who = `connection ${action.connection + 1}`
  switch (action.kind) {
    case 'judge':
      return `${who} wants permission ${format.perms(action.perms)}`
    case 'give':
      return `${who} gives ${format.acl(listOf(action.list))}`
    case 'prove':
      return `${who} proves ${action.scheme} ${action.auth ?? 'null'}`
  }
}
