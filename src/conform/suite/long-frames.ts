/** WIRE-16: tests whether a target accepts longer frames than the default (`jute.maxbuffer`). */
import { exchange } from '../io/exchange.js'
import { defaultMaxBuffer } from '../../core/wire/index.js'
import { hello, int } from './bytes/by-hand.js'
import type { Address } from './target/target.js'

/** A valid `ping` that is one byte longer than the default limit. */
export async function acceptsLongFrames(address: Address, patience: number): Promise<boolean> {
  const length = defaultMaxBuffer + 1
  const then = [int(length), int(-2), int(11), Buffer.alloc(length - 8)]
  const { frames } = await exchange(address, [hello()], 2, { then, patience })
  return frames.length === 2
}
