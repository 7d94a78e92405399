/**
 * Words a failure's `cause` for readers: a wrong outcome as a success or a failure, and a field's path as a part of the reply.
 */
import { type Deviation, errorsOf } from '../oracle/deviation.js'

const lists: Readonly<Record<string, string>> = { acl: 'ACL', children: 'list of children' }

/** Undefined for a failure without a cause. */
export function describeMistake(deviation: Deviation): string | undefined {
  const { code = '', cause } = deviation
  if (cause === undefined) return undefined
  const errors = errorsOf(deviation)
  if (errors !== undefined && code.startsWith('wrong-field multi'))
    return `a part of a multi ${describeOutcome(errors)}`
  if (errors !== undefined && code.startsWith('wrong-error'))
    return cause.replace(`returns ${errors.found} instead of ${errors.due}`, describeOutcome(errors))
  return cause.replace(/has (no |an unexpected |a wrong |)(\w+)((?:\.\w+)+)/, describeField)
}

function describeOutcome({ found, due }: { readonly found: string; readonly due: string }): string {
  if (found === 'Ok') return `succeeds instead of failing with ${due}`
  return due === 'Ok' ? `fails with ${found} instead of succeeding` : `returns ${found} instead of ${due}`
}

/** @param rest the path below the record or list, in which `N` is an index */
function describeField(_: string, how: string, record: string, rest: string): string {
  const [whole, last] = [lists[record] ?? record, rest.split('.').at(-1)!]
  if (last === 'N' && how === 'no ') return `lacks an entry of its ${whole}`
  return `has, in its ${whole}, ${how}${last === 'N' ? 'entry' : last}`
}
