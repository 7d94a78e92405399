/** Proposals that TRUNC has cut, and that their leader has sent again, don't count as discarded. */
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { FileDisk } from '../../src/server/io/disk/file-disk.js'
import { leaveFiles } from '../../src/server/storage/left-files.js'
import { temporaryFolder } from '../support/folders.js'
import { type FileContents, makeFolders, versionOf, writes } from './made-files.js'
import { reportOf } from './run-postmortem.js'

const historyTo = (last: number) => [...writes(1, 1, last), ...writes(2, 1, 3)]
const purgedTo = (last: number) => ({ snapshot: historyTo(last).slice(0, -1), log: writes(2, 3, 3) })

/** The ranges of unknown fate, if server 1 has set these logs aside. */
async function findOpen(t: ExecutionContext, servers: FileContents[], ...dropped: FileContents['log'][]) {
  const folder = makeFolders(temporaryFolder(t), ...servers)
  for (const log of dropped) {
    const range = [log[0]!, log.at(-1)!].map(({ header }) => header.zxid.toString(16)).join('-')
    const aside = join(versionOf(folder, 1), `dropped.${range}`)
    mkdirSync(aside)
    leaveFiles(new FileDisk(), aside, { acceptedEpoch: 1, currentEpoch: 1, log })
  }
  const { open } = await reportOf(folder)
  return open?.map(({ first, last }) => [first, last].map((zxid) => BigInt(zxid).toString(16)).join('-'))
}

test('BROADCAST-61: cut proposals are no finding if another server’s log has them in the history', async (t) => {
  t.deepEqual(await findOpen(t, [purgedTo(6), purgedTo(6), { log: historyTo(6) }], writes(1, 3, 4)), [])
})

test('BROADCAST-61: cut proposals stay open if only a server of their epoch has them too', async (t) => {
  const servers = [purgedTo(2), purgedTo(2), { log: writes(1, 1, 4) }]
  t.deepEqual(await findOpen(t, servers, writes(1, 3, 4)), ['100000003-100000004'])
})

test('BROADCAST-61: proposals that were cut twice are listed once', async (t) => {
  const servers = [2, 2, 2].map(purgedTo)
  t.deepEqual(await findOpen(t, servers, writes(1, 3, 4), writes(1, 3, 6)), ['100000003-100000006'])
})

test('BROADCAST-61: a cut of later proposals hides no earlier ones', async (t) => {
  const servers = [2, 2, 2].map(purgedTo)
  t.deepEqual(await findOpen(t, servers, writes(1, 3, 4), writes(1, 4, 6)), [
    '100000003-100000004',
    '100000004-100000006',
  ])
})
