/** Runs `TrafficChecker` offline, on the `wire` events of a trace that `zoospec proxy` has recorded. */
import type { TraceEvent } from '../../server/trace/trace-event.js'
import type { Rejection } from '../traces/rejection.js'
import { TraceInputError } from '../traces/trace-inputs.js'
import { TrafficChecker } from './traffic-checker.js'
import type { ProxiedMessage } from './proxied-message.js'

/** The required fields of each message type. */
const fields: Readonly<Record<ProxiedMessage['type'], readonly string[]>> = {
  connect: ['request'],
  connected: ['response'],
  request: ['xid', 'opcode'],
  reply: ['reply'],
  notification: ['notification'],
  word: ['word'],
  unreadable: ['from', 'why'],
  closed: [],
}

export class TrafficValidator {
  private readonly oracle = new TrafficChecker()

  /** Throws {@link TraceInputError} for other events. */
  read(event: TraceEvent): Rejection | undefined {
    const { type } = event.input
    const missing = (fields[type as ProxiedMessage['type']] ?? []).find(
      (name) => event.input[name] === undefined,
    )
    if (!Object.hasOwn(fields, type))
      throw new TraceInputError(
        `unknown wire event "${type}"; expected one of ${Object.keys(fields).join(', ')}`,
      )
    if (missing !== undefined) throw new TraceInputError(`the wire event ${type} needs ${missing}`)
    const [finding] = this.oracle.take(Number(event.instance), event.input as unknown as ProxiedMessage)
    return finding === undefined ? undefined : { event, ...finding, allowed: [] }
  }
}
