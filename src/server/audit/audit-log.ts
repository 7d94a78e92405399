/** Logs who changed what (`audit.enable`), with Apache's text, by a logger of its own. */
import type { SessionId } from '../../../spec/vocabulary/index.js'
import type { Access } from '../../core/acl/access.js'
import type { Logger } from '../../base/platform/logger.js'
import { formatHex } from '../../core/tree/zxid.js'
import type { Outcome } from '../requests/outcome.js'
import type { Pending } from '../pipeline/session-order.js'
import { type AuditRecord, formatRecord } from './audit-record.js'
import { auditedRequest } from './audited-request.js'

const name = { logger: 'audit' }

export class AuditLog {
  private readonly log: Pick<Logger, 'info' | 'error'>

  /** @param user the operating system's user that this server runs as */
  constructor(
    logger: Logger,
    private readonly user: string,
  ) {
    this.log = logger.audit ?? logger
  }

  /** A client's write has ended. */
  answered({ request, connection, identities, sessionId }: Pending, outcome: Outcome, access: Access): void {
    if (request === undefined) return
    const records = auditedRequest(request, outcome)
    if (records.length === 0) return
    const users = identities.flatMap(({ scheme, id }) => access.schemes.get(scheme)?.userOf(id) || [])
    const user = users.length === 0 ? undefined : users.join(',')
    const client = { session: formatHex(sessionId), user, ip: connection.ip }
    for (const record of records) this.write({ ...client, ...record })
  }

  /** A session has ended, and its ephemeral znodes with it. */
  sessionClosed(id: SessionId, paths: Iterable<string>): void {
    const operation = 'ephemeralZNodeDeletionOnSessionCloseOrExpire'
    for (const znode of paths)
      this.write({ session: formatHex(id), user: this.user, operation, znode, result: 'success' })
  }

  /** The server itself starts or stops. */
  server(operation: 'serverStart' | 'serverStop', result: AuditRecord['result']): void {
    this.write({ user: this.user, operation, result })
  }

  private write(record: AuditRecord): void {
    this.log[record.result === 'failure' ? 'error' : 'info'](name, formatRecord(record))
  }
}
