/**
 * SERVICE-30: finds reads whose replies always miss the last zxid by the same amount. The oracle orders requests by their zxids, so that
 * mistake would fail cases at random. It is reported once, and the cases' clients subtract the offset.
 */
import { ErrorCode, type Reply, type Request } from '../../../../spec/vocabulary/index.js'
import type { Client } from '../../../client/recording-client.js'
import { formatHex } from '../../../core/tree/zxid.js'
import { askWithin } from '../ask-within.js'
import type { Result } from '../result.js'
import { creation } from '../suite-root.js'
import { connect, disconnect } from '../suite-sessions.js'
import { failedProbe } from './failed-probe.js'
import type { Address, ZxidOffset } from './target.js'

/** A read between two writes. */
interface Sample extends ZxidOffset {
  readonly transcript: readonly string[]
}

/** Other writes spoil a sample, and an offset needs two. */
const maxSamples = 5
/** A greater difference is no miscount, and the cases report it in every run. */
const maxOffset = 1000n

/** Only an offset that all servers have counts. The cases report any other wrong zxid. */
export async function detectZxidOffsets(
  addresses: readonly Address[],
  root: string,
  reads: readonly Request[],
  replyTimeout: number,
): Promise<readonly Sample[]> {
  let common: readonly Sample[] | undefined
  for (const [at, address] of addresses.entries()) {
    const client = await connect(address, undefined, replyTimeout)
    const own = await new Sampler(client, `${root}/zxid-${at}`, replyTimeout)
      .measureAll(reads)
      .finally(() => disconnect(client))
    common = (common ?? own).filter((each) => own.some((other) => isSame(each, other)))
    if (common.length === 0) break
  }
  return common ?? []
}

export function reportOffsets(samples: readonly Sample[]): Result {
  const { offset, transcript } = samples[0]!
  const ops = [...new Set(samples.map(({ op }) => op))].join(', ')
  const cause = `reads carry ${offset > 0n ? 'the zxid of a later write' : 'the zxid of an earlier write'}`
  const found = {
    why: `the replies to ${ops} have a zxid that is off by ${offset}; other cases and their transcripts subtract that`,
    allowed: ['the zxid of the last write'],
    line: undefined,
  }
  // Waivers of earlier releases name what the cases saw.
  const symptom =
    offset > 0n
      ? { rule: 'SERVICE-20', code: 'zxid-reused write' }
      : { rule: 'SERVICE-24', code: 'stale-read' }
  const deviation = {
    ...found,
    rule: 'SERVICE-30',
    code: `zxid-offset ${offset}`,
    cause,
    isDetail: true,
    symptoms: [{ ...found, ...symptom }],
  }
  return failedProbe('a read has the zxid of the last write', 'zxid-offsets', deviation, transcript)
}

const isSame = (one: ZxidOffset, other: ZxidOffset): boolean =>
  one.op === other.op && one.isError === other.isError && one.offset === other.offset

class Sampler {
  private writes = 0
  private lastWrite = 0n

  constructor(
    private readonly client: Client,
    private readonly prefix: string,
    private readonly replyTimeout: number,
  ) {}

  async measureAll(reads: readonly Request[]): Promise<readonly Sample[]> {
    const { result } = await this.ask({ op: 'exists', path: await this.write(), watch: false })
    // The writes may be the ones with wrong zxids.
    if (result?.op !== 'exists' || result.stat.czxid !== this.lastWrite) return []
    const samples: (Sample | undefined)[] = []
    for (const read of reads) {
      const sample = await this.measure(read)
      samples.push(sample)
      if (sample !== undefined && 'path' in read)
        samples.push(await this.measure({ ...read, path: this.prefix }))
    }
    return samples.filter((each) => each !== undefined)
  }

  private async measure(read: Request): Promise<Sample | undefined> {
    let first: bigint | undefined
    for (let left = maxSamples; left > 0; left--) {
      const before = this.lastWrite
      const { zxid, err } = await this.ask(read)
      await this.write()
      if (this.lastWrite !== before + 1n) continue
      const offset = zxid - before
      if (offset === 0n || offset > maxOffset || -offset > maxOffset || offset !== (first ?? offset))
        return undefined
      if (first !== undefined) {
        const exchanges = [
          ['create /x', before],
          ['path' in read ? `${read.op} /` : read.op, zxid],
          ['create /y', this.lastWrite],
        ] as const
        const transcript = exchanges.flatMap(([line, own]) => [
          `> a: ${line}`,
          `< a: reply with zxid ${formatHex(own)}`,
        ])
        return { op: read.op, isError: err !== ErrorCode.Ok, offset, transcript }
      }
      first = offset
    }
    return undefined
  }

  private async write(): Promise<string> {
    const path = `${this.prefix}-${++this.writes}`
    this.lastWrite = (await this.ask(creation(path))).zxid
    return path
  }

  private ask(request: Request): Promise<Reply> {
    return askWithin(this.client, request, this.replyTimeout)
  }
}
