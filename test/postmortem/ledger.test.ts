/** Committed writes that are left in one log, while no file shows where their epoch ended. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import type { Transaction } from '../../src/core/tree/txn.js'
import { temporaryFolder } from '../support/folders.js'
import { at, create, makeFolders, writes } from './made-files.js'
import { reportOf, run } from './run-postmortem.js'

const [first, paid, last] = [writes(1, 1, 2), at(1, 3, create('/paid')), writes(1, 5, 6)]
const setData = (epoch: number, counter: number) =>
  at(epoch, counter, { op: 'setData', path: '/1-1', data: Buffer.from('new'), version: epoch })

/** No tree has `/paid`. Only server 3 has a log of epoch 1, and that of epoch 2 begins late. */
function folders(t: ExecutionContext, fourth: Transaction, purged: readonly Transaction[] = []): string {
  const snapshot = [...first, ...last, ...purged, setData(2, 5)]
  const others = { snapshot, log: [at(2, 6, create('/1-1/child'))] }
  const third = { snapshot, log: [...first, paid, fourth, ...last], currentEpoch: 2 }
  return makeFolders(temporaryFolder(t), others, others, third)
}

test('a committed creation that only one log has is named, and saved', async (t) => {
  const saved = temporaryFolder(t)
  const { code, text } = await run(folders(t, setData(1, 4)), '--recover', saved)
  t.is(code, 1)
  t.regex(text, /^\/paid is missing on servers 1, 2 and 3/)
  t.regex(readFileSync(join(saved, 'transactions.ndjson'), 'utf8'), /"\/paid"/)
})

test('it is not missing if that log has its deletion, or if a purged log can have it', async (t) => {
  t.is((await reportOf(folders(t, at(1, 4, { op: 'delete', path: '/paid' })))).verdict, 'clean')
  for (const purged of [writes(1, 8, 8), writes(2, 2, 2)])
    t.is((await reportOf(folders(t, setData(1, 4), purged))).verdict, 'clean')
})
