/** `postmortem` names known bugs from the folders that Apache's servers have left. */
// runner: large
import { readdirSync } from 'node:fs'
import { sep } from 'node:path'
import test from 'ava'
import { temporaryFolder } from '../support/folders.js'
import { archiveOf, incidents } from './known-incidents.js'
import { reportOf, run } from './run-postmortem.js'

for (const [name, sentence] of Object.entries(incidents))
  test.serial(`${name} is recognized from its folders`, async (t) => {
    const report = await reportOf(archiveOf(name))
    t.regex(report.sentence, sentence)
    t.is(report.verdict, 'fault')
    t.not(report.advice.length, 0)
  })

for (const [name, other] of [
  ['pending-members', '3-4'],
  ['forgotten-members', '3-4-5'],
] as const)
  test.serial(`${name}: the story has both creations of the lock, and both sides are saved`, async (t) => {
    const { story } = await reportOf(archiveOf(name), '--path', '/lock')
    t.deepEqual(story!.changes.map(({ servers }) => servers.join('-')).sort(), ['1-2', other])
    const { text } = await run(archiveOf(name), '--recover', temporaryFolder(t))
    for (const side of ['1-2', other])
      t.regex(
        text.replaceAll(sep, '/'),
        new RegExp(`servers-${side}/transactions.ndjson.*\\n.*servers-${side}/snapshot`),
      )
  })

test('every kept incident has its sentence', (t) => {
  t.deepEqual(
    readdirSync('test/postmortem/incidents').sort(),
    Object.keys(incidents)
      .map((name) => `${name}.tar.xz`)
      .sort(),
  )
})
