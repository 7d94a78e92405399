/** Turns the parts of `multi` into operations, and refuses what would be ignored without a word. */
import type { MultiOp } from '../../spec/vocabulary/index.js'
import {
  amongOthers,
  type OptionKind,
  optionProblem,
  type Options,
  partCreationOptions,
  version,
} from './check-options.js'
import type { Operation } from './client-types.js'
import { absolute, bytesOf, creationOf } from './requests-of-api.js'
import { ZooKeeperError } from './zookeeper-error.js'

/** Checked with the request. */
const later: OptionKind = { text: '', is: () => true }

type Kind = 'create' | 'setData' | 'delete' | 'check'
const known: Readonly<Record<Kind, Options>> = {
  create: amongOthers({ create: later, data: later, options: later }),
  setData: amongOthers({ setData: later, data: later, version }),
  delete: amongOthers({ delete: later, version }),
  check: amongOthers({ check: later, version }),
}
const kinds = Object.keys(known) as readonly Kind[]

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

/** A part may have fields of the program's own. @returns its operation */
function checkPart(operation: unknown): Kind {
  const refuse = (hint: string): never => {
    throw new ZooKeeperError('BadArguments', 'multi', { hint })
  }
  const part = Object(operation) as Readonly<Record<string, unknown>>
  const names = Object.keys(part)
  // A field such as `check: true` names no path, so it is the program's own.
  const named = kinds.filter((each) => typeof part[each] === 'string')
  if (named.length > 1) refuse(`each part is one operation, not ${named.join(' and ')}`)
  const kind =
    named[0] ??
    kinds.find((each) => each in part) ??
    refuse(`each part is a create, setData, delete or check, not ${names[0] ?? 'empty'}`)
  const misplaced = names.find((name) => name !== 'signal' && Object.hasOwn(partCreationOptions, name))
  if (kind === 'create' && misplaced !== undefined)
    refuse(`${misplaced} belongs into options: { create: PATH, options: { ${misplaced}: ... } }`)
  if (kind !== 'create' && 'version' in Object(part['options']))
    refuse(`${kind}: there is no option options; version belongs beside the path`)
  const problem = optionProblem(part, known[kind])
  return problem === undefined ? kind : refuse(`${kind}: ${problem}`)
}
