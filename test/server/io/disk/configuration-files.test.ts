/** The files of an ensemble's configuration, beside a `zoo.cfg` in a folder of the test. */
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { silent } from '../../../../src/base/platform/logger.js'
import { listsOnDisk } from '../../../../src/server/io/disk/configuration-files.js'
import { readSid } from '../../../../src/server/io/member.js'
import {
  dynamicFileOf,
  readConfigText,
  withDynamicFile,
} from '../../../../src/server/config/dynamic-config.js'
import { parseProperties } from '../../../../src/server/config/properties.js'
import { parseMember } from '../../../../src/server/config/members.js'
import { readConfig } from '../../../../src/server/config/read-config.js'
import { logMessagesTo } from '../../../support/loggers.js'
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

const list = (version: number, ...sids: number[]) => readConfigText(configuration(version, ...sids), 'test')

function open(sid: bigint, zooCfg: string | undefined, dataDir: string, logger = silent) {
  const files = listsOnDisk(sid, list(0, 1, 2), zooCfg, { dataDir, reconfigEnabled: true }, logger)
  files.open({ logged: undefined, acceptedEpoch: 1 })
  return files
}

test('BROADCAST-100: a zoo.cfg that can’t be changed costs one warning, whose advice brings it up to date', (t) => {
  const [dataDir, file] = [temporaryFolder(t), join(temporaryFolder(t), 'zoo.cfg')]
  writeFileSync(file, 'dataDir=/d\n')
  // Not even root can write a file in the place of a folder.
  const blocks = ['next', '2'].map((name) => `${file}.dynamic.${name}.tmp`)
  for (const block of blocks) mkdirSync(block)
  const warnings: string[] = []
  const files = open(1n, file, dataDir, logMessagesTo(warnings, 'warn'))
  files.keepSeen(list(2, 1, 2, 3))
  t.is(open(1n, file, dataDir).pending?.version, 2n)
  files.keepActive(list(2, 1, 2, 3))
  t.is(warnings.length, 1)
  t.regex(
    warnings[0]!,
    /zoo\.cfg can't be changed \((EISDIR|EPERM).* let this server write to .*, and restart/,
  )
  t.deepEqual(open(1n, file, dataDir).active, list(2, 1, 2, 3))
  t.is(readFileSync(file, 'utf8'), 'dataDir=/d\n')
  for (const block of blocks) rmSync(block, { recursive: true })
  open(1n, file, dataDir)
  t.regex(readFileSync(file, 'utf8'), /^dynamicConfigFile=.*dynamic\.2$/m)
})

test('BROADCAST-100: a server without zoo.cfg keeps its configuration', (t) => {
  const dataDir = temporaryFolder(t)
  open(1n, undefined, dataDir).keepActive(list(2, 1, 3))
  t.deepEqual(open(1n, undefined, dataDir).active, list(2, 1, 3))
})

skipUnless(
  process.platform !== 'win32',
  'Windows has no modes of files',
  test,
)('a zoo.cfg that only this server may read stays so', (t) => {
  const path = temporaryFolder(t)
  const file = join(path, 'zoo.cfg')
  writeFileSync(file, 'ssl.keyStore.password=secret\n', { mode: 0o600 })
  open(1n, file, path).keepActive(list(2, 1, 2))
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
  const files = open(2n, file, path)
  files.keepActive(readConfigText(configuration(1, 1, 3), 'test'))
  t.is(sid(), 2n, 'RECONFIGURATION-36: it is not added yet')
  files.keepActive(readConfigText(configuration(2, 1, 2), 'test'))
  files.keepActive(list(0x2a, 1, 3))
  t.deepEqual(readdirSync(path).sort(), [
    'ensemble.active',
    'myid',
    'zoo.cfg',
    'zoo.cfg.bak',
    ...['2', '2a'].map((version) => `zoo.cfg.dynamic.${version}`),
  ])
  t.is(
    t.throws(sid).message,
    `${join(path, 'myid')} holds 2, but ${file}.dynamic.2a lists only the servers 1, 3: a reconfig has removed server 2, or not added it yet. To use it again, replace the line dynamicConfigFile in its zoo.cfg by the lines of these servers and server.2=HOST:PORT:PORT:observer, start it, and make it a participant by reconfig`,
  )
  writeFileSync(`${file}.dynamic.next`, configuration(2, 1, 2))
  t.throws(sid, undefined, 'an outdated proposal is not pending')
  files.keepSeen(list(0x2b, 1, 2))
  rmSync(`${file}.dynamic.next`)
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
