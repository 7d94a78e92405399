/** Certificates and passwords of an ensemble. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Authority } from './certificates.js'

export class Secrets {
  readonly authority: Authority

  constructor(private readonly folder: string) {
    this.authority = new Authority(folder)
  }

  /** Lines of `zoo.cfg` for TLS, with a certificate that `issuer` has signed. */
  tls(issuer = this.authority, names?: readonly string[]): readonly string[] {
    return [
      `ssl.quorum.keyStore.location=${issuer.issue('server', names && { names })}`,
      `ssl.quorum.trustStore.location=${this.authority.trusted}`,
    ]
  }

  /** A JAAS file. @param password by which its servers authenticate @param accepted the one that they accept */
  jaas(password = 'right', accepted = 'right'): string {
    const file = join(this.folder, `${password}-${accepted}.conf`)
    const module = 'org.apache.zookeeper.server.auth.DigestLoginModule required'
    writeFileSync(
      file,
      `QuorumServer { ${module} user_zk="${accepted}"; };\nQuorumLearner { ${module} username="zk" password="${password}"; };\n`,
    )
    return file
  }
}
