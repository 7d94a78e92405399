/**
 * This machine makes the three decisions of access control (ACL-20 to ACL-44). Each decision is an event with an ordered list
 * of checks. `JUDGE` checks a permission, `GIVE` validates the ACL of a create or setACL, and `PROVE` authenticates an `auth`
 * request. The final state that the machine reaches is the result. `acl-model.ts` evaluates the same lists through `decide`.
 *
 * In `meta`, `rule` is the id of a rule in the spec's README. `way` tells the diagrams whether a transition is on the normal
 * path or an error path.
 */
import { setup } from 'xstate'
import { named } from '../notation/named.js'
import type { Acl, AskedAcl, Bytes, Id } from '../vocabulary/index.js'
import {
  type AclSettings,
  digestOf,
  isAnyone,
  isOwnEnsemble,
  isValidId,
  matches,
  namesEnsemble,
  userSchemesOf,
} from './identities.js'

/** A client's identities, and the server's settings. */
export interface Client {
  /** The model checker sets `decide` to run a user's changed machine instead of the transitions in `decisions`. */
  readonly settings: Partial<AclSettings> & { readonly decide?: Decide }
  readonly identities: readonly Id[]
}

export interface AclContext extends Client {
  readonly settings: AclSettings
}

export type AclEvent =
  /** Does a client with these identities have one of these permissions? */
  | { readonly type: 'JUDGE'; readonly acl: readonly Acl[]; readonly perms: number }
  /** Is this ACL valid? */
  | { readonly type: 'GIVE'; readonly acl: readonly AskedAcl[] | null }
  /** What does an `auth` request prove? */
  | { readonly type: 'PROVE'; readonly scheme: string; readonly auth: Bytes | null }

/** The client's authenticated identities (digest, sasl, x509). An ACL entry with the scheme `auth` stands for them. */
export const usersOf = ({ settings, identities }: Client): readonly Id[] =>
  identities.filter(({ scheme }) => userSchemesOf(settings).includes(scheme))

/** `when` turns a function of (client, event) into an xstate guard. */
const { when } = named<Client, AclEvent>()
/** Makes a guard that holds if the id of any entry in the new ACL is wrong. */
const someId = (isWrong: (id: AskedAcl['id'], client: Client) => boolean) =>
  when<'GIVE'>((client, { acl }) => (acl ?? []).some(({ id }) => isWrong(id, client)))
const provesDigest = when<'PROVE'>(
  ({ settings }, { scheme, auth }) =>
    scheme === 'digest' && auth !== null && userSchemesOf(settings).includes(scheme),
)

/** The guards of `aclMachine`, by name. */
export const guards = {
  aclIsSkipped: when<'JUDGE'>(({ settings }) => settings.skipAcl === true),
  listIsEmpty: when<'JUDGE'>((_, { acl }) => acl.length === 0),
  clientIsSuper: when<'JUDGE'>(({ identities }) => identities.some(({ scheme }) => scheme === 'super')),
  someEntryPermits: when<'JUDGE'>(({ settings, identities }, asked) =>
    asked.acl.some(
      ({ perms, id }) =>
        (perms & asked.perms) !== 0 &&
        (isAnyone(id) || identities.some((identity) => matches(identity, id, settings))),
    ),
  ),
  schemeIsDigest: provesDigest,
  digestIsSuper: when<'PROVE'>(
    (client, event) =>
      provesDigest({ context: client, event }) && digestOf(event.auth!) === client.settings.superDigest,
  ),
  schemeIsIp: when<'PROVE'>((_, { scheme }) => scheme === 'ip'),
  certificateIsKnown: when<'PROVE'>(
    ({ identities }, proof) => proof.scheme === 'x509' && identities.some(({ scheme }) => scheme === 'x509'),
  ),
  // The scheme `ensemble` adds no identity. A client sends it only to verify that it has reached the right ensemble.
  namesNoEnsemble: when<'PROVE'>(({ settings }, { scheme }) => !namesEnsemble(scheme, settings)),
  ensembleIsOwn: when<'PROVE'>(({ settings }, { auth }) => isOwnEnsemble(auth, settings)),
  listHasNoEntry: when<'GIVE'>((_, { acl }) => acl === null || acl.length === 0),
  someWorldIsNotAnyone: someId(({ scheme, id }) => scheme === 'world' && id !== 'anyone'),
  someUserIsMalformed: someId(
    (id, { settings }) => userSchemesOf(settings).includes(id.scheme) && !isValidId(id, settings),
  ),
  someAddressIsMalformed: someId((id, { settings }) => id.scheme === 'ip' && !isValidId(id, settings)),
  someAuthIsOfNobody: someId(({ scheme }, client) => scheme === 'auth' && usersOf(client).length === 0),
  someSchemeIsUnknown: someId(
    ({ scheme }, { settings }) => !['world', 'auth', 'ip', ...userSchemesOf(settings)].includes(scheme),
  ),
}

/** The transitions of `aclMachine` for each event. The first one whose guard holds is taken, and its target is the decision. */
const decisions = {
  JUDGE: [
    {
      guard: 'aclIsSkipped',
      target: 'permitted',
      description: 'the server has skipACL',
      meta: { rule: 'ACL-20', way: 'normal' },
    },
    {
      guard: 'listIsEmpty',
      target: 'permitted',
      description: 'the ACL is empty',
      meta: { rule: 'ACL-21', way: 'normal' },
    },
    {
      guard: 'clientIsSuper',
      target: 'permitted',
      description: 'the client is super',
      meta: { rule: 'ACL-22', way: 'normal' },
    },
    {
      guard: 'someEntryPermits',
      target: 'permitted',
      description: 'an entry grants the permission to the client',
      meta: { rule: ['ACL-23', 'ACL-24'], way: 'normal' },
    },
    {
      target: 'refused',
      description: 'no entry grants the permission: NoAuth',
      meta: { rule: 'ACL-23', way: 'error' },
    },
  ],
  PROVE: [
    {
      guard: 'digestIsSuper',
      target: 'provedSuper',
      description: 'auth matches the super digest',
      meta: { rule: 'ACL-31' },
    },
    {
      guard: 'schemeIsDigest',
      target: 'proved',
      description: 'auth with digest and any password',
      meta: { rule: 'ACL-30', clause: 'a' },
    },
    { guard: 'schemeIsIp', target: 'proved', description: 'auth with ip', meta: { rule: 'ACL-32' } },
    {
      guard: 'certificateIsKnown',
      target: 'proved',
      description: 'auth with x509, after a certificate',
      meta: { rule: 'TLS-33' },
    },
    {
      guard: 'namesNoEnsemble',
      target: 'refused',
      description: 'other auth, except ensemble: AuthFailed',
      meta: { rule: 'ACL-33', way: 'error' },
    },
    {
      guard: 'ensembleIsOwn',
      target: 'proved',
      description: 'auth names this ensemble',
      meta: { rule: 'ACL-34', clause: ['a', 'b'] },
    },
    {
      target: 'refused',
      description: 'auth names another ensemble: no answer',
      meta: { rule: 'ACL-35', way: 'error' },
    },
  ],
  GIVE: [
    {
      guard: 'listHasNoEntry',
      target: 'invalid',
      description: 'the new ACL has no entry',
      meta: { rule: 'ACL-40', clause: 'a', way: 'error' },
    },
    {
      guard: 'someWorldIsNotAnyone',
      target: 'invalid',
      description: 'a world id is not anyone',
      meta: { rule: 'ACL-41', way: 'error' },
    },
    {
      guard: 'someUserIsMalformed',
      target: 'invalid',
      description: 'a digest, sasl or x509 id is malformed',
      meta: { rule: ['ACL-42', 'ACL-46', 'ACL-47'], way: 'error' },
    },
    {
      guard: 'someAddressIsMalformed',
      target: 'invalid',
      description: 'an ip id is malformed',
      meta: { rule: 'ACL-43', clause: 'a', way: 'error' },
    },
    {
      guard: 'someAuthIsOfNobody',
      target: 'invalid',
      description: 'an auth entry, but the client has proved no user',
      meta: { rule: 'ACL-44', way: 'error' },
    },
    {
      guard: 'someSchemeIsUnknown',
      target: 'invalid',
      description: 'a scheme is unknown',
      meta: { rule: 'ACL-44', way: 'error' },
    },
    {
      target: 'given',
      description: "the new ACL is valid; auth entries become the client's users",
      meta: { rule: ['ACL-40', 'ACL-44'], clause: 'a' },
    },
  ],
} as const
type Branch = (typeof decisions)[AclEvent['type']][number]

export type Decide = (client: Client, event: AclEvent) => string

/** Returns the final state that `aclMachine` reaches on an event, without running xstate. */
export function decide(client: Client, event: AclEvent): Branch['target'] {
  if (client.settings.decide !== undefined) return client.settings.decide(client, event) as Branch['target']
  const branches: readonly Branch[] = decisions[event.type]
  return branches.find((branch) => !('guard' in branch) || guards[branch.guard]({ context: client, event }))!
    .target
}

export const aclMachine = setup({
  types: { context: {} as AclContext, events: {} as AclEvent, input: {} as AclContext },
  guards,
}).createMachine({
  id: 'acl',
  description: 'Three decisions: a permission, an auth request, a new ACL',
  context: ({ input }) => input,
  initial: 'asked',
  states: {
    asked: { description: 'one of the three questions', on: decisions },
    permitted: { type: 'final' },
    proved: { type: 'final' },
    provedSuper: { type: 'final' },
    given: { type: 'final' },
    invalid: { type: 'final' },
    refused: { type: 'final' },
  },
})
