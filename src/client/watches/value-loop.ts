/** CLIENT-42, VALUE-11 to VALUE-13: reads a znode after each change and each reconnection, and yields what is new. */
import type { Stat } from '../../../spec/vocabulary/index.js'
import { callOptions } from '../check-options.js'
import type { Call, Znode } from '../client-types.js'
import type { Children, LoopHost, Reader } from './loop-host.js'
import { orNull } from '../result-of.js'
import type { Waiting } from './turns.js'
import { WatchLoop } from './watch-loop.js'

/** What a loop reads of a znode, and shows. */
export interface Source<Value, Shown> {
  read(reader: Reader, path: string, call: Call): Promise<Value>
  /** The zxid of the last change. */
  changedAt(stat: Stat): bigint
  shown(value: Value): Shown
}

export const dataSource: Source<Znode, Znode> = {
  read: (reader, path, call) => reader.getData(path, call),
  changedAt: ({ mzxid }) => mzxid,
  shown: (znode) => znode,
}

export const childrenSource: Source<Children, readonly string[]> = {
  read: (reader, path, call) => reader.getChildren(path, call),
  changedAt: ({ pzxid }) => pzxid,
  shown: ({ children }) => children,
}

export class ValueLoop<Value extends { readonly stat: Stat }, Shown>
  extends WatchLoop<Shown | null>
  implements Waiting
{
  private hasChanged = false
  /** The zxids of the newest value's creation and last change, in one number; null if there was no znode. */
  private newest: bigint | null | undefined = undefined

  constructor(
    client: LoopHost,
    path: string,
    call: Call,
    private readonly source: Source<Value, Shown>,
  ) {
    super(client, path, call)
  }

  heard(): void {
    this.hasChanged = true
    if (this.stage === 'waiting' && this.canContinue()) this.takeTurn()
  }

  begin(): boolean {
    if (this.stage !== 'queued') return false
    void this.read()
    return true
  }

  protected resume(): void {
    if (this.stage === 'new') {
      if (this.canBegin(callOptions)) this.takeTurn()
    } else if (!this.hasChanged) this.wait('waiting')
    else if (this.canContinue()) this.takeTurn()
  }

  private takeTurn(): void {
    this.wake()
    if (this.client.watched.turns.take(this)) void this.read()
    else this.wait('queued')
  }

  private async read(): Promise<void> {
    this.wake()
    try {
      if (this.newest === undefined) await this.watch('persistent')
      else await Promise.resolve() // Changes that arrive together are one.
      this.hasChanged = false
      const value = await orNull(this.source.read(this.client.reader, this.path, this.options))
      const newest = value === null ? null : (value.stat.czxid << 64n) | this.source.changedAt(value.stat)
      this.stage = 'suspended'
      // VALUE-12
      if (newest === this.newest) return this.resume()
      this.newest = newest
      this.answer({ value: value === null ? null : this.source.shown(value), done: false })
    } catch (error) {
      this.fail(error)
    } finally {
      this.client.watched.turns.pass()
    }
  }
}
