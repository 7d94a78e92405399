/** Data directories that are written transaction by transaction, for traces that real servers leave too rarely. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { OpCode, openAcl } from '../../spec/vocabulary/index.js'
import { FileDisk } from '../../src/server/io/disk/file-disk.js'
import { leaveFiles } from '../../src/server/storage/left-files.js'
import { DataTree } from '../../src/core/tree/data-tree.js'
import { crc32Of } from '../../src/core/tree/digest/crc32.js'
import { digestVersion } from '../../src/core/tree/digest/znode-digest.js'
import type { Transaction, Txn } from '../../src/core/tree/txn.js'
import { epochOf, makeZxid } from '../../src/core/tree/zxid.js'

const session = 0x100_0000_0000_0001n

export function at(epoch: number, counter: number, txn: Txn, cxid = counter): Transaction {
  const time = Date.UTC(2026, 0, 1, 12, epoch, counter)
  return {
    header: { clientId: session, cxid, zxid: makeZxid(epoch, counter), time, type: OpCode[txn.op] },
    txn,
  }
}

export const create = (path: string, ephemeral = false): Txn => ({
  op: 'create',
  path,
  data: Buffer.from(path),
  acl: openAcl,
  ephemeral,
  parentCVersion: -1,
})

/** Transactions of an epoch, each of which creates `/EPOCH-COUNTER`. */
export const writes = (epoch: number, first: number, last: number): Transaction[] =>
  Array.from({ length: last - first + 1 }, (_, step) =>
    at(epoch, first + step, create(`/${epoch}-${first + step}`)),
  )

/** As their leader logs them. */
export function withDigests(transactions: readonly Transaction[], version = digestVersion): Transaction[] {
  const tree = new DataTree({
    extendedTypes: true,
    digests: { crc32: crc32Of({}), mismatches: 0, mismatch: () => {} },
  })
  return transactions.map((each) => {
    tree.apply(each, () => {})
    const { low, high } = tree.digest!.sum
    return { ...each, digest: { version, low, high } }
  })
}

export interface FileContents {
  readonly log: readonly Transaction[]
  /** The transactions of its only snapshot. */
  readonly snapshot?: readonly Transaction[]
  readonly currentEpoch?: number
}

export const versionOf = (folder: string, sid: number): string => join(folder, `zk${sid}/data/version-2`)

/** Servers 1, 2, ... */
export function makeFolders(folder: string, ...servers: readonly FileContents[]): string {
  servers.forEach((contents, place) => {
    const { log, snapshot = [], currentEpoch = epochOf(log.at(-1)?.header.zxid ?? 0n) } = contents
    const version = versionOf(folder, place + 1)
    mkdirSync(version, { recursive: true })
    writeFileSync(join(version, '../myid'), `\uFEFF${place + 1}\r\n`)
    const tree = new DataTree()
    for (const each of snapshot) tree.apply(each, () => {})
    leaveFiles(new FileDisk(), version, {
      acceptedEpoch: currentEpoch,
      currentEpoch,
      snapshot: { tree, sessions: [] },
      log,
    })
  })
  return folder
}
