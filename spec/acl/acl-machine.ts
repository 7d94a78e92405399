/**
 * The three access decisions, each with its checks in the prose's order: is a request permitted, is an ACL valid, and what does
 * an `auth` request prove. Carries ACL-20 to ACL-44. `acl-model.ts` decides by the same lists.
 */
import { setup } from 'xstate'
import { named } from '../notation/named.js'
import type { Acl, AskedAcl, Bytes, Id } from '../vocabulary/index.js'
import { type AclSettings, digestOf, isAnyone, isValidId, matches, userSchemesOf } from './identities.js'

/** A client, and the settings that matter for what it asks. */
export interface Client {
  /** `decide` takes the place of the lists below: the checker passes a variant's machine so. */
  readonly settings: Partial<AclSettings> & { readonly decide?: Decide }
  readonly identities: readonly Id[]
}

export interface AclContext extends Client {
  readonly settings: AclSettings
}

export type AclEvent =
  /** Has a client with these identities one of these permissions? */
  | { readonly type: 'JUDGE'; readonly acl: readonly Acl[]; readonly perms: number }
  /** Is this ACL valid? */
  | { readonly type: 'GIVE'; readonly acl: readonly AskedAcl[] | null }
  /** What does an `auth` request prove? */
  | { readonly type: 'PROVE'; readonly scheme: string; readonly auth: Bytes | null }

/** The client's identities that are users. */
export const usersOf = ({ settings, identities }: Client): readonly Id[] =>
  identities.filter(({ scheme }) => userSchemesOf(settings).includes(scheme))

const { when } = named<Client, AclEvent>()
const someId = (isWrong: (id: AskedAcl['id'], client: Client) => boolean) =>
  when<'GIVE'>((client, { acl }) => (acl ?? []).some(({ id }) => isWrong(id, client)))
const provesDigest = when<'PROVE'>(
  ({ settings }, { scheme, auth }) =>
    scheme === 'digest' && auth !== null && userSchemesOf(settings).includes(scheme),
)

const guards = {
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

/** The first line whose guard holds decides. */
const decisions = {
  JUDGE: [
    { guard: 'aclIsSkipped', target: 'permitted', meta: { rule: 'ACL-20' } },
    { guard: 'listIsEmpty', target: 'permitted', meta: { rule: 'ACL-21' } },
    { guard: 'clientIsSuper', target: 'permitted', meta: { rule: 'ACL-22' } },
    { guard: 'someEntryPermits', target: 'permitted', meta: { rule: ['ACL-23', 'ACL-24'] } },
    { target: 'refused', meta: { rule: 'ACL-23' } },
  ],
  PROVE: [
    { guard: 'digestIsSuper', target: 'provedSuper', meta: { rule: 'ACL-31' } },
    { guard: 'schemeIsDigest', target: 'proved', meta: { rule: 'ACL-30' } },
    { guard: 'schemeIsIp', target: 'proved', meta: { rule: 'ACL-32' } },
    { guard: 'certificateIsKnown', target: 'proved', meta: { rule: 'TLS-33' } },
    { target: 'refused', meta: { rule: 'ACL-33' } },
  ],
  GIVE: [
    { guard: 'listHasNoEntry', target: 'invalid', meta: { rule: 'ACL-40' } },
    { guard: 'someWorldIsNotAnyone', target: 'invalid', meta: { rule: 'ACL-41' } },
    { guard: 'someUserIsMalformed', target: 'invalid', meta: { rule: ['ACL-42', 'ACL-46', 'ACL-47'] } },
    { guard: 'someAddressIsMalformed', target: 'invalid', meta: { rule: 'ACL-43' } },
    { guard: 'someAuthIsOfNobody', target: 'invalid', meta: { rule: 'ACL-44' } },
    { guard: 'someSchemeIsUnknown', target: 'invalid', meta: { rule: 'ACL-44' } },
    { target: 'given', meta: { rule: ['ACL-40', 'ACL-44'] } },
  ],
} as const
type Line = (typeof decisions)[AclEvent['type']][number]

export type Decide = (client: Client, event: AclEvent) => string

/** The state in which the machine answers. */
export function decide(client: Client, event: AclEvent): Line['target'] {
  if (client.settings.decide !== undefined) return client.settings.decide(client, event) as Line['target']
  const lines: readonly Line[] = decisions[event.type]
  return lines.find((line) => !('guard' in line) || guards[line.guard]({ context: client, event }))!.target
}

export const aclMachine = setup({
  types: { context: {} as AclContext, events: {} as AclEvent, input: {} as AclContext },
  guards,
}).createMachine({
  id: 'acl',
  context: ({ input }) => input,
  initial: 'asked',
  states: {
    asked: { on: decisions },
    permitted: { type: 'final' },
    proved: { type: 'final' },
    provedSuper: { type: 'final' },
    given: { type: 'final' },
    invalid: { type: 'final' },
    refused: { type: 'final' },
  },
})
