/** Pads a request's data until its frame has a given length. `send-requests.ts` uses it for boundary tests of `jute.maxbuffer`. */
import type { Asked } from '../../../spec/service/service-events.js'
import { JuteWriter, writeRequest } from '../../core/wire/index.js'

/** Its period is a prime, so that swapped or repeated blocks show. */
const padding = 'abcdefghijklmnopqrstuvw'

/** In a multi, the first part gets the data. @param length without the four bytes that state it */
export function fillFrame(request: Asked, length: number): Asked {
  if (request.op === 'malformed') return request
  const writer = new JuteWriter()
  writeRequest(writer, 0, request)
  const more = Buffer.alloc(Math.max(0, length + 4 - writer.take().length), padding)
  const pad = <T extends Asked>(part: T): T =>
    'data' in part ? { ...part, data: Buffer.concat([part.data ?? new Uint8Array(), more]) } : part
  return request.op === 'multi'
    ? { ...request, ops: request.ops.with(0, pad(request.ops[0]!)) }
    : pad(request)
}
