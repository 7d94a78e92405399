/** The audit records of a client's write: which operations have one is Apache's choice. */
import {
  type AskedAcl,
  CreateMode,
  type CreateModeName,
  ErrorCode,
  Perms,
  type Request,
} from '../../../spec/vocabulary/index.js'
import { configPath } from '../../core/tree/paths.js'
import type { Outcome } from '../requests/outcome.js'
import type { AuditRecord } from './audit-record.js'

type Audited = Pick<AuditRecord, 'operation' | 'znode' | 'znode_type' | 'acl' | 'result'>

export function auditedRequest(request: Request, { err, result }: Outcome): readonly Audited[] {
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
      return []
  }
}

/** A successful multi has a record for each change, and a failed one has one in all. */
function auditedMulti(
  { ops }: Extract<Request, { op: 'multi' }>,
  result: Outcome['result'],
): readonly Audited[] {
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
