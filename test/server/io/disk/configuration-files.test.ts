/** The files of an ensemble's configuration, beside a `zoo.cfg` in a folder of the test. */
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { type Logger, silent } from '../../../../src/base/platform/logger.js'
import { ConfigurationFolder } from '../../../../src/server/io/disk/configuration-files.js'
import { readSid } from '../../../../src/server/io/member.js'
import {
  dynamicFileOf,
  readConfigText,
  withDynamicFile,
} from '../../../../src/server/config/dynamic-config.js'
import { parseProperties } from '../../../../src/server/config/properties.js'
import { parseMember } from '../../../../src/server/config/members.js'
import { readConfig } from '../../../../src/server/config/read-config.js'
import { StorageError } from '../../../../src/server/storage/errors.js'
import { temporaryFolder } from '../../../support/folders.js'
import { withSlashes } from '../../../support/with-slashes.js'
import { skipUnless } from '../../../support/skips.js'

const member = (sid: number, client = '') => `server.${sid}=a${sid}:1:2:participant${client}`
const configuration = (version: number, ...sids: number[]) =>
  [...sids.map((sid) => member(sid, ';0.0.0.0:2181')), `version=${version.toString(16)}`].join('\n')

test('zoo.cfg is rewritten as Apache does it, but keeps comments, other lines and their ends', (t) => {
  const lines = [
    '# ours',
    'dataDir=/d',
    'server.1=a:1:2',
    'tickTime=\\',
    '  200',
    'group.1=\\',
    '  1',
    'weight.1=1',
    'peerType=participant',
    'clientPort=2181',
    '! the end',
    '',
    '',
  ]
  for (const end of ['\n', '\r\n', '\r']) {
    const kept = ['# ours', 'dataDir=/d', 'tickTime=\\', '  200', 'clientPort=2181', '! the end']
    const moved = withDynamicFile(lines.join(end), '/d/zoo.cfg.dynamic.1')
    t.is(moved, [...kept, 'dynamicConfigFile=/d/zoo.cfg.dynamic.1', ''].join(end))
    t.is(withDynamicFile(moved, '/d/zoo.cfg.dynamic.2'), moved.replace('dynamic.1', 'dynamic.2'))
  }
})

test('a client address moves with the line of the server, unless only zoo.cfg restricts it', (t) => {
  const text = 'clientPort=2181\nclientPortAddress=10.0.0.1\n'
  const left = (line: string) =>
    withDynamicFile(text, 'x', parseMember(line)).replace('dynamicConfigFile=x\n', '')
  t.is(left('a:1:2'), text)
  t.is(left('a:1:2;10.0.0.1:2182'), '')
  t.is(left('a:1:2;2182'), 'clientPortAddress=10.0.0.1\n')
})

/** Server 1's files: its `zoo.cfg` in a folder that can't be written, and its data. */
class UnwritableFiles {
  readonly dataDir: string
  readonly file: string
  readonly warnings: string[] = []
  readonly errors: string[] = []

  constructor(t: ExecutionContext) {
    this.dataDir = temporaryFolder(t)
    this.file = join(temporaryFolder(t), 'zoo.cfg')
    writeFileSync(this.file, 'dataDir=/d\n')
    this.close(`${this.file}.dynamic`, 'next', '2', '3')
  }

  /** Folders where the files would be: not even root can write them. */
  close(path: string, ...names: readonly string[]): void {
    for (const name of names) mkdirSync(`${path}.${name}.tmp`)
  }

  start(listed = readConfigText(configuration(0, 1, 2), 'test'), zooCfg: string | undefined = this.file) {
    const logger: Logger = {
      ...silent,
      warn: (_, line) => void this.warnings.push(line),
      error: (_, line) => void this.errors.push(line),
    }
    return new ConfigurationFolder({ zooCfg, dataDir: this.dataDir }, 1n, listed, logger)
  }
}

test('RECONFIGURATION-22: where zoo.cfg can’t be changed, the next start finds the configuration in the data', (t) => {
  const server = new UnwritableFiles(t)
  const files = server.start()
  files.keepSeen(configuration(2, 1, 2, 3))
  t.is(server.start().seen()?.version, 2n)
  files.keepActive(readConfigText(configuration(2, 1, 2, 3), 'test'))
  files.dropSeen()
  t.is(server.warnings.length, 1)
  t.regex(
    withSlashes(server.warnings[0]!),
    /zoo\.cfg can't be changed \((EISDIR|EPERM).*\), so the ensemble's servers are kept in .*\/ensemble\.active, .*; let this server write to /,
  )
  t.is(readFileSync(server.file, 'utf8'), 'dataDir=/d\n')
  const next = server.start()
  t.deepEqual([...next.active().members.keys()], [1n, 2n, 3n])
  t.is(next.seen(), undefined)
  t.regex(
    server.warnings.at(-1)!,
    /^the ensemble's servers are those of .*; to start with the latter, remove .*ensemble\.active$/,
  )
  next.keepActive(readConfigText(configuration(4, 1, 3), 'test'))
  t.deepEqual(readdirSync(server.dataDir), [], 'zoo.cfg has it again')
  t.deepEqual(server.errors, [])
})

test('a server without zoo.cfg keeps the configuration in its data, and a copy elsewhere ignores it', (t) => {
  const server = new UnwritableFiles(t)
  const listed = readConfigText(configuration(0, 1, 2), 'test')
  new ConfigurationFolder({ zooCfg: undefined, dataDir: server.dataDir }, 1n, listed, silent).keepActive(
    readConfigText(configuration(2, 1, 3), 'test'),
  )
  t.is(server.start().active().version, 2n)
  const elsewhere = readConfigText('server.1=b1:1:2\nserver.2=b2:1:2\nversion=0', 'test')
  t.is(server.start(elsewhere).active(), elsewhere)
  t.regex(
    server.warnings.at(-1)!,
    /ensemble\.active is ignored: it begins with "# of server\.1=a1:1:2:participant", not "# of server\.1=b1:/,
  )
})

test('RECONFIGURATION-22: a configuration with other voters that can’t be written anywhere is an error, and any other is reported', (t) => {
  const server = new UnwritableFiles(t)
  server.close(join(server.dataDir, 'ensemble'), 'next', 'active')
  const files = server.start()
  const problem =
    /ensemble\.\w+: the ensemble's configuration can't be written \((EISDIR|EPERM).*\)\. Let this server write to /
  t.regex(
    t.throws(() => files.keepSeen(configuration(2, 1, 2, 3)), { instanceOf: StorageError }).message,
    problem,
  )
  const active = readConfigText(configuration(2, 1, 2, 3), 'test')
  t.regex(t.throws(() => files.keepActive(active), { instanceOf: StorageError }).message, problem)
  t.deepEqual(server.errors, [])
  t.false(server.start().isInLog)
  files.leaveToLog()
  t.true(server.start().isInLog)
  files.dropSeen()
  t.false(server.start().isInLog)
  files.keepSeen(configuration(3, 1, 2))
  files.keepActive(readConfigText(configuration(3, 1, 2), 'test'))
  t.is(server.errors.length, 2)
  t.regex(server.errors[0]!, /after a restart this server has the one from before$/)
})

skipUnless(
  process.platform !== 'win32',
  'Windows has no modes of files',
  test,
)('a zoo.cfg that only this server may read stays so', (t) => {
  const path = temporaryFolder(t)
  const file = join(path, 'zoo.cfg')
  writeFileSync(file, 'ssl.keyStore.password=secret\n', { mode: 0o600 })
  const listed = readConfigText(configuration(0, 1, 2), 'test')
  const files = new ConfigurationFolder({ zooCfg: file, dataDir: path }, 1n, listed, silent)
  files.keepActive(readConfigText(configuration(2, 1, 2), 'test'))
  t.regex(readFileSync(file, 'utf8'), /^ssl\.keyStore\.password=secret\ndynamicConfigFile=/)
  for (const name of ['zoo.cfg', 'zoo.cfg.bak']) t.is(statSync(join(path, name)).mode & 0o777, 0o600)
})

test('a server that the configuration doesn’t list any more is told how to return', (t) => {
  const path = temporaryFolder(t)
  const file = join(path, 'zoo.cfg')
  writeFileSync(file, `dataDir=${withSlashes(path)}\ninitLimit=5\nsyncLimit=5\n${member(1)}\n${member(2)}\n`)
  writeFileSync(join(path, 'myid'), '2\n')
  const read = () => readConfig(readFileSync(file, 'utf8'), file, (other) => readFileSync(other, 'utf8'))
  const sid = () => {
    const { ensemble, membersFile } = read()
    return readSid(path, ensemble!, membersFile, file)
  }
  t.is(sid(), 2n)
  const files = new ConfigurationFolder({ zooCfg: file, dataDir: path }, 2n, read().ensemble!, silent)
  files.keepActive(readConfigText(configuration(1, 1, 3), 'test'))
  t.is(sid(), 2n, 'RECONFIGURATION-36: it is not added yet')
  files.keepActive(readConfigText(configuration(2, 1, 2), 'test'))
  files.keepSeen(configuration(0x2a, 1, 3))
  t.deepEqual(files.seen()?.version, 0x2an)
  files.keepActive(files.seen()!)
  files.dropSeen()
  t.deepEqual(readdirSync(path).sort(), [
    'myid',
    'zoo.cfg',
    'zoo.cfg.bak',
    ...['1', '2', '2a'].map((version) => `zoo.cfg.dynamic.${version}`),
  ])
  t.is(
    t.throws(sid).message,
    `${join(path, 'myid')} holds 2, but ${file}.dynamic.2a lists only the servers 1, 3: a reconfig has removed server 2, or not added it yet. To use it again, replace the line dynamicConfigFile in its zoo.cfg by the lines of these servers and server.2=HOST:PORT:PORT:observer, start it, and make it a participant by reconfig`,
  )
  files.keepSeen(configuration(2, 1, 2))
  t.throws(sid, undefined, 'an outdated proposal is not pending')
  files.keepSeen(configuration(0x2b, 1, 2))
  t.is(sid(), 2n, 'RECONFIGURATION-36: it is being added again')
})

test('a dynamicConfigFile without servers is named in a warning', (t) => {
  const warningsOf = (text: string) =>
    readConfig('dataDir=/d\ndynamicConfigFile=/d/list', 'zoo.cfg', () => text).warnings.join()
  for (const text of ['', '# none\r\n'])
    t.regex(warningsOf(text), /\/d\/list: .* lists no server, so the server runs standalone/)
  t.notRegex(warningsOf(member(1)), /lists no server/)
})

test('SESSION-12: a server’s own number fits into a byte; other servers may have greater ones', (t) => {
  const path = temporaryFolder(t)
  const { ensemble } = readConfig(
    `dataDir=${withSlashes(path)}\ninitLimit=5\nsyncLimit=5\n${member(1)}\n${member(256)}\n`,
    'zoo.cfg',
  )
  const sid = (text: string) => {
    writeFileSync(join(path, 'myid'), text)
    return readSid(path, ensemble!, 'zoo.cfg')
  }
  t.is(sid('1'), 1n)
  t.throws(() => sid('256'), { message: /myid holds 256; expected 0 to 255/ })
})

test('zoo.cfg keeps the backslashes in the path of its list of servers', (t) => {
  const file = 'C:\\new\\zoo.cfg.dynamic.1'
  t.is(dynamicFileOf(parseProperties(withDynamicFile('', file)), 'zoo.cfg'), file)
})
