/** Lines of case files that stand for several requests. */
import test from 'ava'
import { parseCases } from '../../../src/conform/suite/case-file.js'

test('a case with kinds is repeated for each, with the lines of its file', (t) => {
  const text =
    '# TREE-41: KIND works\nkinds: create2 | multi create\na: KIND /x\n\n# TREE-50: other\na: delete /x'
  t.deepEqual(
    parseCases(text, 'own.txt').map(({ name, steps }) => [name, steps[0]!.line, ...steps[0]!.text]),
    [
      ['TREE-41: create2 works', 3, 'a: create2 /x'],
      ['TREE-41: multi create works', 3, 'a: multi create /x'],
      ['TREE-50: other', 6, 'a: delete /x'],
    ],
  )
})

test('kinds that would give several cases one name are refused, and so is an unknown request to keep a session', (t) => {
  t.throws(() => parseCases('# TREE-41: works\nkinds: create | create2\na: KIND /x', 'own.txt'), {
    message: 'own.txt:2: "kinds:" must directly follow a heading that contains KIND',
  })
  t.throws(() => parseCases('# SESSION-25: kept\nkeep exists / | read /', 'own.txt'), {
    message: 'own.txt:2: unknown operation "read"',
  })
})
