/** The reader of the spec's prose: each rule whole, and all users of it read alike. */
// runner: computes
import test from 'ava'
import { formatRule } from '../../../src/compare/traces/format-rejection.js'
import { readRules, rules } from '../../../src/base/io/read-rules.js'
import { readSpecPage } from '../../../src/base/rules/spec-page.js'

const page = `# Lamps

They shine.

**LAMP-1** A lamp MUST shine
when it is on.
**LAMP-2** A lamp SHOULD be:

- small,
  or flat
- quiet

| colour | watts |
| --- | --- |
| red | 4 |

\`\`\`text
**LAMP-3** is no rule
# nor is this a heading
\`\`\`

It MUST NOT hum.

## Switches

Nobody's text.

**LAMP-4** Off is off.
`

test('a rule has all its paragraphs, lists, tables and code, up to the next rule or heading', (t) => {
  t.deepEqual(readSpecPage(page).rules, [
    { id: 'LAMP-1', text: 'A lamp MUST shine when it is on.', line: 5, heading: 'Lamps' },
    {
      id: 'LAMP-2',
      text: [
        'A lamp SHOULD be:\n\n- small, or flat\n- quiet',
        '| colour | watts |\n| --- | --- |\n| red | 4 |',
        '```text\n**LAMP-3** is no rule\n# nor is this a heading\n```',
        'It MUST NOT hum.',
      ].join('\n\n'),
      line: 7,
      heading: 'Lamps',
    },
    { id: 'LAMP-4', text: 'Off is off.', line: 28, heading: 'Switches' },
  ])
})

test('line ends of Windows change nothing', (t) => {
  t.deepEqual(readSpecPage(page.replaceAll('\n', '\r\n')), readSpecPage(page))
})

test('rows are read by their header; parts are the whole page', (t) => {
  const { rows, parts } = readSpecPage(page)
  t.deepEqual(rows, [{ line: 15, heading: 'Lamps', cells: { colour: 'red', watts: '4' } }])
  t.deepEqual(
    parts.map(({ id }) => id),
    [undefined, 'LAMP-1', 'LAMP-2', undefined, 'LAMP-4'],
  )
  const whole = parts.map(({ id, markdown }) => (id === undefined ? markdown : `**${id}** ${markdown}`))
  t.is(whole.join('\n'), page)
})

test('a report quotes the whole of a rule', (t) => {
  t.regex(formatRule('SESSION-12'), /\(a\)[^]*\(b\)[^]*\(c\)/)
  t.true(formatRule('WIRE-45').includes('\n           | getEphemerals | success'))
  t.deepEqual(readRules('.'), rules())
})
