/** Logs who changed what (`audit.enable`), with Apache's text, by a logger of its own. */
import {
  type AskedAcl,
  CreateMode,
  type CreateModeName,
  ErrorCode,
  type OperationWith,
  Perms,
  type Request,
  type SessionId,
} from '../../../spec/vocabulary/index.js'
import type { Access } from '../../core/acl/access.js'
import type { Logger } from '../../base/platform/logger.js'
import { formatHex } from '../../core/tree/zxid.js'
import type { Outcome } from '../requests/outcome.js'
import type { PendingRequest } from '../pipeline/session-order.js'
import { configPath } from '../../core/tree/paths.js'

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
  answered(
    { request, connection, identities, sessionId }: PendingRequest,
    outcome: Outcome,
    access: Access,
  ): void {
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

type AuditFields = Pick<AuditRecord, 'operation' | 'znode' | 'znode_type' | 'acl' | 'result'>

/** The audit records of a client's write: which operations have one is Apache's choice. */
export function auditedRequest(request: Request, { err, result }: Outcome): readonly AuditFields[] {
  const ends = err === ErrorCode.Ok ? 'success' : 'failure'
  switch (request.op) {
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL': {
      const znode = result !== undefined && 'path' in result ? result.path : request.path
      return [
        { operation: 'create', znode: znode ?? undefined, znode_type: typeOf(request.flags), result: ends },
      ]
    }
    case 'delete':
      return [{ operation: 'delete', znode: request.path, result: ends }]
    case 'setData':
      return [{ operation: 'setData', znode: request.path, result: ends }]
    case 'setACL':
      return [{ operation: 'setAcl', znode: request.path, acl: aclText(request.acl), result: ends }]
    case 'reconfig':
      return [{ operation: 'reconfig', znode: err === ErrorCode.Ok ? configPath : undefined, result: ends }]
    case 'multi':
      return auditedMulti(request, result)
    default:
      request.op satisfies OperationWith<{ kind: 'read' }> | 'check' | 'deleteContainer' | 'closeSession'
      return []
  }
}

/** A successful multi has a record for each change, and a failed one has one in all. */
function auditedMulti(
  { ops }: Extract<Request, { op: 'multi' }>,
  result: Outcome['result'],
): readonly AuditFields[] {
  const results = result?.op === 'multi' ? result.results : undefined
  if (results === undefined || results.some(({ op }) => op === 'error'))
    return [{ operation: 'multiOperation', result: 'failure' }]
  return ops.flatMap((op, at) => {
    const part = results[at]
    if (op.op === 'check' || part === undefined) return []
    return auditedRequest(op, { err: ErrorCode.Ok, result: part.op === 'create' ? part : undefined })
  })
}

const words: Readonly<Record<CreateModeName, string>> = {
  persistent: 'persistent',
  ephemeral: 'ephemeral',
  persistentSequential: 'persistent_sequential',
  ephemeralSequential: 'ephemeral_sequential',
  container: 'container',
  persistentWithTTL: 'persistent_with_ttl',
  persistentSequentialWithTTL: 'persistent_sequential_with_ttl',
}

/** Undefined for flags that mean nothing. */
function typeOf(flags: number): string | undefined {
  const names = Object.keys(CreateMode) as CreateModeName[]
  const name = names.find((each) => CreateMode[each] === flags)
  return name && words[name]
}

const letters = [
  [Perms.CREATE, 'c'],
  [Perms.DELETE, 'd'],
  [Perms.READ, 'r'],
  [Perms.WRITE, 'w'],
  [Perms.ADMIN, 'a'],
] as const

function aclText(acl: readonly AskedAcl[] | null): string {
  return (acl ?? [])
    .map(({ perms, id: { scheme, id } }) => {
      const granted = letters.filter(([bit]) => (perms & bit) !== 0).map(([, letter]) => letter)
      return `${scheme}:${id}:${granted.join('')}`
    })
    .join('')
}

/** In Apache's order. A missing field is left out. */
interface AuditRecord {
  readonly session?: string
  readonly user?: string | undefined
  readonly ip?: string
  readonly operation: string
  readonly znode?: string | undefined
  readonly znode_type?: string | undefined
  readonly acl?: string | undefined
  readonly result: 'success' | 'failure' | 'invoked'
}

const fields = ['session', 'user', 'ip', 'operation', 'znode', 'znode_type', 'acl', 'result'] as const

const escapes: Readonly<Record<string, string>> = { '\\': '\\\\', '\t': '\\t', '\n': '\\n', '\r': '\\r' }

/**
 * A record of the audit log, in the format of Apache ZooKeeper.
 * Fields with tabs between them. Characters that would begin another field or line are escaped.
 */
export function formatRecord(record: AuditRecord): string {
  return fields
    .flatMap((name) => (record[name] === undefined ? [] : [`${name}=${escaped(record[name])}`]))
    .join('\t')
}

function escaped(text: string): string {
  return text.replace(
    /[\\\u0000-\u001f\u007f-\u009f\u2028\u2029]/g,
    (char) => escapes[char] ?? `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}
