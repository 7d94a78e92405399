/** Derives znode changes from logged transactions, by the table before WATCHER-30. The client suite's oracle checks watch events against them. */
import { parentOf } from '../../../../spec/tree/paths.js'
import type { reaching } from '../../../../spec/watcher/watch-life-machine.js'
import type { Transaction, Txn } from '../../../core/tree/txn.js'

export type ChangeKind = (typeof reaching)['data'][number]

export interface Change {
  readonly kind: ChangeKind
  readonly path: string
  readonly zxid: bigint
  /** Milliseconds since 1970. */
  readonly date: number
}

/** The change that each event reports. */
export const reportedBy: ReadonlyMap<string, ChangeKind> = new Map([
  ['NodeCreated', 'created'],
  ['NodeDeleted', 'deleted'],
  ['NodeDataChanged', 'dataChanged'],
  ['NodeChildrenChanged', 'childrenChanged'],
])

export const eventFor = (kind: ChangeKind): string => [...reportedBy].find(([, each]) => each === kind)![0]

/** @param showZxid gives the zxid that the client sees */
export const changesOf = (
  transactions: readonly Transaction[],
  showZxid: (zxid: bigint) => bigint,
): readonly Change[] =>
  transactions.flatMap(({ header, txn }) =>
    effectsOf(txn).map(([kind, path]) => ({ kind, path, zxid: showZxid(header.zxid), date: header.time })),
  )

type Effect = readonly [ChangeKind, string]

function effectsOf(txn: Txn): readonly Effect[] {
  if (txn.op === 'multi') return txn.txns.some(({ op }) => op === 'error') ? [] : txn.txns.flatMap(effectsOf)
  if (txn.op === 'closeSession') return (txn.paths ?? []).flatMap((path) => withParent('deleted', path))
  if (txn.op === 'setData') return [['dataChanged', txn.path]]
  if ('parentCVersion' in txn) return withParent('created', txn.path)
  return txn.op === 'delete' || txn.op === 'deleteContainer' ? withParent('deleted', txn.path) : []
}

const withParent = (kind: ChangeKind, path: string): readonly Effect[] => [
  [kind, path],
  ['childrenChanged', parentOf(path)!],
]
