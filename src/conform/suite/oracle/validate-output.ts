/** Diagnoses a missing or unexpected reply or notification for `output-comparison.ts`: chooses the violated rule and the failure's message. */
import type { ServiceOutput } from '../../../../spec/service/service-events.js'
import { type ExpectedOutput, explainUnwatched } from '../../../compare/traces/expected-output.js'
import { isSame } from '../../../compare/traces/compare-outputs.js'
import { formatOutput } from '../../../compare/traces/format-event.js'
import type { CaseClient } from '../case-client.js'
import { DeviationError } from './deviation.js'
import type { ParallelSpec } from './parallel-spec.js'
import { stillOpen } from './still-open.js'
import { withAnyTime } from './unknown-times.js'
import { refineMulti } from './wrong-multi.js'
import { type Listener, missingNotification, unexpectedNotification } from './wrong-notification.js'
import {
  lateNotification,
  type Mistake,
  nameOfOperation,
  overtaking,
  unreadable,
  wrongField,
} from './wrong-output.js'
import type { DifferingField } from '../../../compare/traces/differing-fields.js'
import { isZnodeDetail } from './wrong-details.js'

/**
 * Names the mistake in an `output` that the client `from` has received. `head` is what the spec expects next for it, if anything.
 * @param field the wrong field to name; by default the worst
 */
export function unexpectedOutput(
  spec: ParallelSpec,
  from: CaseClient,
  output: ServiceOutput,
  head: ExpectedOutput | undefined,
  field?: DifferingField,
): DeviationError {
  const { expected } = spec
  const refused = findRefusedSetWatches(spec, from, output, head)
  if (refused !== undefined) return unexpectedOutput(spec, from, output, refused)
  const found = head && expected.mismatch(head, output)
  const due = found?.due.map(withAnyTime) ?? []
  const deviates = (why: string, { rule, code, cause }: Mistake) =>
    new DeviationError(rule, code, why, due, cause)
  if (output.type === 'closed' && from.unreadable !== undefined)
    return deviates(
      from.unreadable.message,
      unreadable(from.unreadable, head && operationOf(from, head.output)),
    )
  const isOther = output.type === 'notification' && !isSameEvent(output, head?.output)
  if (isOther && !expected.isAwaited(output))
    return deviates(
      explainUnwatched(output).why,
      unexpectedNotification(output.notification, listener(spec, from, output.notification.event.path)),
    )
  if (head === undefined || found === undefined)
    return deviates(
      `${from.name} gets an unexpected ${formatOutput(output).replace(/^connection \d+: /, '')}`,
      {
        rule: 'SERVICE-12',
        code: 'output-unexpected',
        cause: unexpectedCauses[output.type],
      },
    )
  if (head.output.type === 'closed')
    return stillOpen(head.rules, `${formatOutput(output)}: the connection has to be closed first`)
  if (head.output.type === 'notification' && (isOther || output.type !== 'notification'))
    return deviates(found.why, missing(spec, from, head))
  if (isOvertaking(output, head.output, expected.awaited(from.id)))
    return deviates(found.why, overtaking(operationOf(from, output)))
  if (isRefusal(output) && head.output.type === 'connected' && !isRefusal(head.output))
    return deviates(found.why, {
      rule: found.rule,
      code: 'handshake-refused',
      cause: 'a valid handshake is refused',
    })
  const op = operationOf(from, head.output)
  // Minor Stat fields ("details") come last: users can waive them, and such a waiver must not hide another wrong field.
  const fields = field
    ? [field]
    : (found.fields ?? []).toSorted((a, b) => Number(isZnodeDetail(a)) - Number(isZnodeDetail(b)))
  const mistake =
    output.type === head.output.type
      ? wrongField(isRefusal(head.output) ? 'refused' : output.type, op, fields, found.rule)
      : {
          rule: found.rule,
          code: `wrong-output ${op} ${output.type} ${head.output.type}`,
          cause: `${nameOf(output, op)} instead of ${nameOf(head.output, op)}`,
        }
  if (output.type !== 'reply' || head.output.type !== 'reply' || (field && field.path !== 'err'))
    return deviates(found.why, mistake)
  const request = from.requests.get(head.output.reply.xid)
  return deviates(found.why, refineMulti(mistake, request, output.reply, head.output.reply))
}

/** SERVICE-43: missed changes are due before the reply to `setWatches`. If that request is refused, its reply is wrong, and no notification is lost. */
function findRefusedSetWatches(
  { expected }: ParallelSpec,
  from: CaseClient,
  output: ServiceOutput,
  head: ExpectedOutput | undefined,
): ExpectedOutput | undefined {
  if (head?.output.type !== 'notification' || !head.rules.includes('SERVICE-43')) return undefined
  const due = expected.awaited(from.id).find((each) => each.type === 'reply')
  if (due === undefined) return undefined
  const isRefused =
    output.type === 'reply'
      ? output.reply.xid === due.reply.xid && output.reply.err !== due.reply.err
      : output.type === 'closed'
  return isRefused ? { ...head, output: due } : undefined
}

const unexpectedCauses: Readonly<Record<ServiceOutput['type'], string>> = {
  closed: 'the server closes a connection without cause',
  connected: 'a handshake is answered twice',
  notification: 'a notification is sent twice',
  reply: 'a reply has no request',
}

/** The reply to a later request. */
const isOvertaking = (
  output: ServiceOutput,
  head: ServiceOutput,
  awaited: readonly ServiceOutput[],
): boolean =>
  output.type === 'reply' &&
  head.type === 'reply' &&
  head.reply.xid !== output.reply.xid &&
  awaited.some((each) => each.type === 'reply' && each.reply.xid === output.reply.xid)

/** An output that has not come although all others have. */
export function missingOutput(spec: ParallelSpec, from: CaseClient): DeviationError | undefined {
  const unsaid = spec.expected.missingBeforeEnd(from.id, `${from.name} does not get all that is due`)
  if (unsaid === undefined) return undefined
  const head = spec.expected.first(from.id)!
  const op = operationOf(from, head.output)
  const { rule, code, cause } =
    head.output.type === 'notification'
      ? missing(spec, from, head)
      : { rule: unsaid.rule, code: `unanswered ${op}`, cause: `${nameOfOperation(op)} is not answered` }
  return new DeviationError(rule, code, unsaid.why, unsaid.due.map(withAnyTime), cause)
}

/**
 * The errors for the next expected output, a notification that has arrived too late. The second is its symptom, by which earlier
 * waivers know it.
 * @param overtaker the output that has come first; undefined for the reply to the suite's own request
 */
export function explainLateness(
  spec: ParallelSpec,
  from: CaseClient,
  overtaker: ServiceOutput | undefined,
): readonly [DeviationError, DeviationError] {
  const { expected } = spec
  const { rule, why, due } = overtaker
    ? expected.mismatch(expected.first(from.id)!, overtaker)
    : expected.missingBeforeEnd(
        from.id,
        `${from.name} gets a notification only after the reply to a later request`,
      )!
  const { code, cause } = lateNotification(rule)
  return [new DeviationError(rule, code, why, due.map(withAnyTime), cause), missingOutput(spec, from)!]
}

function missing(spec: ParallelSpec, from: CaseClient, { output, rules }: ExpectedOutput): Mistake {
  if (output.type !== 'notification') throw new Error(`${output.type} is no notification`)
  const { path } = output.notification.event
  const client = listener(spec, from, path)
  // A pending `setWatches` is blamed only for the notifications that it triggers itself, not for those of another client's write.
  const pending = rules.includes('SERVICE-43') ? client.pending : undefined
  return missingNotification(output.notification, { ...client, pending }, spec.findWatch(output, path))
}

/**
 * The facts about a client that explain a wrong notification: its requests, its oldest unanswered one, and its read permission.
 */
function listener(spec: ParallelSpec, from: CaseClient, path: string): Listener {
  const pending = spec.expected
    .awaited(from.id)
    .flatMap((output) => (output.type === 'reply' ? [from.requests.get(output.reply.xid)] : []))
  return { requests: [...from.requests.values()], pending: pending[0], mayRead: spec.mayRead(from.id, path) }
}

const isRefusal = (output: ServiceOutput): boolean =>
  output.type === 'connected' && output.response.timeOut <= 0

function operationOf(from: CaseClient, output: ServiceOutput): string {
  return output.type === 'reply' ? (from.requests.get(output.reply.xid)?.op ?? 'request') : 'connect'
}

function nameOf({ type }: ServiceOutput, op: string): string {
  switch (type) {
    case 'closed':
      return 'the connection is closed'
    case 'reply':
      return `a reply to ${nameOfOperation(op)}`
    case 'connected':
      return 'a handshake response'
    case 'notification':
      return 'a notification'
  }
}

/** The same change; other fields may differ. */
export const isSameEvent = (one: ServiceOutput, other: ServiceOutput | undefined): boolean =>
  one.type === 'notification' &&
  other?.type === 'notification' &&
  isSame({ ...one.notification.event, state: 0 }, { ...other.notification.event, state: 0 })
