/** A sliding window of the simulation's committed writes and their znode changes, from which `client-watches.ts` predicts notifications. */
import { EventType, type WatcherEvent, type Zxid } from '../../../../spec/vocabulary/index.js'
import { parentOf } from '../../../../spec/tree/paths.js'
import type { Change } from '../../../../spec/tree/tree-types.js'

interface Commit {
  readonly zxid: Zxid
  readonly changes: readonly Change[]
  /** SERVICE-45: the end of a session deletes its znodes in any order. */
  readonly endsSession: boolean
}

/** The number of commits kept. No connected client lags further. */
const kept = 5000

export class Commits {
  private list: Commit[] = []
  /** The number of the first in the list. */
  private first = 0

  /** @param events the events of a client that watches the whole tree */
  add(zxid: Zxid, events: readonly WatcherEvent[], endsSession = false): void {
    this.list.push({ zxid, changes: events.flatMap(changesOf), endsSession })
    if (this.list.length < 2 * kept) return
    this.list = this.list.slice(kept)
    this.first += kept
  }

  at(number: number): Commit | undefined {
    return this.list[number - this.first]
  }

  /** The number of the first commit after a zxid. */
  after(zxid: Zxid): number {
    let at = this.list.length
    while (at > 0 && this.list[at - 1]!.zxid > zxid) at--
    return this.first + at
  }
}

/** A recursive watch fires for the znode itself, and not for its parent's children, which changed too. */
function changesOf({ type, path }: WatcherEvent): readonly Change[] {
  if (type === EventType.NodeDataChanged) return [{ type: 'dataChanged', path }]
  return [
    { type: type === EventType.NodeCreated ? 'created' : 'deleted', path },
    { type: 'childrenChanged', path: parentOf(path)! },
  ]
}
