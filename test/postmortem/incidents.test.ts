/** `postmortem` names known bugs from the folders that Apache's servers have left. */
import { readdirSync } from 'node:fs'
import test from 'ava'
import { archiveOf, incidents } from './known-incidents.js'
import { reportOf } from './run-postmortem.js'

for (const [name, sentence] of Object.entries(incidents))
  test.serial(`${name} is recognized from its folders`, async (t) => {
    const report = await reportOf(archiveOf(name))
    t.regex(report.sentence, sentence)
    t.is(report.verdict, 'fault')
    t.not(report.advice.length, 0)
  })

test('every kept incident has its sentence', (t) => {
  t.deepEqual(
    readdirSync('test/postmortem/incidents').sort(),
    Object.keys(incidents)
      .map((name) => `${name}.tar.xz`)
      .sort(),
  )
})
