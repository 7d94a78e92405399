/** Collects the change history ("story") of given znodes from all transaction logs, for the post-mortem. */
import type { SessionId, Zxid } from '../../spec/vocabulary/index.js'
import type { MultiTxnPart, Transaction, Txn } from '../core/tree/txn.js'
import { segmentsOf, transactionsOf } from './files/read-transactions.js'
import type { Run } from './files/scan-server.js'
import type { ReadOptions } from './files/server-files.js'
import { merged } from './ranges.js'

export interface Change {
  readonly op: 'create' | 'setData' | 'setACL' | 'delete'
  /** The cause of a deletion that no client asked for. */
  readonly by?: 'session closed' | 'session expired' | 'cleanup'
  readonly zxid: Zxid
  readonly time: number
  readonly session: SessionId
  readonly bytes?: number
  readonly isEphemeral?: boolean
}

export interface Story {
  /** Oldest first. */
  readonly changes: Change[]
  /** How many older ones are left out. */
  omitted: number
}

/** Keeps each znode's newest `max` changes, and those with a `wanted` zxid. @param runs the ranges of log files to read */
export function storiesOf(
  paths: Iterable<string>,
  runs: readonly Run[],
  { max, wanted }: { readonly max: number; readonly wanted: ReadonlySet<Zxid> },
  options: ReadOptions,
): ReadonlyMap<string, Story> {
  const stories = new Map([...paths].map((path): [string, Story] => [path, { changes: [], omitted: 0 }]))
  if (stories.size === 0) return stories
  /** Releases before 3.6 don't list the znodes that the end of a session deletes. */
  const owners = new Map<string, SessionId>()
  const note = (path: string, { header }: Transaction, about: Pick<Change, 'op'> & Partial<Change>): void => {
    const story = stories.get(path)
    if (story === undefined) return
    story.changes.push({ ...about, zxid: header.zxid, time: header.time, session: header.clientId })
    if (about.isEphemeral === true) owners.set(path, header.clientId)
    if (about.op === 'delete') owners.delete(path)
    if (story.changes.length > 2 * max) shorten(story, max, wanted)
  }
  for (const segment of merged(runs).flatMap((range) => segmentsOf(range, runs)))
    for (const transaction of transactionsOf(segment, options)) {
      const { header, txn } = transaction
      if (txn.op !== 'closeSession') {
        for (const part of partsOf(txn)) {
          const change = changeOf(part)
          if (change !== undefined && 'path' in part) note(part.path, transaction, change)
        }
        continue
      }
      const owned =
        txn.paths ?? [...owners].flatMap(([path, owner]) => (owner === header.clientId ? [path] : []))
      for (const path of owned)
        note(path, transaction, {
          op: 'delete',
          by: header.cxid === 0 ? 'session expired' : 'session closed',
        })
    }
  for (const story of stories.values()) shorten(story, max, wanted)
  return stories
}

function shorten(story: Story, max: number, wanted: ReadonlySet<Zxid>): void {
  const old = story.changes.splice(0, Math.max(0, story.changes.length - max))
  const kept = old.filter(({ zxid }) => wanted.has(zxid))
  story.changes.unshift(...kept)
  story.omitted += old.length - kept.length
}

/** A multi with a part that failed changes nothing (TREE-81). */
export function partsOf(txn: Txn): readonly (Txn | MultiTxnPart)[] {
  if (txn.op !== 'multi') return [txn]
  return txn.txns.some(({ op }) => op === 'error') ? [] : txn.txns
}

export function changeOf(txn: Txn): (Pick<Change, 'op'> & Partial<Change>) | undefined {
  switch (txn.op) {
    case 'create':
    case 'create2':
      return { op: 'create', bytes: txn.data?.length ?? 0, isEphemeral: txn.ephemeral }
    case 'createContainer':
    case 'createTTL':
      return { op: 'create', bytes: txn.data?.length ?? 0 }
    case 'setData':
      return { op: 'setData', bytes: txn.data?.length ?? 0 }
    case 'setACL':
    case 'delete':
      return { op: txn.op }
    case 'deleteContainer':
      return { op: 'delete', by: 'cleanup' }
    default:
      txn.op satisfies 'multi' | 'check' | 'error' | 'createSession' | 'closeSession'
      return undefined
  }
}
