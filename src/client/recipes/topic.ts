/** Publish/subscribe for `Client.topic`: each subscriber receives every event published after it has subscribed (TOPIC-10 to TOPIC-24). */
import type { Call, Data, Session } from '../client-types.js'
import { callOptions, checkOptions } from '../check-options.js'
import { onAbort, orAborted } from '../or-aborted.js'
import { hasCode, ZooKeeperError } from '../zookeeper-error.js'
import { filterKind } from './children.js'
import { childOf } from './contenders.js'
import { createFolder } from './create-folder.js'
import { childrenOf, type LockedCall, lockedOptions } from './lock.js'
import type { Marks } from './marks.js'
import type { RecipeClient } from './recipe-client.js'
import { bySequence, isUnordered } from './sequence.js'
import { tryDelete } from './try-delete.js'
import { untilGone } from './until-gone.js'

/** How many events a client publishes in a folder before it looks whether old ones can go. */
const cleanEvery = 100
/** The deletions in one transaction. */
const batchSize = 100
/**
 * A subscriber stores its cursor ("place") in the name of an ephemeral znode, `_c_ID-at-N`, where N is the number of the last
 * event that it has read. A new subscriber has `start` instead, which keeps all events from being deleted.
 */
const start = 'start'

const eventsIn = (children: readonly string[]): readonly string[] =>
  filterKind(children, 'event')
    .filter((name) => !isUnordered(name)) // TOPIC-12
    .sort(bySequence)

/** TOPIC-11: the events up to the place of the slowest reader. */
function seenByAll(children: readonly string[]): readonly string[] {
  const places = filterKind(children, 'place')
  if (places.some((place) => place.endsWith(start))) return []
  const [slowest] = places.sort(bySequence)
  return eventsIn(children).filter((event) => slowest === undefined || bySequence(event, slowest) <= 0)
}

/** A stream of events that every subscriber receives. {@link Client.topic} returns one, and has an example. */
export class Topic {
  constructor(
    private readonly client: RecipeClient,
    private readonly folder: string,
    private readonly newId: () => string,
    private readonly marks: Marks,
  ) {}

  /**
   * Publishes an event exactly once.
   * @throws ZooKeeperError as {@link Queue.put} does
   */
  async publish(data: Data, call: LockedCall = {}): Promise<void> {
    checkOptions('publish', this.folder, call, lockedOptions)
    const writes = this.marks.of(this.folder)
    await writes.add('event', data, call)
    // The event is published, whatever happens here.
    if (writes.added % cleanEvery === 0) await this.clean({ signal: call.signal }).catch(() => {})
  }

  /**
   * Resolves to a loop that yields each event that is published from now on. It yields null when the session has ended, since
   * it may have missed some, and ends with the client.
   * @throws NoAuth if the client may not read the folder, or create znodes there
   */
  async subscribe(call: Call = {}): Promise<AsyncGenerator<Buffer | null, void>> {
    checkOptions('subscribe', this.folder, call, callOptions)
    const { signal } = call
    const reader = new Reader(this.client, this.folder, this.newId)
    await reader.join(call)
    const events = reader.events(call)
    // Begun, so that `return` deletes the reader's place even if no loop ever begins.
    await events.next()
    const end = (): void => void events.return().catch(() => {})
    if (signal?.aborted) end()
    else if (signal !== undefined) reader.stopListening = onAbort(signal, end)
    signal?.throwIfAborted()
    return events
  }

  /**
   * Deletes the events that every subscriber has seen (TOPIC-11). {@link Topic.publish} calls it periodically.
   * @throws NoNode if the topic's folder doesn't exist
   * @throws NoAuth if the client may not read the folder, or delete znodes there
   */
  async clean(call: Call = {}): Promise<void> {
    const { client, folder } = this
    checkOptions('clean', folder, call, callOptions)
    for (;;) {
      const old = seenByAll((await client.getChildren(folder, call)).children)
      if (old.length === 0) return
      const deletions = old.map((event) => ({ delete: childOf(folder, event) }))
      try {
        while (deletions.length > 0) await client.multi(deletions.splice(0, batchSize), call)
      } catch (error) {
        // Another client was faster, or the reply is lost. The next listing shows what is left.
        if (!hasCode(error, 'NoNode') && !hasCode(error, 'ConnectionLoss')) throw error
      }
    }
  }
}

class Reader {
  private session: Session
  /** The name of its znode, without the place. */
  private name = ''
  private place = start
  /** The last event that it has seen. */
  private last: string | undefined
  /** Called when its loop ends. */
  stopListening = (): void => {}

  constructor(
    private readonly client: RecipeClient,
    private readonly folder: string,
    private readonly newId: () => string,
  ) {
    this.session = client.session
  }

  /** TOPIC-20, TOPIC-21: creates the cursor, and skips the existing events. If the session ends, it retries in the next. */
  async join({ signal }: Call): Promise<void> {
    const { client, folder } = this
    for (;;) {
      signal?.throwIfAborted()
      this.session = client.session
      this.name = `_c_${this.newId()}-at-`
      this.place = start
      const either = this.untilEnd(signal)
      try {
        await this.settle(start, undefined, either)
        this.last = eventsIn(await childrenOf(client, folder, { signal: either })).at(-1)
        return
      } catch (error) {
        if (this.isOver(signal)) continue
        void this.leave() // It runs on after the application has given up.
        throw error
      }
    }
  }

  /** The first value only says that the reader has begun. */
  async *events({ signal }: Call): AsyncGenerator<Buffer | null, void> {
    try {
      yield null
      for (;;) {
        try {
          yield* this.follow(this.untilEnd(signal))
        } catch (error) {
          // Somebody has deleted the reader's place, or an event that it has not read.
          if (hasCode(error, 'NoNode')) await orAborted(this.leave(), signal)
          else if (signal?.aborted || !this.session.signal.aborted) throw error
        }
        if (this.client.state === 'closed') return
        await this.join({ signal }) // TOPIC-24
        yield null
      }
    } finally {
      this.stopListening()
      await untilGone(this.leave(), this.session, { signal })
    }
  }

  /** TOPIC-22: yields the unread events in order, after each change of the folder. Ends if the reader's place is gone. */
  private async *follow(signal: AbortSignal): AsyncGenerator<Buffer, void> {
    const { client, folder } = this
    for await (const children of client.watchChildren(folder, { signal })) {
      // TOPIC-24: without the place, events may be gone, or have numbers that began again at 0.
      if (!children?.includes(this.name + this.place)) return
      const unread = eventsIn(children).filter(
        (event) => this.last === undefined || bySequence(this.last, event) < 0,
      )
      for (const event of unread) {
        const { data } = await client.getData(childOf(folder, event), { signal })
        this.last = event
        yield data
      }
      // TOPIC-23
      const newest = unread.at(-1)
      if (newest !== undefined) await this.settle(newest.slice('event-'.length), this.place, signal)
    }
  }

  /** Moves the cursor: atomically creates the znode of the new place, and deletes the former one. */
  private async settle(place: string, former: string | undefined, signal: AbortSignal): Promise<void> {
    const { client } = this
    for (;;) {
      try {
        const acl = await client.aclBelow(this.folder, { signal })
        const create = { create: this.pathAt(place), options: { ephemeral: true, acl } }
        await client.multi(former === undefined ? [create] : [create, { delete: this.pathAt(former) }], {
          signal,
        })
        break
      } catch (error) {
        if (!(error instanceof ZooKeeperError)) throw error
        if (error.code === 'NodeExists') break // A lost answer was to a write that took effect.
        if (error.code === 'NoNode' && former === undefined) await createFolder(client, this.folder, signal)
        else if (error.effect === 'none') throw error
      }
    }
    this.place = place
  }

  /** TOPIC-25: deletes the cursor. It lists the folder after a `sync`, because a move may still be in flight. */
  private async leave(): Promise<void> {
    const { client, folder, name, session } = this
    const { signal } = session
    try {
      await client.sync(folder, { signal })
      const { children } = await client.getChildren(folder, { signal })
      for (const place of children.filter((each) => each.startsWith(name)))
        while (!(await tryDelete(client, childOf(folder, place), session)));
    } catch {
      // The session has ended, and the places with it; or there is no such folder.
    }
  }

  private pathAt(place: string): string {
    return childOf(this.folder, `${this.name}${place}`)
  }

  private untilEnd(signal: AbortSignal | undefined): AbortSignal {
    const { signal: ended } = this.session
    return signal === undefined ? ended : AbortSignal.any([signal, ended])
  }

  /** Whether the session has ended, and the application still wants events. */
  private isOver(signal: AbortSignal | undefined): boolean {
    return this.session.signal.aborted && !signal?.aborted && this.client.state !== 'closed'
  }
}
