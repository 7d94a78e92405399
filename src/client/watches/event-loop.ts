/** Yields every change of a znode, or of all below it too. */
import { EventType, type EventTypeName } from '../../../spec/vocabulary/index.js'
import { watchOptions } from '../check-options.js'
import type { Call, WatchEvent } from '../client-types.js'
import { relative } from '../requests-of-api.js'
import { WatchLoop } from './watch-loop.js'
import type { Heard } from './watched-paths.js'

export type WatchOptions = Call & { readonly recursive?: boolean }

/** The newest events that a slow loop is given; of more it is told that it has missed some. */
const mostEvents = 1000

const eventNames: ReadonlyMap<number, EventTypeName> = new Map(
  Object.entries(EventType).map(([name, type]) => [type, name as EventTypeName]),
)

export class EventLoop extends WatchLoop<WatchEvent> {
  /** Those that the application has yet to see; undefined for none. */
  private events: WatchEvent[] | undefined = undefined

  heard(event: Heard): void {
    if (event !== null || !this.client.isClosed) this.add(event)
    if (this.stage !== 'waiting') return
    this.wake()
    // What arrives together is counted together.
    void Promise.resolve().then(() => {
      if (this.canContinue()) this.resume()
    })
  }

  protected resume(): void {
    if (this.stage === 'new') {
      if (this.canBegin(watchOptions)) void this.begin()
      return
    }
    const event = this.events?.shift()
    if (this.events?.length === 0) this.events = undefined
    if (event !== undefined) {
      this.stage = 'suspended'
      this.answer({ value: event, done: false })
    } else if (this.canContinue()) this.wait('waiting')
  }

  private async begin(): Promise<void> {
    try {
      const { recursive = false } = this.options as WatchOptions
      await this.watch(recursive ? 'recursive' : 'persistent')
    } catch (error) {
      return this.fail(error)
    }
    if (this.canContinue()) this.resume()
  }

  private add(event: Heard): void {
    const type = event === null ? undefined : eventNames.get(event.type)
    if (type === undefined || this.events?.length === mostEvents) this.events = [{ type: 'missed' }]
    else (this.events ??= []).push({ type, path: relative(event!.path, this.client.chroot) })
  }
}
