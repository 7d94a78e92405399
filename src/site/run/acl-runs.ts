/** Configures the site's interactive state diagrams of access control: initial states, the events on offer, goals and texts (see `runnable.ts`). */
import type { AnyStateMachine } from 'xstate'
import { type AclContext, type AclEvent, aclMachine } from '../../../spec/acl/acl-machine.js'
import { type IdentitiesEvent, identitiesMachine } from '../../../spec/acl/identities-machine.js'
import { digestOf } from '../../../spec/acl/identities.js'
import {
  type PermissionContext,
  type PermissionEvent,
  permissionMachine,
} from '../../../spec/acl/permission-machine.js'
import { type Acl, type Id, Perms } from '../../../spec/vocabulary/index.js'
import { goal, type Offer, type RunnableDiagram, type RunState, situation } from './runnable.js'

const utf8 = (text: string) => new TextEncoder().encode(text)
const user = (login: string): Id => ({ scheme: 'digest', id: digestOf(utf8(login)) })
const alice = user('alice:secret')
const mistyped = user('alice:wrong')
const anyone = { scheme: 'world', id: 'anyone' }
const address = { scheme: 'ip', id: '10.0.0.7' }
const superUser = { scheme: 'super', id: '' }
const settings = {
  skipAcl: false,
  superDigest: user('super:secret').id,
  existsNeedsRead: true,
  ensembleNames: ['east'],
}

const onlyAlice: readonly Acl[] = [{ perms: Perms.ALL, id: alice }]
const readable: readonly Acl[] = [...onlyAlice, { perms: Perms.READ, id: anyone }]
const parent: readonly Acl[] = [...onlyAlice, { perms: Perms.CREATE, id: anyone }]

export const permissionNames = (perms: number): readonly string[] =>
  Object.entries(Perms).flatMap(([name, bit]) => (bit !== Perms.ALL && (perms & bit) !== 0 ? [name] : []))

function formatId({ scheme, id }: Id): string {
  if (id === mistyped.id) return 'digest:alice (with another hash)'
  return id === '' ? scheme : `${scheme}:${id.split(':')[0]}`
}

export const formatAcl = (acl: readonly Acl[]): string =>
  acl
    .map(
      ({ perms, id }) =>
        `${formatId(id)} has ${perms === Perms.ALL ? 'all permissions' : permissionNames(perms).join(', ')}`,
    )
    .join('; ') || 'no entries'

const identitiesIn = ({ snapshots: [snapshot] }: RunState) => (snapshot!.context as AclContext).identities

const whoAsks = (state: RunState) => ({ 'The client is': identitiesIn(state).map(formatId).join(', ') })

/**
 * The selectable initial states, one for each kind of client. Their `world`, the state outside the machine, is the znode's ACL.
 */
function clientsOf(machine: AnyStateMachine) {
  const client = (text: string, proved: readonly Id[], acl = readable, skipAcl = false) => {
    const input: AclContext = { identities: [address, ...proved], settings: { ...settings, skipAcl } }
    return situation(text, machine, input, acl)
  }
  const bob = user('bob:secret')
  return {
    bob: client('Bob, on a znode that anyone may read', [bob]),
    private: client('Bob, on Alice’s private znode', [bob], onlyAlice),
    alice: client('Alice, on her private znode', [alice], onlyAlice),
    mistyped: client('Alice with a wrong password', [mistyped], onlyAlice),
    anonymous: client('A client that has not authenticated', []),
    certificate: client('A client with a certificate', [{ scheme: 'x509', id: 'CN=carol' }]),
    super: client('The super user', [superUser], onlyAlice),
    skip: client('Bob, on a server with skipACL', [bob], onlyAlice, true),
    empty: client('Bob, on a znode with an empty ACL', [bob], []),
  }
}

const checks = {
  aclIsSkipped: 'the server has skipACL',
  listIsEmpty: 'the ACL is empty',
  clientIsSuper: 'the client is a super user',
  someEntryPermits: 'an entry grants the permission to this client',
}

export const permissionRun: RunnableDiagram<readonly Acl[]> = {
  machines: [permissionMachine],
  subsystem: 'acl',
  hint: 'Send setData as Bob, and follow its way to NoAuth. Then try another request, or another situation.',
  goals: [
    goal('Be permitted by an entry', { guard: 'someEntryPermits' }),
    goal('Get NoAuth', { target: 'NoAuth' }),
    { ...goal('Pass as the super user', { guard: 'clientIsSuper' }), situation: 'super' },
  ],
  choices: [
    'getData /app/config',
    'setData /app/config',
    'create /app/new',
    'delete /app/config',
    'getACL /app/config',
    'setACL /app/config',
  ],
  situations: clientsOf(permissionMachine),
  conditions: {
    ...checks,
    isCreate: 'the request is a create',
    isDelete: 'the request is a delete',
    isSetData: 'the request is setData',
    isRead: 'the request reads data or children',
    isExists: 'the request is exists',
    isGetAcl: 'the request is getACL',
    isSetAcl: 'the request is setACL',
    needsNone: 'the request needs no permission',
  },
  offers: ({ world: znode }) =>
    (['getData', 'setData', 'create', 'delete', 'exists', 'getACL', 'setACL', 'sync'] as const).map((op) => ({
      event: { type: 'REQUEST', op, znode, parent } satisfies PermissionEvent,
      text: `${op} /app/${op === 'create' ? 'new' : 'config'}`,
    })),
  // In a row of checks, the last one decides.
  explain: ({ taken }) => ({ rule: taken.at(-1)!.rules[0] }),
  variables(state) {
    const { perms } = state.snapshots[0]!.context as PermissionContext
    return {
      ...whoAsks(state),
      'ACL of /app': formatAcl(parent),
      'ACL of /app/config': formatAcl(state.world),
      ...(perms === 0 ? {} : { 'The request needs': permissionNames(perms).join(' or ') }),
    }
  },
}

const proofs = [
  ['digest', 'alice:secret', 'auth as alice, with her password', 'ACL-30'],
  ['digest', 'alice:wrong', 'auth as alice, with a wrong password', 'ACL-30'],
  ['digest', 'super:secret', 'auth as super, with the configured password', 'ACL-31'],
  ['ip', '', 'auth with the scheme ip', 'ACL-32'],
  ['x509', '', 'auth with the scheme x509', 'TLS-33'],
  ['ensemble', 'east', 'auth with the name of this ensemble', 'ACL-34'],
  ['ensemble', 'west', 'auth with the name of another ensemble', 'ACL-35'],
  ['magic', '', 'auth with an unknown scheme', 'ACL-33'],
] as const

const proving = <Type extends string>(type: Type) =>
  proofs.map(([scheme, auth, text, rule]) => ({ event: { type, scheme, auth: utf8(auth) }, text, rule }))

export const identitiesRun: RunnableDiagram = {
  machines: [identitiesMachine],
  subsystem: 'acl',
  hint: 'Authenticate with a wrong password. Is that an error?',
  goals: [
    goal('Prove a user', { target: 'proved' }),
    goal('Become the super user', { target: 'superUser' }),
    goal('Get AuthFailed', { target: 'AuthFailed' }),
  ],
  choices: [
    'auth as alice, with her password',
    'SASL proves bob',
    'auth as super, with the configured password',
    'auth as alice, with a wrong password',
    'auth with an unknown scheme',
  ],
  situations: {
    usual: situation('A new connection', identitiesMachine, { identities: [address], settings }, null),
  },
  conditions: {
    provesNothing: 'the auth request proves nothing',
    namesEnsemble: 'the scheme is ensemble',
    namesOtherEnsemble: 'the client expects another ensemble',
    isSuperAfterwards: 'the proof is that of a super user',
    schemeIsIp: 'the scheme is ip',
  },
  offers: (): readonly Offer<null, IdentitiesEvent>[] => [
    ...proving('AUTH'),
    {
      event: { type: 'PROVED', identities: [{ scheme: 'sasl', id: 'bob' }] },
      text: 'SASL proves bob',
      rule: 'AUTHENTICATION-23',
    },
    {
      event: { type: 'PROVED', identities: [{ scheme: 'sasl', id: 'admin' }, superUser] },
      text: 'SASL proves admin, a super user',
      rule: 'AUTHENTICATION-23',
    },
  ],
  explain: ({ taken: [arrow], before, after }) =>
    arrow!.actions.includes('add') && identitiesIn(after).length === identitiesIn(before).length
      ? { outcome: 'It succeeds, and adds no identity.' }
      : {},
  variables: whoAsks,
}

const givenIds: readonly Id[] = [
  anyone,
  { scheme: 'auth', id: '' },
  { scheme: 'world', id: 'bob' },
  { scheme: 'digest', id: 'bob-without-a-hash' },
  { scheme: 'ip', id: '10.0.0' },
  { scheme: 'magic', id: 'bob' },
]

export const aclRun: RunnableDiagram<readonly Acl[]> = {
  machines: [aclMachine],
  subsystem: 'acl',
  hint: 'Each question is decided in one step. Go back to ask the next one.',
  goals: [
    goal('Be permitted', { target: 'permitted' }),
    goal('Get NoAuth', { event: 'JUDGE', target: 'refused' }),
    goal('Get InvalidACL', { target: 'invalid' }),
  ],
  choices: [
    'a request needs READ',
    'a request needs WRITE',
    'auth as alice, with her password',
    'a new ACL for world:anyone',
    'auth with an unknown scheme',
    'a new ACL without entries',
  ],
  situations: clientsOf(aclMachine),
  conditions: {
    ...checks,
    digestIsSuper: 'the password is the super user’s',
    schemeIsDigest: 'the scheme is digest',
    schemeIsIp: 'the scheme is ip',
    certificateIsKnown: 'the client has shown a certificate',
    namesNoEnsemble: 'the scheme is not ensemble',
    ensembleIsOwn: 'the client expects this ensemble',
    listHasNoEntry: 'the new ACL has no entry',
    someWorldIsNotAnyone: 'a world id is not anyone',
    someUserIsMalformed: 'a user’s id is malformed',
    someAddressIsMalformed: 'an address is malformed',
    someAuthIsOfNobody: 'the client has no user’s identity',
    someSchemeIsUnknown: 'a scheme is unknown',
  },
  offers: ({ world: acl }): readonly Offer<readonly Acl[], AclEvent>[] => [
    { event: { type: 'JUDGE', acl, perms: Perms.READ }, text: 'a request needs READ' },
    { event: { type: 'JUDGE', acl, perms: Perms.WRITE }, text: 'a request needs WRITE' },
    ...proving('PROVE'),
    { event: { type: 'GIVE', acl: [] }, text: 'a new ACL without entries' },
    ...givenIds.map((id) => ({
      event: { type: 'GIVE', acl: [{ perms: Perms.ALL, id }] } as const,
      text: `a new ACL for ${formatId(id)}`,
      rule: { world: 'ACL-41', auth: 'ACL-44' }[id.scheme],
    })),
  ],
  variables: (state) => ({ ...whoAsks(state), 'The znode’s ACL': formatAcl(state.world) }),
}
