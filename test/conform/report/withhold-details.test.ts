/** Reports that a workflow uploads don't show how a server was harmed, and still serve as baselines. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import type { Deviation } from '../../../src/conform/suite/oracle/deviation.js'
import type { Result } from '../../../src/conform/suite/result.js'
import { temporaryFolder } from '../../support/folders.js'
import { baseline, fails, jsonBaseline, report } from './runs.js'

function failing(mark: 'destructive' | '', more: Partial<Deviation> = {}): Result {
  const [of] = parseCases(`# TREE-49: a case\n${mark}\na: create /sent\na: delete /sent`, 'own.txt')
  const deviation = { line: 3, code: 'wrong /seen', cause: 'at /seen', allowed: ['no /seen'], ...more }
  return { ...fails(of!.name, 'it has /seen', deviation), case: of!, transcript: ['> a: create /sent'] }
}

function uploads(t: ExecutionContext, result: Result, args: readonly string[] = []): string[] {
  const [folder, formats] = [temporaryFolder(t), ['html', 'junit', 'tap']]
  const flags = formats.flatMap((format) => [`--${format}`, join(folder, format)])
  const { text } = report([result], ['--json', ...flags, ...args])
  return [text, ...formats.map((format) => readFileSync(join(folder, format), 'utf8'))]
}

test('only the terminal has the details of a destructive case', (t) => {
  const earlier = baseline(t, [failing('', { line: 4 })])
  for (const text of uploads(t, failing('destructive'), earlier)) t.notRegex(text, / \/(sent|seen)/)
  for (const text of [report([failing('destructive')]).text, ...uploads(t, failing(''))])
    t.regex(text, / \/sent/)
})

test('no upload has the requests of any other case that has stopped the server', (t) => {
  for (const text of uploads(t, failing('', { rule: 'WIRE-44' }))) t.notRegex(text, / \/sent/)
})

test('a report without details is still a baseline', (t) => {
  t.is(report([failing('destructive')], jsonBaseline(t, [failing('destructive')])).code, 0)
})

test('a failure without details keeps its level', (t) => {
  const late = failing('destructive', { rule: 'SERVICE-60', code: 'not-reaped' })
  t.notRegex(report([late], ['--json']).text, /"level": "must"/)
})
