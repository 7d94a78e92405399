/** The recovery tests of `zoospec conform`: a server starts on generated snapshots and logs, some fuzzy or damaged. `run-files.ts` runs them. */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import type { Transaction } from '../../../core/tree/txn.js'
import { JuteWriter } from '../../../core/wire/index.js'
import { logHeader, writeRecord } from '../../../server/storage/log/log-format.js'
import { fileName } from '../../../server/storage/names.js'
import type { Case } from '../case.js'
import { headingOf, rulesOf } from '../scripted-cases.js'
import type { DataFile, Files } from './files.js'
import { generateHistory, type History, type HistoryOptions } from './history.js'
import { exactSnapshot, fuzzySnapshot, type Snapshot, snapshotFile } from './snapshots.js'

/** The same files in each run, so that reports can be compared. */
export const usualSeed = 1

const filesByCase: Readonly<Record<string, (seed: number) => Files>> = {
  'FILES-46, FILES-24, FILES-22: the logs correct a snapshot that was written while the tree changed': (
    seed,
  ) => fuzzyFiles({ seed, subtrees: 100, kind: 'mixed' }),

  'FILES-46, FILES-24: a parent that the logs delete and create again gets the children that the snapshot has already':
    (seed) => fuzzyFiles({ seed, subtrees: 60, kind: 'reusedParents' }),

  'FILES-46, TREE-85: the logs correct the parents of ephemerals whose sessions ended during a snapshot': (
    seed,
  ) => fuzzyFiles({ seed, subtrees: 100, kind: 'endingSessions' }),

  'ACL-25, FILES-43: the logs supply the ACLs of new znodes, which a snapshot lacks': (seed) =>
    fuzzyFiles({ seed, subtrees: 20, kind: 'newAcls' }),

  'ACL-25, FILES-43: the logs supply the ACLs that a snapshot lacks, while other ACLs disappear': (seed) =>
    fuzzyFiles({ seed, subtrees: 40, kind: 'changingAcls' }),

  'FILES-44, FILES-32: a server passes over damaged snapshots, and over an incomplete record at the log’s end':
    (seed) => {
      const whole = generateHistory({ seed, subtrees: 12, kind: 'mixed' })
      // The last transaction is torn, so it has no effect.
      const history = {
        ...whole,
        transactions: whole.transactions.slice(0, -1),
        tree: whole.moments.at(-2)!.tree,
      }
      const [snapshot, altered, cut] = spread(history, 3) as [Snapshot, Snapshot, Snapshot]
      const logs = logsOf(whole.transactions, [snapshot.zxid + 1n, cut.zxid + 1n])
      const { name, bytes } = logs.pop()!
      const torn = Buffer.concat([bytes.subarray(0, -20), Buffer.alloc(4096)])
      logs.push({ name, bytes: torn, damage: 'its last record is incomplete' })
      return { history, snapshot, files: [fileOf(snapshot), withWrongSeal(altered), truncated(cut), ...logs] }
    },

  'FILES-12, FILES-46: a purge keeps the logs of the snapshots that it keeps, and counts no damaged snapshot':
    (seed) => {
      const history = generateHistory({ seed, subtrees: 20, kind: 'mixed' })
      const snapshots = spread(history, 8)
      const intact = snapshots.slice(0, 5)
      // Each snapshot is in the middle of a log.
      const starts = snapshots.map(({ zxid }) => zxid + 4n)
      const files = [
        ...intact.map(fileOf),
        ...snapshots.slice(5).map(truncated),
        ...logsOf(history.transactions, starts),
      ]
      return { history, snapshot: intact.at(-1)!, files, retained: intact.slice(-3).map(nameOf) }
    },
}

export function fileCases(seed = usualSeed): readonly Case[] {
  const file = 'src/conform/suite/storage/file-cases.ts'
  return Object.entries(filesByCase).map(([name, files]) => ({
    ...headingOf({ name, rules: rulesOf(name), file }),
    kind: 'files',
    files: () => files(seed),
  }))
}

function fuzzyFiles(options: HistoryOptions): Files {
  const history = generateHistory(options)
  const snapshot = fuzzySnapshot(history, options.seed)
  // Only the last record of the first log is later than the snapshot.
  const logs = logsOf(history.transactions, [snapshot.zxid + 2n, snapshot.zxid + 30n])
  return { history, snapshot, files: [fileOf(snapshot), ...logs] }
}

/** Exact snapshots at equal distances. */
function spread(history: History, count: number): readonly Snapshot[] {
  const distance = Math.floor(history.transactions.length / (count + 1))
  return Array.from({ length: count }, (_, at) =>
    exactSnapshot(history, history.transactions[distance * (at + 1)]!.header.zxid),
  )
}

/** FILES-30, FILES-31: the logs of some transactions. @param starts the zxids at which a new log begins */
function logsOf(transactions: readonly Transaction[], starts: readonly Zxid[]): DataFile[] {
  const logs: { name: string; writer: JuteWriter }[] = []
  for (const transaction of transactions) {
    const { zxid } = transaction.header
    if (logs.length === 0 || starts.includes(zxid))
      logs.push({ name: fileName('log', zxid), writer: new JuteWriter() })
    writeRecord(logs.at(-1)!.writer, transaction)
  }
  return logs.map(({ name, writer }) => ({ name, bytes: Buffer.concat([logHeader(), writer.take()]) }))
}

const nameOf = ({ zxid }: Snapshot): string => fileName('snapshot', zxid)

const fileOf = (snapshot: Snapshot): DataFile => ({ name: nameOf(snapshot), bytes: snapshotFile(snapshot) })

function truncated(snapshot: Snapshot): DataFile {
  const { name, bytes } = fileOf(snapshot)
  return { name, bytes: bytes.subarray(0, bytes.length >> 1), damage: 'its second half is missing' }
}

/** All znodes have another ctime than the seal covers. */
function withWrongSeal(snapshot: Snapshot): DataFile {
  const nodes = snapshot.nodes.map((each) => ({
    ...each,
    node: { ...each.node, ctime: each.node.ctime + 1 },
  }))
  const { name, bytes } = fileOf({ ...snapshot, nodes })
  const sealSize = 13
  const seal = snapshotFile(snapshot).subarray(-sealSize)
  return { name, bytes: Buffer.concat([bytes.subarray(0, -sealSize), seal]), damage: 'its seal is wrong' }
}
