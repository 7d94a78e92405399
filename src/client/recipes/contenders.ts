/** Orders the sequential znodes in a lock's folder, which form its wait queue. */
import { kindOf } from './children.js'
import { bySequence } from './sequence.js'

/** `read` and `write`: of a lock that readers share. */
export type ContenderKind = 'lock' | 'latch' | 'read' | 'write'

/** What the names end with before their number, as Curator's do. */
export const nameEnds: Readonly<Record<ContenderKind, string>> = {
  lock: 'lock-',
  latch: 'latch-',
  read: '__READ__',
  write: '__WRIT__',
}

/** The contenders among a folder's children, first the holder. */
export const contendersIn = (children: readonly string[]): readonly string[] =>
  children.filter((name) => ['reader', 'writer'].includes(kindOf(name) ?? '')).sort(bySequence)

/** Whether a contender shares the lock with readers (LOCK-15). */
export const isReader = (name: string): boolean => kindOf(name) === 'reader'

/** LOCK-15: the last contender that the one at a place waits for. Readers don't wait for each other. */
export const lastAhead = (queue: readonly string[], place: number): string | undefined =>
  queue.slice(0, place).findLast((name) => !isReader(queue[place]!) || !isReader(name))

export const childOf = (folder: string, name: string): string => `${folder === '/' ? '' : folder}/${name}`
