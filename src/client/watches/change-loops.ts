/** The client's loops: over the events of watched znodes, over the newest values of one, and over the client's states. */
import { EventType } from '../../../spec/vocabulary/index.js'
import { checkOptions, waitOptions } from '../check-options.js'
import type { Call, ClientState, WatchEvent, Znode } from '../client-types.js'
import { EventLoop, type WatchOptions } from './event-loop.js'
import { Latest } from './latest.js'
import type { LoopHost, Reader } from './loop-host.js'
import { onAbort } from '../or-aborted.js'
import { absolute } from '../requests-of-api.js'
import { orNull, resultOf } from '../result-of.js'
import { type Shared, stateOf } from '../shared-session.js'
import { childrenSource, dataSource, ValueLoop } from './value-loop.js'
import { Waits } from '../waits.js'
import type { Heard, WatchedPaths } from './watched-paths.js'

export class ChangeLoops implements LoopHost {
  readonly waits: Waits

  /** @param chroot the znode below which all paths are */
  constructor(
    private readonly shared: Shared,
    readonly chroot: string,
    readonly reader: Reader,
  ) {
    this.waits = new Waits(shared.holding)
  }

  /** The state now, then each newer one. */
  async *states(call: Call): AsyncGenerator<ClientState, void> {
    checkOptions('states', undefined, call, waitOptions)
    const { signal } = call
    const latest = new Latest()
    this.shared.states.add(latest)
    try {
      for (
        let last: ClientState | undefined;
        last !== 'closed';
        await this.shared.holding(latest.next(signal))
      ) {
        latest.seen()
        const state = stateOf(this.shared)
        if (state === last) continue
        last = state
        yield last
        if (last === 'closed') return
      }
    } finally {
      this.shared.states.delete(latest)
    }
  }

  /** Every change of a znode, or of all below it too. */
  events(path: string, options: WatchOptions): AsyncGenerator<WatchEvent, void> {
    return new EventLoop(this, path, options)
  }

  /** A znode's data now, and the newest after each change. */
  data(path: string, call: Call): AsyncGenerator<Znode | null, void> {
    return new ValueLoop(this, path, call, dataSource)
  }

  /** The names of its children. */
  children(path: string, call: Call): AsyncGenerator<readonly string[] | null, void> {
    return new ValueLoop(this, path, call, childrenSource)
  }

  /** LOCK-25: watches an ephemeral znode until its session ends. No loop does that, since loops keep the process alive. */
  onDeleted(path: string, action: () => void): () => void {
    const { connection, watched, ending } = this.shared
    const request = { op: 'exists', path: absolute(path, this.chroot, 'watch'), watch: false } as const
    let isWatching = true
    const stop = (): void => {
      isWatching = false
      stopListening()
      watched.remove(request.path, heard)
    }
    const deleted = (): void => {
      if (!isWatching) return
      stop()
      action()
    }
    const look = async (): Promise<void> => {
      const found = await orNull(resultOf(connection, { operation: 'watch', path, request }))
      // Another session may have created a znode with the same name since.
      if (found === null || ('stat' in found && found.stat.ephemeralOwner !== connection.session.id))
        deleted()
    }
    const heard = (event: Heard): void => {
      if (event === null) look().catch(() => {})
      else if (event.type === EventType.NodeDeleted) deleted()
    }
    const stopListening = onAbort(ending.signal, stop)
    // Without the right to read, or after the client is closed, the lease alone ends what the client holds.
    Promise.all([watched.add(request.path, 'persistent', heard), look()]).catch(() => {})
    return stop
  }

  get watched(): WatchedPaths {
    return this.shared.watched
  }

  get isClosed(): boolean {
    return this.shared.connection.isClosed
  }
}
