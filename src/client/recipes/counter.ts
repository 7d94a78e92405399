/** A number that several clients add to or set (COUNTER-10 to COUNTER-14). Curator's `DistributedAtomicLong` can read and change it, too. */
import type { Call, Operation } from '../client-types.js'
import { callOptions, checkOptions, shown } from '../check-options.js'
import { orNull } from '../result-of.js'
import { ZooKeeperError } from '../zookeeper-error.js'
import { createInFolder, mayExist } from './create-folder.js'
import { type LockedCall, lockedOptions } from './lock.js'
import { type MarkedWrites, numberBytes } from './marked-writes.js'
import type { Marks } from './marks.js'
import type { RecipeClient } from './recipe-client.js'

/** The options of {@link Counter.set}. */
export interface SettingCall extends LockedCall {
  /** The number that the counter must have. */
  readonly expected?: bigint | number | undefined
}

/** Accepts anything, because `set` validates `expected` together with the new value. */
const expected = { text: 'a number', is: () => true }
const settingOptions = { expected, ...lockedOptions }

/** A signed 64-bit number that clients change atomically. {@link Client.counter} returns one, and has an example. */
export class Counter {
  constructor(
    private readonly client: RecipeClient,
    private readonly path: string,
    private readonly marks: Marks,
  ) {}

  /**
   * Reads the number, which is 0 before the first write.
   * @throws BadArguments if the znode's data isn't 8 bytes long
   * @throws NoAuth without `READ` on the znode
   */
  async get(call: Call = {}): Promise<bigint> {
    checkOptions('counter', this.path, call, callOptions)
    return (await this.read(call))?.value ?? 0n
  }

  /**
   * Adds to the number exactly once, and resolves to its new value.
   * @throws BadArguments if `by` is no integer, the sum doesn't fit into 64 bits, or the znode is no counter
   * @throws NoNode if `lock` is lost
   * @throws NoAuth if the client may not read or write the znode, or create children in it
   * @throws ConnectionLoss if both the reply and the session are lost. The addition may have counted
   */
  async add(by: bigint | number = 1n, call: LockedCall = {}): Promise<bigint> {
    checkOptions('counter', this.path, call, lockedOptions)
    const addend = this.whole(by, 'adds')
    return (await this.change((value) => value + addend, call))!
  }

  /**
   * Sets the number. With `expected`, it is a compare-and-set, which resolves to false if the counter has another value.
   * @throws ZooKeeperError as {@link Counter.add} does
   */
  async set(value: bigint | number, call: SettingCall = {}): Promise<boolean> {
    checkOptions('counter', this.path, call, settingOptions)
    const next = this.whole(value, 'is set to')
    const { expected, ...rest } = call
    const before = expected === undefined ? undefined : this.whole(expected, 'expects')
    return (await this.change((now) => (before === undefined || now === before ? next : null), rest)) !== null
  }

  /**
   * A compare-and-set loop. If `next` returns null, nothing is written, and the result is null. A stale read could cause that, so
   * it counts only after a `sync` (`isNewest`). `MarkedWrites` makes each write take effect exactly once.
   */
  private async change(
    next: (value: bigint) => bigint | null,
    { lock, signal }: LockedCall,
  ): Promise<bigint | null> {
    const call = { signal }
    const writes = this.marks.of(this.path)
    return writes.inTurn(
      async (fence) => {
        for (let isNewest = false; ;) {
          const found = await this.read(call)
          const value = next(found?.value ?? 0n)
          if (value === null) {
            if (isNewest) return null
            await this.client.sync(this.path, call) // COUNTER-14
            isNewest = true
          } else if (value !== BigInt.asIntN(64, value))
            throw this.refusal(`${value} doesn't fit into 64 bits`)
          else if (found === null) await this.begin(call)
          else {
            const change = { setData: this.path, data: numberBytes(value), version: found.version }
            if (await this.write(writes, [...fence, change], call)) return value
            isNewest = false
          }
        }
      },
      { lock, signal },
    )
  }

  private whole(number: bigint | number, verb: string): bigint {
    if (typeof number === 'bigint' || Number.isSafeInteger(number)) return BigInt(number)
    throw this.refusal(`it ${verb} whole numbers, not ${shown(number)}`)
  }

  private async read(call: Call): Promise<{ readonly value: bigint; readonly version: number } | null> {
    const znode = await orNull(this.client.getData(this.path, call))
    if (znode === null) return null
    const { data, stat } = znode
    if (data.length !== 8) throw this.refusal(`the znode has ${data.length} bytes, and a counter has 8`)
    return { value: data.readBigInt64BE(), version: stat.version }
  }

  private async begin({ signal }: Call): Promise<void> {
    try {
      await createInFolder(this.client, this.path, numberBytes(0n), { signal })
    } catch (error) {
      if (!mayExist(error)) throw error
    }
  }

  /** @returns whether it took effect; if not, it was lost, or somebody else was faster */
  private async write(writes: MarkedWrites, changes: readonly Operation[], call: Call): Promise<boolean> {
    try {
      return await writes.write(changes, call)
    } catch (error) {
      const isOwn = error instanceof ZooKeeperError && (error.path ?? this.path) === this.path
      if (isOwn && ['BadVersion', 'NoNode'].includes(error.code)) return false
      throw error
    }
  }

  private refusal(hint: string): ZooKeeperError {
    return new ZooKeeperError('BadArguments', 'counter', { path: this.path, hint })
  }
}
