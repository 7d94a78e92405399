/** Frames by hand, as the conformance suite writes them, to a server of this machine. */
import { exchange, type ReceivedFrames } from '../../src/conform/io/exchange.js'

export {
  ask,
  buffer,
  frame,
  headerOf,
  hello,
  int,
  long,
  no,
  ping,
} from '../../src/conform/suite/bytes/by-hand.js'

/** The received frames, and whether the server closed the connection. Returns after `wanted` frames or at the end. */
export async function talk(
  port: number,
  bytes: readonly Buffer[],
  wanted: number,
): Promise<Pick<ReceivedFrames, 'frames' | 'closed'>> {
  const { frames, closed } = await exchange({ port }, bytes, wanted)
  return { frames, closed }
}
