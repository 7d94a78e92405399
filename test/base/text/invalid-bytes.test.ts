/** A byte that isn't UTF-8 is harmless in a comment, and an error with its line in a value. */
import { writeFileSync } from 'node:fs'
import test, { type ExecutionContext } from 'ava'
import { readLogin } from '../../../src/base/sasl/jaas.js'
import { decodeText } from '../../../src/base/text/decode-text.js'
import { waiversOf } from '../../../src/cli/conform/waivers-argument.js'
import { readText } from '../../../src/cli/serve/container-files.js'
import { parseScenario } from '../../../src/compare/scenario/scenario-file.js'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { temporaryFile } from '../../support/folders.js'

const fromFile = (read: (file: string) => unknown) => (bytes: Buffer, t: ExecutionContext) => {
  const file = temporaryFile(t, 'own.txt', '')
  writeFileSync(file, bytes)
  return read(file)
}

const formats: readonly [
  name: string,
  text: string,
  read: (bytes: Buffer, t: ExecutionContext) => unknown,
][] = [
  ['a scenario', '# größe\na: create /VALUE', (bytes) => parseScenario(decodeText(bytes))],
  ['a case', '// größe\n# TREE-38: VALUE\na: create /a', (bytes) => parseCases(decodeText(bytes), 'own.txt')],
  ['a waiver', '# größe\nTREE-38 in "VALUE": known', fromFile(waiversOf)],
  ['a zoo.cfg', '# größe\ndataDir=/VALUE', fromFile(readText)],
  [
    'a JAAS file',
    '// größe\nServer { org.apache.zookeeper.server.auth.DigestLoginModule required user_a="VALUE"; };',
    (bytes) => readLogin(decodeText(bytes), 'jaas.conf', 'Server'),
  ],
]

for (const [name, text, read] of formats)
  test(`${name} in Latin-1 is refused only for a byte in a value`, (t) => {
    const readWith = (value: string) => read(Buffer.from(text.replace('VALUE', value), 'latin1'), t)
    t.truthy(readWith('plain'))
    t.throws(() => readWith('größe'), { message: /\b2: .*save the file as UTF-8/ })
  })
