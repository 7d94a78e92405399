/** Servers whose trees agree, and that have failed or may not start. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { temporaryFolder } from '../support/folders.js'
import { at, type FileContents, makeFolders, writes } from './made-files.js'
import { reportOf } from './run-postmortem.js'

const log = writes(1, 1, 8)

/** Server 1 has the first writes, one a second from 12:01:01 on, and logs these messages at one time. */
function reportWith(t: ExecutionContext, count: number, messages: readonly string[], time = '12:01:30') {
  const folder = makeFolders(temporaryFolder(t), { log: log.slice(0, count) }, { log }, { log })
  const lines = messages.map((text) => `2026-01-01 ${time},000 - ${text}\n`)
  writeFileSync(join(folder, 'zk1/server.log'), lines.join(''))
  return reportOf(folder)
}

const start = 'Starting quorum peer'
const upToDate = 'Learner received UPTODATE message'
const threadEnds = 'Severe unrecoverable error, from thread : SyncThread:1\njava.io.IOException: Stale handle'

for (const [reason, messages] of Object.entries({
  'Stale handle': [threadEnds, upToDate],
  'No space left': ['Exception when following the leader\njava.io.IOException: No space left on device'],
  'Java heap space': ['Unexpected exception\njava.lang.OutOfMemoryError: Java heap space'],
  ENOSPC: ['{"level":50,"msg":"the server has stopped: log.1: ENOSPC"}'],
  EIO: ['{"level":50,"msg":"log.1: EIO; the server stops; acknowledged writes are safe"}'],
}))
  test(`a fatal error is a fault, with its reason: ${reason}`, async (t) => {
    const { verdict, summary } = await reportWith(t, 4, [start, ...messages])
    t.is(verdict, 'fault')
    t.regex(summary![0]!, new RegExp(`^server 1 .*${reason}`))
  })

test('a server that rejoins after a fatal error has recovered only if it has caught up', async (t) => {
  const messages = [start, threadEnds, 'LOOKING', upToDate]
  t.regex((await reportWith(t, 4, messages)).sentence, /^not certain: server 1 .*Stale handle/)
  const { verdict, sentence } = await reportWith(t, 8, messages)
  t.is(verdict, 'clean')
  t.regex(sentence, /Warning: server 1 reported .*Stale handle/)
})

test('a clock that is seconds behind the leader’s hides no fatal error', async (t) => {
  t.is((await reportWith(t, 4, [start, threadEnds], '12:01:00')).verdict, 'unknown')
  t.is((await reportWith(t, 4, [start, threadEnds], '11:50:00')).verdict, 'clean')
})

test('a record above the default jute.maxbuffer is a warning, in a log or in a snapshot', async (t) => {
  const setData = (version: number, size: number) =>
    at(1, 8 + version, { op: 'setData', path: '/1-1', data: Buffer.alloc(size), version })
  const warns = async (contents: FileContents) =>
    /Warning: .*jute\.maxbuffer/.test((await reportOf(makeFolders(temporaryFolder(t), contents))).sentence)
  t.true(await warns({ log: [...log, setData(1, 2_100_000), setData(2, 1)] }))
  t.true(await warns({ snapshot: [...log, setData(1, 2_100_000)], log: writes(1, 10, 10) }))
  t.false(await warns({ log: [...log, setData(1, 2_000_000)] }))
})
