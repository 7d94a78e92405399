/** Members of an ensemble in this process, each with its own settings and log, that elect their leaders. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { freePorts } from '../../src/base/io/free-ports.js'
import { startMember } from '../../src/server/io/member.js'
import { ScratchFolder } from '../../src/base/io/scratch-folder.js'
import { readConfig } from '../../src/server/config/read-config.js'
import type { EnsembleServer } from '../../src/server/ensemble/ensemble-server.js'
import { Authority } from './certificates.js'
import { logMessagesTo } from './loggers.js'
import { withSlashes } from './with-slashes.js'

/** Certificates and passwords of an ensemble. */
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

export class SecuredMembers {
  readonly servers = new Map<number, EnsembleServer>()
  readonly lines = new Map<number, string[]>()
  readonly secrets: Secrets

  private constructor(
    readonly folder: string,
    private readonly ports: readonly number[],
    private readonly host: string,
  ) {
    this.secrets = new Secrets(folder)
  }

  /** @param host that of the lines `server.N` */
  static async make(t: ExecutionContext, size: number, host = '127.0.0.1'): Promise<SecuredMembers> {
    const folder = new ScratchFolder('secured')
    const members = new SecuredMembers(folder.path, await freePorts(3 * size), host)
    t.teardown(async () => {
      await Promise.all([...members.servers.values()].map((server) => server.kill()))
      folder.remove()
    })
    return members
  }

  clientPort(sid: number): number {
    return this.ports[3 * sid - 3]!
  }

  /** Starts a member with these lines of `zoo.cfg`, in place of its earlier run. */
  async start(sid: number, settings: readonly string[]): Promise<void> {
    await this.servers.get(sid)?.kill()
    const members = Array.from({ length: this.ports.length / 3 }, (_, at) => {
      const [client, quorum, election] = this.ports.slice(3 * at)
      return `server.${at + 1}=${this.host}:${quorum}:${election};127.0.0.1:${client}`
    })
    const limits = [
      'tickTime=500',
      'initLimit=10',
      'syncLimit=10',
      `dataDir=${join(this.folder, String(sid))}`,
    ]
    const { config, ensemble } = readConfig(
      withSlashes([...members, ...limits, ...settings].join('\n')),
      'zoo.cfg',
    )
    const lines: string[] = []
    this.lines.set(sid, lines)
    const logger = logMessagesTo(lines, 'info', 'warn', 'error')
    config.clientPort = this.clientPort(sid)
    this.servers.set(sid, await startMember({ config, ensemble: ensemble!, sid: BigInt(sid), logger }))
  }

  isServing(...sids: readonly number[]): boolean {
    return sids.every((sid) => this.servers.get(sid)?.core !== undefined)
  }
}
