/** Pads a request's data until its frame has a given length. `send-requests.ts` uses it for boundary tests of `jute.maxbuffer`. */
import type { Asked } from '../../../spec/service/service-events.js'
import type { Request } from '../../../spec/vocabulary/index.js'
import { JuteWriter, writeRequest } from '../../core/wire/index.js'

/** Its period is a prime, so that swapped or repeated blocks show. */
const padding = 'abcdefghijklmnopqrstuvw'

/** The length of a request's frame, without the four bytes that state it. */
export function measureFrame(request: Request): number {
  const writer = new JuteWriter()
  writeRequest(writer, 0, request)
  return writer.take().length - 4
}

/** In a multi, the first part gets the data. @param length without the four bytes that state it */
export function fillFrame(request: Asked, length: number): Asked {
  if (request.op === 'malformed') return request
  const more = Buffer.alloc(Math.max(0, length - measureFrame(request)), padding)
  const pad = <T extends Asked>(part: T): T =>
    'data' in part ? { ...part, data: Buffer.concat([part.data ?? new Uint8Array(), more]) } : part
  return request.op === 'multi'
    ? { ...request, ops: request.ops.with(0, pad(request.ops[0]!)) }
    : pad(request)
}
