/** Text files saved on Windows (CRLF, spaces at line ends, byte order mark, UTF-16) are read like the original, by every reader. */
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { openedNamed } from '../../../src/cli/explore/explore-command.js'
import { waiversOf } from '../../../src/cli/conform/waivers-argument.js'
import { findRoot, readRules } from '../../../src/base/io/read-rules.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { readCounterexampleFile } from '../../../src/check/io/counterexample-files.js'
import { importFile } from '../../../src/check/io/source-file.js'
import { FileDisk } from '../../../src/server/io/disk/file-disk.js'
import { readSid } from '../../../src/server/io/member.js'
import { parseScenario } from '../../../src/compare/scenario/scenario-file.js'
import { readConfig } from '../../../src/server/config/read-config.js'
import { EpochFiles } from '../../../src/server/storage/epoch-files.js'
import { decodeText } from '../../../src/base/text/decode-text.js'
import { temporaryFolder } from '../../support/folders.js'
import { inGate } from '../../support/skips.js'

const windows = (text: string): string => text.replaceAll(/(?<!\r)\n/g, ' \r\n')
const savings: Readonly<Record<string, (text: string) => Buffer>> = {
  'CRLF and blanks': (text) => Buffer.from(windows(text)),
  'a byte order mark': (text) => Buffer.from(`\uFEFF${windows(text)}`),
  'UTF-16': (text) => Buffer.from(`\uFEFF${windows(text)}`, 'utf16le'),
}

const root = findRoot()
/** Cases of the spec's files; the others are made by code. */
const written = (checkout: string) => readCases(checkout).filter(({ file }) => file.endsWith('.txt'))

/** What a reader makes of a file, by how it was saved; `none` is the file as it is. */
async function readings<T>(t: ExecutionContext, name: string, text: string, read: (file: string) => T) {
  const all = new Map<string, Awaited<T>>()
  for (const [how, save] of Object.entries({ none: (text: string) => Buffer.from(text), ...savings })) {
    const file = join(temporaryFolder(t), name)
    writeFileSync(file, save(text))
    all.set(how, await read(file))
  }
  return all
}

async function same<T>(t: ExecutionContext, name: string, text: string, read: (file: string) => T) {
  const { none, ...others } = Object.fromEntries(await readings(t, name, text, read))
  t.truthy(none)
  for (const [how, found] of Object.entries(others)) t.deepEqual(found, none, how)
}

for (const [how, save] of Object.entries(savings))
  inGate(test)(`the spec's rules and cases in a checkout with ${how}`, (t) => {
    const checkout = temporaryFolder(t)
    for (const name of readdirSync(join(root, 'spec'), { recursive: true, encoding: 'utf8' })) {
      if (!/README\.md$|cases.*\.txt$/.test(name)) continue
      mkdirSync(dirname(join(checkout, 'spec', name)), { recursive: true })
      writeFileSync(join(checkout, 'spec', name), save(readFileSync(join(root, 'spec', name), 'utf8')))
    }
    t.deepEqual(written(checkout), written(root))
    t.deepEqual(readRules(checkout), readRules(root))
  })

test('waivers', (t) =>
  same(t, 'waivers.txt', '# ours\nTREE-34: because\n\nSESSION-12: so\n', (file) => [...waiversOf(file)]))

test('scenarios', (t) => {
  const text = readFileSync(join(root, 'spec/acl/scenarios/digest.txt'), 'utf8')
  return same(t, 'digest.txt', text, (file) => parseScenario(decodeText(readFileSync(file))))
})

test('counterexamples, as the command and the explorer open them', async (t) => {
  const bugs = join(root, 'docs/bugs')
  const [name = ''] = readdirSync(bugs).filter((each) => each.endsWith('.txt'))
  const text = readFileSync(join(bugs, name), 'utf8')
  await same(t, name, text, readCounterexampleFile)
  const trimmed = (file: string) => openedNamed(file).file?.text.replaceAll(/ +$/gm, '')
  await same(t, name, text, trimmed)
})

test('a variant of somebody’s own', async (t) => {
  const text = 'export const found: readonly string[] = [\n  `one`,\n]\n'
  await same(t, 'own.ts', text, async (file) => (await importFile(file, 'variant'))['found'])
})

test('zoo.cfg, myid and the epochs', async (t) => {
  const text = 'dataDir=/d\ntickTime=2000\ninitLimit=5\nsyncLimit=2\nserver.1=a:1:2\nserver.2=b:1:2\n'
  const config = (file: string) => readConfig(decodeText(readFileSync(file)), 'zoo.cfg')
  await same(t, 'zoo.cfg', text, config)
  const { ensemble } = readConfig(text, 'zoo.cfg')
  await same(t, 'myid', '2\n', (file) => readSid(dirname(file), ensemble!, 'zoo.cfg'))
  await same(t, 'currentEpoch', '3\n', (file) => {
    cpSync(file, join(dirname(file), 'acceptedEpoch'))
    const epochs = new EpochFiles(new FileDisk(), dirname(file))
    epochs.load(0n)
    return [epochs.accepted, epochs.current]
  })
})
