/** These invariants state what the decisions of the machine `acl` must guarantee, however its guards are written. */
import { type Invariant, statement } from '../notation/invariant.js'
import { isEqual } from '../notation/is-equal.js'
import type { AclContext, AclEvent } from './acl-machine.js'
import { digestOf, userSchemesOf } from './identities.js'

/** In each invariant, `decision` is the final state that `aclMachine` reaches for the event, such as `permitted`. */
export const aclInvariants: readonly Invariant<[client: AclContext, event: AclEvent, decision: string]>[] = [
  statement(
    'ACL-20',
    'with skipACL, everything is permitted',
    ({ settings }, { type }, decision) => type !== 'JUDGE' || !settings.skipAcl || decision === 'permitted',
  ),
  statement(
    'ACL-22',
    'the super user is permitted everything',
    ({ identities }, { type }, decision) =>
      type !== 'JUDGE' || decision === 'permitted' || identities.every(({ scheme }) => scheme !== 'super'),
  ),
  statement(
    'ACL-23',
    'an entry grants its permissions to the identity that it names',
    ({ identities }, event, decision) => {
      if (event.type !== 'JUDGE' || decision === 'permitted') return true
      const own = [{ scheme: 'world', id: 'anyone' }, ...identities]
      return !event.acl.some(
        ({ perms, id }) => (perms & event.perms) !== 0 && own.some((each) => isEqual(each, id)),
      )
    },
  ),
  statement(
    'ACL-31',
    "exactly the super user's password proves the identity super",
    ({ settings }, event, decision) => {
      if (event.type !== 'PROVE') return true
      const isSuper =
        event.scheme === 'digest' &&
        userSchemesOf(settings).includes('digest') &&
        event.auth !== null &&
        digestOf(event.auth) === settings.superDigest
      return isSuper === (decision === 'provedSuper')
    },
  ),
  statement(
    'ACL-33',
    'auth with any other scheme is refused',
    (_client, event, decision) =>
      event.type !== 'PROVE' ||
      decision === 'refused' ||
      ['digest', 'ip', 'x509', 'ensemble'].includes(event.scheme),
  ),
  statement(
    'ACL-41',
    'no valid ACL has a world id other than anyone',
    (_client, event, decision) =>
      event.type !== 'GIVE' ||
      decision !== 'given' ||
      !event.acl?.some(({ id }) => id.scheme === 'world' && id.id !== 'anyone'),
  ),
]
