/** The commands that zoospec prints can be pasted into the shell of the user's system. */
import { spawnSync } from 'node:child_process'
import test from 'ava'
import { commandWord } from '../../../src/base/text/shell-word.js'
import { temporaryFile } from '../../support/folders.js'

test('a pasted word gets double quotes on Windows, and single ones elsewhere', (t) => {
  const quoted = (text: string) => ['linux', 'win32'].map((platform) => commandWord(text, platform))
  t.deepEqual(quoted('found/a.txt'), ['found/a.txt', 'found/a.txt'])
  t.deepEqual(quoted('found\\a.txt'), ["'found\\a.txt'", '"found\\a.txt"'])
  t.deepEqual(quoted('a,b'), ['a,b', '"a,b"'])
})

test('this system’s shell passes each pasted word on unchanged', (t) => {
  const words = ['plain', "Tom's parts", 'C:\\my data\\a.txt', 'C:\\my data\\', 'a "b" c', 'a&b', '']
  const program = temporaryFile(t, 'echo.cjs', 'console.log(JSON.stringify(process.argv.slice(2)))')
  const line = [process.execPath, program, ...words]
    .map((word) => commandWord(word, process.platform))
    .join(' ')
  t.deepEqual(JSON.parse(spawnSync(line, { shell: true, encoding: 'utf8' }).stdout), words)
})
