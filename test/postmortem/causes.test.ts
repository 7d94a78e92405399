/** Several acts lose writes in the same way. The report names one only with evidence. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { knownBugs, possibleIn } from '../../src/postmortem/causes/known-bugs.js'
import { FileDisk } from '../../src/server/io/disk/file-disk.js'
import { leaveFiles } from '../../src/server/storage/left-files.js'
import { temporaryFolder } from '../support/folders.js'
import { at, create, makeFolders, versionOf, withDigests, writes } from './made-files.js'
import { reportOf } from './run-postmortem.js'

const common = writes(1, 1, 4)
const later = { log: [...common, ...writes(2, 1, 3)] }
const listOf = (...sids: number[]) => sids.map((sid) => `server.${sid}=zk${sid}:2888:3888\n`).join('')

const addLog = (folder: string, sid: number, epoch: number, log: typeof common) =>
  leaveFiles(new FileDisk(), versionOf(folder, sid), { acceptedEpoch: epoch, currentEpoch: epoch, log })

const committed = [at(1, 5, { op: 'createSession', timeOut: 4000 }), ...writes(1, 6, 6)]
const tails = {
  'committed writes': [later, committed],
  'unproven writes': [later, writes(1, 5, 6)],
  'writes under the zxids of others': [{ log: writes(1, 1, 6) }, [at(1, 5, create('/alone'), 99)]],
} as const

for (const [name, [others, tail]] of Object.entries(tails))
  test(`${name} get no cause until a server’s own log shows a standalone run`, async (t) => {
    const folder = makeFolders(temporaryFolder(t), others, others, { log: common })
    addLog(folder, 3, 1, [...tail])
    t.notRegex((await reportOf(folder)).sentence, /Cause:|standalone/)
    writeFileSync(join(folder, 'zk3/server.log'), '2026-01-01 12:00:00,000 - INFO - Starting server\n')
    t.regex((await reportOf(folder)).sentence, /server 3 ran standalone/)
  })

const logging = { 'with digests': withDigests, 'without digests': (log: typeof common) => log }

for (const [name, logged] of Object.entries(logging))
  test(`a quorum’s writes that begin in zeros were lost by the start from that log, ${name}`, async (t) => {
    const [holder, next] = [{ log: logged(writes(1, 1, 7)) }, logged(later.log)]
    const folder = makeFolders(temporaryFolder(t), holder, holder, { log: next })
    const log = join(versionOf(folder, 1), 'log.100000001')
    const [bytes, header] = [readFileSync(log), 16]
    const record = (bytes.length - header) / 7
    writeFileSync(log, bytes.fill(0, header + 4 * record, header + 5 * record))
    t.notRegex((await reportOf(folder)).sentence, /started from/)
    addLog(folder, 1, 2, next.slice(common.length))
    t.regex((await reportOf(folder)).sentence, /\/1-5 .*Cause: server 1 started from a log that is damaged/)
  })

test('a snapshot that lacks many transactions is one fault, which snapshot.trust.empty may explain', async (t) => {
  const whole = { log: writes(1, 1, 52) }
  const folder = makeFolders(temporaryFolder(t), whole, whole, {
    snapshot: writes(1, 50, 50),
    log: writes(1, 51, 52),
  })
  const { causes, differences, sentence } = await reportOf(folder)
  t.deepEqual([causes.length, differences.length], [1, 49])
  t.regex(sentence, /49 znodes in all.*lacks writes of 0x100000001 to 0x100000031/)
  writeFileSync(join(folder, 'zk3/zoo.cfg'), `snapshot.trust.empty=true\n${listOf(1, 2, 3)}`)
  t.regex((await reportOf(folder)).sentence, /Possible causes: server 3 started without a snapshot/)
})

test('bugs that all releases of the logs have fixed are left out, and the page names every bug', (t) => {
  const possible = (...releases: string[]) => possibleIn(releases, [knownBugs.earlyEpoch]).length
  t.deepEqual(
    [possible(), possible('3.7.2'), possible('3.8.4'), possible('3.9.1'), possible('3.9.2', '3.8.0')],
    [1, 1, 1, 1, 1],
  )
  t.deepEqual([possible('3.8.5'), possible('3.9.2'), possible('3.10.0')], [0, 0, 0])
  const page = readFileSync('src/postmortem/README.md', 'utf8')
  for (const { id } of Object.values(knownBugs)) t.true(page.includes(id), id)
})
