/** The settings that encrypt and authenticate the connections between servers, a part of `member-settings.ts`. */
import { flag, text } from './setting.js'
import { ssl } from './tls-settings.js'

/** In the order of the documentation. */
export const peerSecuritySettings = {
  /** TLS-60 */
  sslQuorum: flag('sslQuorum', false, {
    about:
      'Whether this server connects to the others by TLS, and accepts only TLS from them. [Securing an ensemble](securing-an-ensemble.md) has the steps.',
  }),
  /** TLS-61 */
  portUnification: flag('portUnification', false, {
    about:
      'Whether the quorum and election ports accept TLS and plain connections, to change `sslQuorum` on one server after the other.',
  }),
  sslQuorumReloadCertFiles: flag('sslQuorumReloadCertFiles', false, {
    about: 'Whether the key store and the trust store of `ssl.quorum` are read again when they change.',
  }),
  quorumTls: ssl('ssl.quorum.', 'other servers'),
  /** AUTHENTICATION-60 */
  quorumSasl: flag('quorum.auth.enableSasl', false, {
    about:
      'Whether the quorum and election ports let other servers authenticate by SASL. `java.security.auth.login.config` names the file with the passwords.',
  }),
  learnerRequireSasl: flag('quorum.auth.learnerRequireSasl', false, {
    about: 'Whether this server authenticates when it connects to others.',
  }),
  serverRequireSasl: flag('quorum.auth.serverRequireSasl', false, {
    about: 'Whether this server accepts only servers that authenticate.',
  }),
  learnerLoginContext: text('quorum.auth.learner.saslLoginContext', 'QuorumLearner', {
    expects: 'the name of a section',
    about: 'The section of the JAAS file with the name and password by which this server authenticates.',
  }),
  serverLoginContext: text('quorum.auth.server.saslLoginContext', 'QuorumServer', {
    expects: 'the name of a section',
    about: 'The section of the JAAS file with the names and passwords that this server accepts.',
  }),
  /** AUTHENTICATION-68 */
  quorumServicePrincipal: text('quorum.auth.kerberos.servicePrincipal', 'zkquorum/localhost', {
    expects: 'a principal such as zkquorum/_HOST',
    about:
      'With Kerberos, the principal of the servers that this one connects to. `_HOST` stands for the host in the line `server.N`.',
  }),
}
