/**
 * Maps the wrong field of a server's reply to the violated rule, and to a message without case-specific values, by which reports
 * group failures.
 *
 * `due` is the spec's value, and `found` the server's. A mistake's `code` identifies it in waivers, and `cause` is
 * its message.
 */
import type { UnreadableAnswer } from '../../../client/recorded-events.js'
import { nothing } from '../../../base/text/changed-part.js'
import type { DifferingField } from '../../../compare/traces/differing-fields.js'
import { masked } from './failure-code.js'

export interface Mistake {
  readonly rule: string
  readonly code: string
  readonly cause: string
}

const operationNames: Readonly<Record<string, string>> = {
  connect: 'the handshake',
  malformed: 'a malformed request',
  request: 'a request',
  unknown: 'an unknown operation',
}

/** SERVICE-30b: clients ignore this zxid. */
export const wrongAuthZxid = 'the reply to auth has a zxid'

export const nameOfOperation = (op: string): string => operationNames[op] ?? op

/**
 * Names the mistake in an output of the right kind with wrong fields.
 * @param op the operation of a reply @param decided the rule that decided the spec's step
 */
export function wrongField(
  type: 'connected' | 'refused' | 'notification' | 'reply',
  op: string,
  fields: readonly DifferingField[],
  decided: string,
): Mistake {
  // A wrong error code explains all other wrong fields.
  const wrong = fields.find(({ path }) => path === 'err') ?? fields[0]
  const { path, found, due } = wrong ?? { path: 'something', found: '', due: '' }
  const name = nameOfOperation(op)
  const of = (record: string, subject: string, field = path) => {
    // Indexes become N, so that the same mistake in any part of a multi has one code.
    const anyPart = field.replaceAll(/\b\d+\b/g, 'N')
    return {
      code: `wrong-field ${record} ${anyPart} ${kindOf(found)} ${kindOf(due)}`,
      cause: phrase(subject, anyPart, found, due),
    }
  }
  if (type === 'connected')
    return { rule: ofHandshake.get(path) ?? decided, ...of(type, 'the handshake response') }
  // A positive timeout makes the response a welcome. `nameNegativeTimeout` describes a negative one.
  if (type === 'refused' && path === 'timeOut')
    return {
      rule: decided,
      ...of(type, 'the refusal'),
      cause: 'a handshake is accepted that must be refused',
    }
  if (type === 'refused') return { rule: decided, ...of(type, 'the refusal') }
  if (type === 'notification') return { rule: decided, ...of(type, 'a notification') }
  if (path === 'err' && due === 'NoAuth')
    return {
      rule: 'ACL-50',
      code: `not-refused ${found} ${op}`,
      cause:
        found === 'Ok'
          ? 'requests succeed without the required permission'
          : `requests without permission get ${found} instead of NoAuth`,
    }
  if (path === 'err')
    return {
      rule: decided,
      code: `wrong-error ${op} ${found} ${due}`,
      cause: `${name} returns ${found} instead of ${due}`,
    }
  if (path === 'xid')
    return { rule: decided, code: `wrong-xid ${op}`, cause: `the reply to ${name} has a wrong xid` }
  if (path === 'zxid')
    return {
      rule: 'SERVICE-30',
      code: `wrong-zxid ${op}`,
      cause: op === 'auth' ? wrongAuthZxid : 'the zxid in a reply header is wrong',
    }
  const field = /(?:^|\.)stat\.(\w+)$/.exec(path)?.[1]
  if (field !== undefined) return { rule: ofStat.get(field) ?? decided, ...of('stat', 'a Stat', field) }
  if (/(^|\.)path$/.test(path) && isNumbered(due))
    return { rule: 'TREE-42', code: 'wrong-sequence-number', cause: 'a sequential znode has a wrong number' }
  return { rule: decided, ...of(op, `the reply to ${name}`) }
}

/** A wrong pzxid that the suite has read itself. */
export const wrongPzxid = (): Mistake =>
  wrongField('reply', 'exists', [{ path: 'stat.pzxid', found: 'another', due: 'a zxid' }], 'TREE-20')

/** A reply to a later request, or to a ping, instead of the expected one. */
export const overtaking = (op: string): Mistake => ({
  rule: 'SERVICE-12',
  code: `overtakes ${op}`,
  cause: `${nameOfOperation(op)} is answered before earlier requests`,
})

export const lateNotification = (rule: string): Mistake => ({
  rule,
  code: 'notification-late',
  cause: 'a notification arrives too late',
})

/** A reply that no client can read. */
export function unreadable({ what, field, cause }: UnreadableAnswer, op = 'unknown'): Mistake {
  const inStat = /(?:^|\.)stat\.(\w+)$/.exec(field ?? '')?.[1]
  const isShort = / bytes left$/.test(cause.message)
  const subject = inStat === undefined ? what : 'a Stat'
  const problem =
    field === undefined || !isShort
      ? `can’t be read: ${cause.message.replace(/^at byte \d+: /, '')}`
      : `is truncated before ${inStat ?? field.replaceAll(/\b\d+\b/g, 'N')}`
  const rule = inStat !== undefined ? 'WIRE-51' : (ofRecords.find(([is]) => is.test(what))?.[1] ?? 'WIRE-50')
  const place = inStat === undefined ? `${op} ${masked(field ?? 'record')}` : `stat ${inStat}`
  return { rule, code: `${isShort ? 'truncated' : 'unreadable'} ${place}`, cause: `${subject} ${problem}` }
}

const ofRecords = [
  [/handshake/, 'WIRE-20'],
  [/header/, 'WIRE-30'],
  [/notification/, 'WIRE-35'],
  [/multi/, 'WIRE-61'],
] as const

const ofHandshake: ReadonlyMap<string, string> = new Map([
  ['protocolVersion', 'SESSION-18'],
  ['readOnly', 'SESSION-18'],
  ['timeOut', 'SESSION-20'],
  ['passwd', 'SESSION-14'],
])

/** The Stat fields that a general rule defines. Any other field is blamed on the request's own rule. */
export const ofStat: ReadonlyMap<string, string> = new Map([
  ['czxid', 'TREE-20'],
  ['ctime', 'TREE-20'],
  ['pzxid', 'TREE-20'],
  ['dataLength', 'TREE-20'],
  ['numChildren', 'TREE-20'],
  ['cversion', 'TREE-22'],
  ['ephemeralOwner', 'TREE-23'],
])

const isNumbered = (path: string): boolean => /\d{10}$/.test(path)

/** Describes a wrong field, without its value if that is a number or a name of the case. */
function phrase(subject: string, field: string, found: string, due: string): string {
  if (found === nothing) return `${subject} has no ${field}`
  if (due === nothing) return `${subject} has an unexpected ${field}`
  const [is, instead] = [found, due].map((value) => (plain.test(value) ? value : 'a value'))
  return is === instead
    ? `${subject} has a wrong ${field}`
    : `${subject} has ${field} ${is} instead of ${instead}`
}

const kindOf = (value: string): string => (value === nothing ? 'none' : plain.test(value) ? value : 'value')

const plain = /^(null|true|false|""|\[\])$/
