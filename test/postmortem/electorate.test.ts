/** The advice counts on the servers that can be elected, and on the quorums that can elect them. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import type { Report } from '../../src/postmortem/report.js'
import { temporaryFolder } from '../support/folders.js'
import { type FileContents, makeFolders, writes } from './made-files.js'
import { reportOf } from './run-postmortem.js'

/** Three voters and an observer. */
function reportOn(
  t: ExecutionContext,
  observer: number,
  ...servers: readonly FileContents[]
): Promise<Report> {
  const folder = makeFolders(temporaryFolder(t), ...servers)
  const sids = [1, 2, 3, 4]
  const list = sids.map((sid) => `server.${sid}=zk${sid}:2888:3888${sid === observer ? ':observer' : ''}\n`)
  for (const sid of sids) writeFileSync(join(folder, `zk${sid}/zoo.cfg`), list.join(''))
  return reportOf(folder)
}

const textOf = ({ advice }: Report): string =>
  advice.flatMap(({ text, commands }) => [text, ...commands]).join('\n')
const [behind, ahead] = [{ log: writes(1, 1, 3) }, { log: writes(1, 1, 4) }]
const withHole = { log: ahead.log.toSpliced(1, 1) }

test('an observer may have been copied last, but no server is started', async (t) => {
  const report = await reportOn(t, 4, behind, behind, behind, ahead)
  t.regex(report.sentence, /^no difference up to 0x100000003.* servers 1, 2 and 3 were copied earlier/)
  t.regex(textOf(report), /Server 4 has no vote/)
  t.notRegex(textOf(report), /start server/i)
})

test('an observer is no part of a quorum, so the voter that is as new must start first', async (t) => {
  const report = await reportOn(t, 1, ahead, behind, behind, ahead)
  t.regex(report.sentence, /^no difference up to/)
  t.regex(textOf(report), /start server 4, which has the newest writes/)
})

test('a voter gets the tree that only an observer has', async (t) => {
  const text = textOf(await reportOn(t, 1, ahead, withHole, withHole, withHole))
  t.regex(text, /saved snapshot into the dataDir of server 2/)
})

test('emptied servers meet a voter with the right data', async (t) => {
  const text = textOf(await reportOn(t, 1, ahead, withHole, withHole, ahead))
  t.regex(text, /start server 4, which has the right data\. Then start server 1/i)
})

function reportWith(
  t: ExecutionContext,
  weights: readonly number[],
  ...servers: readonly FileContents[]
): Promise<Report> {
  const folder = makeFolders(temporaryFolder(t), ...servers)
  const lines = weights.map((weight, at) => `server.${at + 1}=zk:2888:3888\nweight.${at + 1}=${weight}\n`)
  for (const sid of [1, 2, 3])
    writeFileSync(join(folder, `zk${sid}/zoo.cfg`), `group.1=1:2:3\n${lines.join('')}`)
  return reportOf(folder)
}

test('QUORUM-21: most servers may be far behind if they are no quorum', async (t) => {
  const farAhead = { log: writes(1, 1, 30) }
  t.notRegex(textOf(await reportWith(t, [3, 1, 1], farAhead, behind, behind)), /start server/)
  t.regex(textOf(await reportWith(t, [3, 1, 1], behind, farAhead, farAhead)), /start server 2/)
})

test('no server is started if only one of weight 0 has the newest writes', async (t) => {
  const text = textOf(await reportWith(t, [1, 1, 0], behind, behind, ahead))
  t.regex(text, /Server 3 has no vote/)
  t.notRegex(text, /start server/i)
})

test('QUORUM-21: a server that can elect itself never starts empty', async (t) => {
  const text = textOf(await reportWith(t, [1, 3, 1], ahead, withHole, ahead))
  t.regex(text, /saved snapshot into the dataDir of server 2/)
})

test('QUORUM-21: a quorum by weight runs on while another server is emptied', async (t) => {
  t.regex(textOf(await reportWith(t, [3, 1, 1], ahead, withHole, withHole)), /^Stop servers 2 and 3\. Move/m)
})
