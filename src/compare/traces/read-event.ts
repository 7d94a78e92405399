/** Turns a line of a trace into a typed event. Validators rely on the types, and check no fields themselves. */
import type { ProxiedMessage } from '../../server/trace/client-input.js'
import type { TraceEvent, TraceLine } from '../../server/trace/trace-event.js'
import { checkMemberEvent } from './member-inputs.js'
import { checkServiceInput, TraceInputError } from './trace-inputs.js'

/** Throws {@link TraceInputError} if the input has an unknown type, or lacks a field of its type. */
export function readEvent(line: TraceLine): TraceEvent {
  if (line.subsystem === 'service') checkServiceInput(line.input)
  else if (line.subsystem === 'wire') checkWireInput(line.input)
  else checkMemberEvent(line)
  return line as TraceEvent
}

/** The required fields of each message type. */
const wireFields: Readonly<Record<ProxiedMessage['type'], readonly string[]>> = {
  connect: ['request'],
  connected: ['response'],
  request: ['xid', 'opcode'],
  reply: ['reply'],
  notification: ['notification'],
  word: ['word'],
  unreadable: ['from', 'why'],
  closed: [],
}

function checkWireInput(input: TraceLine['input']): void {
  const { type } = input
  const missing = (wireFields[type as ProxiedMessage['type']] ?? []).find((name) => input[name] === undefined)
  if (!Object.hasOwn(wireFields, type))
    throw new TraceInputError(
      `unknown wire event "${type}"; expected one of ${Object.keys(wireFields).join(', ')}`,
    )
  if (missing !== undefined) throw new TraceInputError(`the wire event ${type} needs ${missing}`)
}
