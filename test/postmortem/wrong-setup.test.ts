/** A server that can't start or join is named, and the commands of its repair work. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import test, { type ExecutionContext } from 'ava'
import { temporaryFolder } from '../support/folders.js'
import { onPosix } from '../support/skips.js'
import { makeFolders, versionOf, writes } from './made-files.js'
import { reportOf } from './run-postmortem.js'

const sids = [1, 2, 3]
const configuration = [
  ...['dataDir=/var/data', 'dataLogDir=/var/datalog', 'initLimit=10', 'syncLimit=5'],
  ...sids.map((sid) => `server.${sid}=zk${sid}:2888:3888;2181`),
].join('\n')

/** Three healthy servers with a `dataLogDir`, after a command in the folder of the second. */
function after(t: ExecutionContext, command: string): string {
  const folder = makeFolders(temporaryFolder(t), ...sids.map(() => ({ log: writes(1, 1, 5) })))
  for (const sid of sids) {
    const logs = join(folder, `zk${sid}/datalog/version-2`)
    mkdirSync(logs, { recursive: true })
    renameSync(join(versionOf(folder, sid), 'log.100000001'), join(logs, 'log.100000001'))
    writeFileSync(join(folder, `zk${sid}/zoo.cfg`), configuration)
  }
  execFileSync('sh', ['-c', command], { cwd: join(folder, 'zk2') })
  return folder
}

const editing = (script: string): string => `sed '${script}' zoo.cfg > new; mv new zoo.cfg`

const repairable = {
  'cp data/version-2/snapshot.0 datalog/version-2': /^server 2 can't start: its dataLogDir has a snapshot/,
  'mv data/version-2 x; mv datalog/version-2 data; mv x datalog/version-2':
    /^server 2 can't start: its logs are beside its myid/,
  'gzip datalog/version-2/log.*': /^log\.100000001 of server 2 is compressed/,
  'echo "2 " > data/myid': /server 2 can't start: its file myid has a blank/,
  'echo " 1" > data/version-2/currentEpoch': /server 2 can't start: its file currentEpoch has a blank/,
}

for (const [command, sentence] of Object.entries(repairable))
  onPosix(test)(`${command}: named, and repaired by the advice`, async (t) => {
    const folder = after(t, command)
    const report = await reportOf(folder)
    t.regex(report.sentence, sentence)
    for (const repair of report.advice.slice(1).flatMap(({ commands }) => commands))
      execFileSync('sh', ['-c', repair])
    t.is((await reportOf(folder)).verdict, 'clean')
  })

onPosix(test)('an older log that is compressed is named, and the verdict waits for it', async (t) => {
  const all = writes(1, 1, 6)
  const older = makeFolders(temporaryFolder(t), { log: all.slice(0, 3) })
  const folder = makeFolders(temporaryFolder(t), { snapshot: all.slice(0, 5), log: all.slice(3) })
  const log = readFileSync(join(versionOf(older, 1), 'log.100000001'))
  writeFileSync(join(versionOf(folder, 1), 'log.100000001.gz'), gzipSync(log))
  const { verdict, sentence, advice } = await reportOf(folder)
  t.is(verdict, 'unknown')
  t.regex(sentence, /log\.100000001 of server 1 is compressed, and was not read/)
  for (const repair of advice.slice(1).flatMap(({ commands }) => commands)) execFileSync('sh', ['-c', repair])
  t.is((await reportOf(folder)).verdict, 'clean')
})

test('a log that was renamed to .orig is read, as Apache does, but not a copy beside its log', async (t) => {
  const folder = makeFolders(temporaryFolder(t), ...sids.map(() => ({ log: writes(1, 1, 5) })))
  const logOf = (sid: number) => join(versionOf(folder, sid), 'log.100000001')
  renameSync(logOf(2), `${logOf(2)}.orig`)
  writeFileSync(`${logOf(3)}.bak`, readFileSync(logOf(3)))
  const { verdict, servers, irregular } = await reportOf(folder)
  t.is(verdict, 'clean')
  t.deepEqual(
    servers,
    servers.map((server) => ({ ...server, last: servers[0]!.last })),
  )
  t.deepEqual(irregular, [])
})

const others = {
  'rm data/myid': /server zk2 can't start: it has no file myid/,
  [editing('/initLimit/d')]: /server 2 can't join: its zoo\.cfg has nothing for initLimit/,
  [editing('s/zk3:2888/zk3:2889/')]:
    /server 2 can't join: its zoo\.cfg has 2889:3888 for server\.3, and the others have 2888:3888/,
  [editing('s/zk2:2888:3888;2181/0.0.0.0:2888:3888:participant/')]: /^no difference; /,
}

for (const [command, sentence] of Object.entries(others))
  onPosix(test)(`${command}: ${sentence.source}`, async (t) => {
    t.regex((await reportOf(after(t, command))).sentence, sentence)
  })

onPosix(test)('two data directories in one server’s folder are no duplicate myid', async (t) => {
  const folder = makeFolders(temporaryFolder(t), ...sids.map(() => ({ log: writes(1, 1, 5) })))
  execFileSync('cp', ['-r', 'data', 'disk2'], { cwd: join(folder, 'zk2') })
  const { sentence, advice } = await reportOf(folder)
  t.regex(sentence, /server 2 has several data directories/)
  t.notRegex(advice.map(({ text }) => text).join(), /myid/)
})
