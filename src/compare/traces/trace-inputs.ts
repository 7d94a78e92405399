/** The schemas of a server trace's `service` events, such as handshakes and commits, for trace validation. */
import { type Bytes, ErrorCode } from '../../../spec/vocabulary/index.js'
import type { Commit, ServiceInput } from '../../server/trace/client-input.js'
import type { TraceLine } from '../../server/trace/trace-event.js'

/** The required fields of each input, with their types. */
const fields: Readonly<Record<ServiceInput['type'], Readonly<Record<string, string>>>> = {
  start: { settings: 'object', zxid: 'bigint', sessions: 'object' },
  connect: { connection: 'number', address: 'string', request: 'object' },
  connected: { connection: 'number', response: 'object' },
  request: { connection: 'number', xid: 'number', opcode: 'number' },
  commit: { zxid: 'bigint', time: 'number', session: 'bigint', cause: 'string' },
  giveUp: { session: 'bigint' },
  revalidated: { connection: 'number', isAlive: 'boolean' },
  renewed: { session: 'bigint', timeOut: 'number', isAlive: 'boolean' },
  heard: { sessions: 'object' },
  notification: { connection: 'number', notification: 'object' },
  reply: { connection: 'number', reply: 'object' },
  closed: { connection: 'number' },
  disconnect: { connection: 'number' },
  stop: {},
}

/** The additional fields of a commit, by its cause. */
const causes: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  createSession: { connection: 'number' },
  request: { connection: 'number', xid: 'number' },
  expire: {},
  reap: { path: 'string' },
  elsewhere: { txn: 'object' },
}

/** An event with a missing or wrong field. */
export class TraceInputError extends Error {
  override readonly name = 'TraceInputError'
}

/** Throws {@link TraceInputError} if a `service` event lacks a field of its type. */
export function checkServiceInput(input: TraceLine['input']): void {
  const needed = fields[input.type as ServiceInput['type']]
  if (needed === undefined) {
    throw new TraceInputError(
      `unknown service event ${input.type}; expected one of ${Object.keys(fields).join(', ')}`,
    )
  }
  checkFields(input, input.type, needed)
  if (input.type === 'commit') {
    const more = causes[String(input.cause)]
    if (more === undefined)
      throw new TraceInputError(
        `unknown cause ${String(input.cause)} of a commit; expected one of ${Object.keys(causes).join(', ')}`,
      )
    checkFields(input, `commit (${String(input.cause)})`, more)
  }
}

/** Throws {@link TraceInputError} if a field is missing or has the wrong type. */
export function checkFields(
  input: Readonly<Record<string, unknown>>,
  name: string,
  needed: Readonly<Record<string, string>>,
): void {
  for (const [field, type] of Object.entries(needed)) {
    if (typeof input[field] !== type || input[field] === null) {
      throw new TraceInputError(`${name} needs ${field} (${type}), found ${typeof input[field]}`)
    }
  }
}

/** RECONFIGURATION-11: a `reconfig`'s new configuration or error. NoAuth isn't passed on: the spec checks that itself, last. */
export function decided({ err = 0, configuration = new Uint8Array() }: Commit): Bytes | number {
  return err === ErrorCode.Ok || err === ErrorCode.NoAuth ? configuration : err
}
