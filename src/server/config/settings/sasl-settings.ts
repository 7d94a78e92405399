/** The settings for clients that authenticate by SASL, a part of `server-settings.ts`. */
import { areRules } from '../../../base/sasl/principal-name.js'
import { either, flag, optional, parsed, text } from './setting.js'

const superUsers = (key: string, about: string) =>
  parsed<readonly string[]>(key, [], {
    ...{ expects: 'the name of a SASL user', default: 'none', about },
    read: (value, earlier) => (value === '' ? undefined : [...earlier, value]),
  })

/** In the order of the documentation. */
export const saslSettings = {
  jaasFile: optional('java.security.auth.login.config', {
    expects: 'the path of a file',
    about:
      'The JAAS file with users and passwords, or with a key for Kerberos. See [Authenticating clients](authenticating-clients.md).',
  }),
  saslSection: text('sasl.serverconfig', 'Server', {
    expects: 'the name of a section',
    about: 'The section of the JAAS file for clients.',
  }),
  /** AUTHENTICATION-50 */
  requiresSasl: flag('sessionRequireClientSASLAuth', false, {
    about:
      'Whether clients must authenticate by SASL before any other request, whatever `enforce.auth.schemes` has.',
  }),
  requiresSaslScheme: parsed('requireClientAuthScheme', false, {
    default: 'none',
    expects: 'sasl or none',
    about:
      '`sasl` has the effect of `sessionRequireClientSASLAuth=true`. (Apache ignores this key, so the server warns about it.)',
    read: (value) => (/^(sasl|none)$/i.test(value) ? value.toLowerCase() === 'sasl' : undefined),
  }),
  /** AUTHENTICATION-41 */
  allowSaslFailedClients: flag('allowSaslFailedClients', false, {
    about:
      'Whether a client that fails to authenticate by SASL may continue without, unless SASL is required.',
  }),
  /** AUTHENTICATION-23 */
  saslSuperUsers: either(
    superUsers('superUser', 'A SASL user who may do everything.'),
    superUsers('superUser.*', 'More of them.'),
  ),
  saslSuperPassword: optional('SASLAuthenticationProvider.superPassword', {
    default: 'that of the JAAS file',
    expects: 'a password',
    about: 'The password of the SASL user `super`, who matches every ACL for SASL users.',
  }),
  /** ACL-24 */
  anySaslUser: optional('letAnySaslUserDoX', {
    expects: 'an id',
    about: 'An ACL with the scheme `sasl` and this id is for all SASL users.',
  }),
  /** AUTHENTICATION-32 */
  authToLocal: parsed('security.auth_to_local', 'DEFAULT', {
    expects: 'rules such as RULE:[2:$1], or DEFAULT',
    about: 'How the first part of a Kerberos principal becomes a name.',
    read: (value) => (areRules(value) ? value : undefined),
  }),
  removeHostFromPrincipal: flag('kerberos.removeHostFromPrincipal', false, {
    about: 'Whether a SASL user’s id lacks the host of the principal.',
  }),
  removeRealmFromPrincipal: flag('kerberos.removeRealmFromPrincipal', false, {
    about:
      'Whether a SASL user’s id lacks the realm of the principal. With the rule `DEFAULT` this concerns the default realm of krb5.conf only.',
  }),
}
