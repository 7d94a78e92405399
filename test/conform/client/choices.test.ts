/** Where a rule with MAY leaves the choice, the report lists what the client does. */
// runner: computes
import test from 'ava'
import { choicesOf, type Result, skipped } from '../../../src/conform/suite/result.js'
import { formatReport } from '../../../src/conform/suite/report/terminal-report.js'
import { readSpecEdition } from '../../../src/base/io/read-rules.js'
import { noPaint } from '../../../src/base/text/colors.js'
import { unsuitable } from '../../../src/conform/suite/skip.js'

const lost = { rule: 'CLIENT-81', text: 'reads fail with ConnectionLoss' }
const dropped = { rule: 'CLIENT-82', text: 'watches end with the connection' }
const next = { rule: 'CLIENT-80', text: 'the application opens the next session' }

const resultWith = (...choices: Result['choices'] & object): Result => ({
  ...skipped(
    { kind: 'steps', name: 'x', rules: [], file: '', source: undefined, destructive: undefined, steps: [] },
    unsuitable('no reason'),
  ),
  outcome: 'passed',
  choices,
})

test('choices are no failures, and are listed once', (t) => {
  const results = [resultWith(lost, dropped), resultWith(lost), resultWith(next)]
  t.deepEqual(choicesOf(results), [lost, dropped, next])
  const report = { subject: 'x', target: {}, results, waivers: new Map(), seconds: 1 }
  const text = formatReport({ ...report, verdict: 'conformant' }, { width: 80, paint: noPaint })
  t.is(
    text,
    'CLIENT-81 leaves a choice: reads fail with ConnectionLoss\n' +
      'CLIENT-82 leaves a choice: watches end with the connection\n' +
      'CLIENT-80 leaves a choice: the application opens the next session\n' +
      `tested against edition ${readSpecEdition()} of the spec; --details lists what was skipped or not tested\n` +
      'x: conformant. 3 cases passed, 0 failed, 0 skipped, 1.0 s\n',
  )
})
