/** Builds the script lines that set, restore and remove watches in the pairwise tests of `program.ts`. */
import type { WatchKind } from './dimensions.js'

interface WatchRequests {
  readonly paths: readonly string[]
  readonly set: (path: string) => string
  /** Its list in `setWatches2`, and its type in `removeWatches`. */
  readonly list: string
  readonly type: string
}

const recursive = {
  set: (path: string) => `addWatch ${path} mode=persistentRecursive`,
  list: 'recursive',
  type: 'persistentRecursive',
}

const both = ['/p/x', '/p']

const byKind: Readonly<Record<WatchKind, WatchRequests>> = {
  data: { paths: both, set: (path) => `exists ${path} watch`, list: 'data', type: 'data' },
  child: { paths: both, set: (path) => `getChildren ${path} watch`, list: 'child', type: 'children' },
  persistent: { paths: both, set: (path) => `addWatch ${path}`, list: 'persistent', type: 'persistent' },
  recursive: { ...recursive, paths: ['/p/x'] },
  'recursive above': { ...recursive, paths: ['/p'] },
}

/** @param more further paths for the first kind */
export const setWatches = (kinds: readonly WatchKind[], more: readonly string[]): readonly string[] =>
  kinds.flatMap((kind, at) => [...byKind[kind].paths, ...(at === 0 ? more : [])].map(byKind[kind].set))

export const removeWatch = (kind: WatchKind): string =>
  `removeWatches ${byKind[kind].paths[0]!} type=${byKind[kind].type}`

/**
 * One request for all watches, as after a reconnection.
 * @param missing the paths that the client believes not to exist
 */
export function restoreWatches(
  kinds: readonly WatchKind[],
  more: readonly string[],
  missing: readonly string[],
): string {
  const lists = new Map<string, string[]>()
  for (const [at, kind] of kinds.entries())
    for (const path of [...byKind[kind].paths, ...(at === 0 ? more : [])]) {
      const list = kind === 'data' && missing.includes(path) ? 'exist' : byKind[kind].list
      lists.set(list, [...(lists.get(list) ?? []), path])
    }
  const op = lists.has('persistent') || lists.has('recursive') ? 'setWatches2' : 'setWatches'
  return [op, ...[...lists].map(([list, paths]) => `${list}=${paths.join(',')}`)].join(' ')
}
