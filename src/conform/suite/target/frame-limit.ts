/** WIRE-16: finds the longest frame that a target accepts, by requests that no server logs or forwards to another one. */
import { equalBytes } from '../../../base/collections/copy-bytes.js'
import type { Client } from '../../../client/recording-client.js'
import { exchange } from '../../io/exchange.js'
import { askWithin, noAnswerOf } from '../ask-within.js'
import { hello, int } from '../bytes/by-hand.js'
import { measureFrame } from '../fill-frame.js'
import { connect, disconnect } from '../suite-sessions.js'
import type { Address, Target } from './target.js'

/** Every server is expected to accept this length, so most cases need no probe. */
const minLimit = 1024

const reads = ['exists', 'getData', 'getChildren'] as const

export class FrameLimit {
  private accepted = minLimit
  private isFound = false
  /** Probes run one after the other, since each can use what the earlier ones have found. */
  private queue: Promise<unknown> = Promise.resolve()

  constructor(
    private readonly target: Target,
    private readonly root: string,
    private readonly replyTimeout: number,
  ) {}

  get canRead(): boolean {
    return this.read !== undefined
  }

  private get read(): (typeof reads)[number] | undefined {
    return reads.find((each) => !this.target.missing.has(each) && !this.target.faulty.has(each))
  }

  /** The lowest limit of the target's servers, or `wanted` if that is lower. It sends no longer frame. */
  findUpTo(wanted: number): Promise<number> {
    if (wanted <= this.accepted) return Promise.resolve(wanted)
    const found = this.queue.then(async () => {
      if (wanted <= this.accepted || this.isFound) return Math.min(wanted, this.accepted)
      let limit = wanted
      for (const address of this.target.addresses) limit = await this.probe(address, limit)
      this.isFound = limit < wanted
      return (this.accepted = limit)
    })
    this.queue = found.catch(() => {})
    return found
  }

  private async probe(address: Address, wanted: number): Promise<number> {
    const { read: op, root, replyTimeout } = this
    const byReads = await findLongest(this.accepted, wanted, async (length) => {
      if (op === undefined) return false
      const client = await connect(address, undefined, replyTimeout)
      return acceptsRead(client, { op, path: `${root}/absent` }, length, replyTimeout).finally(() =>
        disconnect(client),
      )
    })
    // A server that refuses only long paths has no lower limit, and its cases must still run.
    const byPing = (length: number) => acceptsPing(address, length, replyTimeout)
    return byReads < wanted && (await byPing(byReads + 1))
      ? findLongest(byReads + 1, wanted, byPing)
      : byReads
  }
}

/** Whether a read of a missing znode gets the same answer if its name fills a frame. Silence is no refusal, but a fault for the cases. */
export async function acceptsRead(
  client: Client,
  read: { readonly op: (typeof reads)[number]; readonly path: string },
  length: number,
  replyTimeout: number,
): Promise<boolean> {
  const short = { ...read, watch: false }
  const long = { ...short, path: read.path + 'x'.repeat(length - measureFrame(short)) }
  const usual = await askWithin(client, short, replyTimeout)
  return askWithin(client, long, replyTimeout).then(
    ({ err }) => err === usual.err,
    (error: unknown) => !noAnswerOf(error).isClosed,
  )
}

/** Whether a `ping` succeeds that is padded to a frame of this length. */
export async function acceptsPing(address: Address, length: number, replyTimeout: number): Promise<boolean> {
  const then = [int(length), int(-2), int(11), Buffer.alloc(length - 8)]
  const { frames } = await exchange(address, [hello()], 2, { then, replyTimeout })
  // The error follows the reply's xid and zxid.
  return frames[1] !== undefined && equalBytes(frames[1].subarray(12, 16), int(0))
}

/** A binary search that tries `max` first, which most servers accept. */
async function findLongest(
  min: number,
  max: number,
  accepts: (length: number) => Promise<boolean>,
): Promise<number> {
  for (let length = max; min < max; length = Math.ceil((min + max) / 2)) {
    if (await accepts(length)) min = length
    else max = length - 1
  }
  return min
}
