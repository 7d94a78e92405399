/** The watches that the shell sets again after a reconnection. */
import {
  AddWatchMode,
  ErrorCode,
  EventType,
  type Reply,
  type Request,
  type WatcherEvent,
  WatcherType,
} from '../../../spec/vocabulary/index.js'

/** For each kind of watch, its type in `removeWatches`, and the event with which `zkCli.sh` reports its removal. */
const kinds = {
  child: [WatcherType.children, 'ChildWatchRemoved'],
  data: [WatcherType.data, 'DataWatchRemoved'],
  exist: [WatcherType.data, 'DataWatchRemoved'],
  persistent: [WatcherType.persistent, 'PersistentWatchRemoved'],
  recursive: [WatcherType.persistentRecursive, 'PersistentWatchRemoved'],
} as const

type Kind = keyof typeof kinds
const kindNames = Object.keys(kinds) as Kind[]

const byKind = <Value>(make: (kind: Kind) => Value) =>
  Object.fromEntries(kindNames.map((kind) => [kind, make(kind)])) as Record<Kind, Value>

export class ShellWatches {
  private paths = byKind(() => new Set<string>())

  /** @param report receives each event's type and path */
  constructor(private readonly report: (type: string, path: string) => void) {}

  list(): Record<Kind, string[]> {
    return byKind((kind) => [...this.paths[kind]])
  }

  clear(): void {
    this.paths = byKind(() => new Set())
  }

  answered(request: Request, { err }: Reply): void {
    const { paths } = this
    if (request.op === 'addWatch' && err === ErrorCode.Ok)
      paths[request.mode === AddWatchMode.persistent ? 'persistent' : 'recursive'].add(request.path)
    if (!('watch' in request) || !request.watch) return
    if (err === ErrorCode.Ok) paths[request.op.startsWith('getChildren') ? 'child' : 'data'].add(request.path)
    else if (err === ErrorCode.NoNode && request.op === 'exists') paths.exist.add(request.path)
  }

  notified({ type, path }: WatcherEvent): void {
    const { data, exist, child } = this.paths
    if (type !== EventType.NodeChildrenChanged) for (const paths of [data, exist]) paths.delete(path)
    if (type === EventType.NodeChildrenChanged || type === EventType.NodeDeleted) child.delete(path)
    this.report(Object.entries(EventType).find(([, code]) => code === type)?.[0] ?? String(type), path)
  }

  remove(path: string, type: number): void {
    const removed = kindNames.filter(
      (kind) => (type === WatcherType.any || type === kinds[kind][0]) && this.paths[kind].delete(path),
    )
    for (const event of new Set(removed.map((kind) => kinds[kind][1]))) this.report(event, path)
  }
}
