/** Turns calls of the API into requests (CLIENT-29), and refuses what no server takes. */
import { CreateMode, openAcl, type MultiOp } from '../../spec/vocabulary/index.js'
import { isBytes } from '../base/collections/copy-bytes.js'
import { pathProblem } from '../core/tree/paths.js'
import type { Acl, Creation, Data, Operation } from './client-types.js'
import {
  acl as aclKind,
  checkOptions,
  creationOptions,
  type Options,
  type OptionKind,
  optionProblem,
  partCreationOptions,
  version,
} from './check-options.js'
import { ZooKeeperError } from './zookeeper-error.js'

/**
 * CLIENT-47: prepends the chroot. Throws a {@link ZooKeeperError} for an invalid path.
 * @param isPrefix whether it is the path of a sequential create, to which the server appends a number
 */
export function absolute(path: string, chroot: string, operation: string, isPrefix = false): string {
  const wrong = (why: string): never => {
    throw new ZooKeeperError('BadArguments', operation, { path: String(path), hint: why })
  }
  if (typeof path !== 'string') return wrong(`a path is a string, not ${typeof path}`)
  // A sequential znode's name may be its number alone.
  const problem = pathProblem(isPrefix && path.endsWith('/') ? `${path}0` : path)
  if (problem !== undefined) return wrong(problem)
  // CLIENT-27: the server appends the number to a prefix, so the prefix keeps its slash.
  return path === '/' && chroot !== '' && !isPrefix ? chroot : chroot + path
}

/** CLIENT-48: strips the chroot. A path outside the chroot stays as it is. */
export function relative(path: string, chroot: string): string {
  if (path === chroot) return '/'
  return path.startsWith(`${chroot}/`) ? path.slice(chroot.length) : path
}

export function bytesOf(data: Data, operation: string, path: string): Uint8Array {
  if (typeof data === 'string') return Buffer.from(data)
  if (isBytes(data)) return data
  const hint = `data is a string or a Uint8Array, not ${typeof data}`
  throw new ZooKeeperError('BadArguments', operation, { path, hint })
}

export function aclOf(acl: readonly Acl[], operation: string, path: string): readonly Acl[] {
  if (aclKind.is(acl)) return acl
  throw new ZooKeeperError('BadArguments', operation, { path, hint: `an acl is ${aclKind.text}` })
}

export function creationOf(
  path: string,
  data: Data,
  options: Creation,
  chroot: string,
  known: Options = creationOptions,
) {
  checkOptions('create', path, options, known)
  const { ephemeral = false, sequential = false, container = false, ttl, acl = openAcl } = options
  if ((ephemeral && (container || ttl !== undefined)) || (container && (sequential || ttl !== undefined)))
    throw new ZooKeeperError('BadArguments', 'create', {
      path,
      hint: 'a znode is ephemeral, a container, or has a ttl, and a container is not sequential',
    })
  const fields = {
    path: absolute(path, chroot, 'create', sequential),
    data: bytesOf(data, 'create', path),
    acl,
  }
  if (container) return { op: 'createContainer', ...fields, flags: CreateMode.container } as const
  if (ttl !== undefined)
    return {
      op: 'createTTL',
      ...fields,
      flags: sequential ? CreateMode.persistentSequentialWithTTL : CreateMode.persistentWithTTL,
      ttl: BigInt(ttl),
    } as const
  // The first four values of `CreateMode` are these two bits.
  const flags = Number(ephemeral) + 2 * Number(sequential)
  return { op: 'create2', ...fields, flags } as const
}

/** Accepts any value: these fields are validated later, when the request is built. */
const later: OptionKind = { text: '', is: () => true }

type Kind = 'create' | 'setData' | 'delete' | 'check'
/** The fields of each kind of part, such as `{ delete: '/a', version: 3 }`. */
const known: Readonly<Record<Kind, Options>> = {
  create: { create: later, data: later, options: later },
  setData: { setData: later, data: later, version },
  delete: { delete: later, version },
  check: { check: later, version },
}
const kinds = Object.keys(known) as readonly Kind[]

/** Converts one part of a `multi` call to its wire operation. Throws for misplaced options, which would be silently ignored. */
export function partOf(operation: Operation, chroot: string): MultiOp {
  const op = checkPart(operation)
  if (op === 'create')
    return creationOf(
      operation.create!,
      operation.data ?? '',
      operation.options ?? {},
      chroot,
      partCreationOptions,
    )
  const { version = -1 } = operation
  const path = absolute(operation[op]!, chroot, op)
  return op === 'setData'
    ? { op, path, data: bytesOf(operation.data!, op, path), version }
    : { op, path, version }
}

/** @returns the part's operation */
function checkPart(operation: unknown): Kind {
  const refuse = (hint: string): never => {
    throw new ZooKeeperError('BadArguments', 'multi', { hint })
  }
  const part = Object(operation) as Readonly<Record<string, unknown>>
  const names = Object.keys(part)
  const named = kinds.filter((each) => part[each] !== undefined)
  if (named.length > 1) refuse(`each part is one operation, not ${named.join(' and ')}`)
  const kind =
    named[0] ?? refuse(`each part is a create, setData, delete or check, not ${names[0] ?? 'empty'}`)
  const misplaced = names.find((name) => Object.hasOwn(partCreationOptions, name))
  if (kind === 'create' && misplaced !== undefined)
    refuse(`${misplaced} belongs in options: { create: PATH, options: { ${misplaced}: ... } }`)
  const problem = optionProblem(part, known[kind])
  return problem === undefined ? kind : refuse(`${kind}: ${problem}`)
}
