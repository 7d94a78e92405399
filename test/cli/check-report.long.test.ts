/** `zoospec check --out`: the report, on the real engine. */
// runner: alone
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { marked } from 'marked'
import { fenced, markdownText } from '../../src/base/text/markdown-text.js'
import { engine } from '../../src/check/io/engine.js'
import { checkWith } from '../../src/cli/check/check-command.js'
import { diffWith } from '../../src/cli/diff/diff-command.js'
import { temporaryFolder } from '../support/folders.js'
import { kept } from '../support/output.js'

const never = new AbortController().signal
const ackEarly = 'docs/examples/ack-early.ts'
const small = '--servers 2 --epochs 1 --crashes 0 --workers 1 --no-beyond'.split(' ')

test('a violation that four models find is printed once, and reported with the change and its step', async (t) => {
  const out = temporaryFolder(t)
  const output = kept()
  t.is(await checkWith(engine, ['--variant', ackEarly, ...small, '--out', out], output, never), 1)
  t.is(output.text().match(/^violated after step/gm)?.length, 1)
  t.regex(output.text(), /^The check of reconfiguration, restoration and answers .* BROADCAST-77/m)
  t.regex(
    output
      .text()
      .match(/^ +\d+ .*★.*/gm)!
      .join('\n'),
    /^.*server 2 takes PROPOSAL.*$/,
  )
  t.true(output.text().split('\n').length <= 35, output.text())
  t.notRegex(output.text(), /nothing|collisions|generated/)

  const report = readFileSync(join(out, 'report.md'), 'utf8')
  t.regex(report, /^## ack-early: violated\n/)
  t.regex(report, /actions {2}logOldest, ackLogged -> logOldest/)
  t.regex(report, /t0\["#126; PROPOSAL .*ackAtOnce"\]:::changed/)
  t.regex(report, /-->\|"UPTODATE .*"\| m\d+s0/)
  t.regex(report, /^\| ensemble \| violated \| servers 2, epochs 1, transactions 1, symmetry \|/m)
  t.regex(report, /\*\*not run\*\*.*composed/)
  t.is(report.match(/sequenceDiagram/g)?.length, 1)
  // The leader's steps come after the variant's, and are the spec's own.
  t.regex(report.match(/^ {2}Note .*★.*/gm)!.join('\n'), /^.*server 2 takes PROPOSAL.*$/)
})

test('a folder has one report, and each variant keeps its own counterexample', async (t) => {
  const [folder, out] = [temporaryFolder(t), temporaryFolder(t)]
  const source = readFileSync(ackEarly, 'utf8')
  for (const id of ['one', 'two'])
    writeFileSync(join(folder, `${id}.ts`), source.replace("'ack-early'", `'${id}'`))
  await checkWith(engine, ['--variant', folder, '--model', 'ensemble', ...small, '--out', out], kept(), never)
  const report = readFileSync(join(out, 'report.md'), 'utf8')
  t.regex(report, /\| one \| violated \| BROADCAST-77 \|\n\| two \| violated/)
  const files = [...report.matchAll(/\[scenario\]\((.*?)\)/g)].map(([, file]) =>
    readFileSync(join(out, file!), 'utf8'),
  )
  t.deepEqual(
    files.map((text) => /(one|two)\.ts/.exec(text)?.[1]),
    ['one', 'two'],
  )
})

test('a check that is interrupted at once reports that nothing was checked', async (t) => {
  const out = temporaryFolder(t)
  t.is(await checkWith(engine, ['--variant', ackEarly, '--out', out], kept(), AbortSignal.abort()), 3)
  t.regex(
    readFileSync(join(out, 'report.md'), 'utf8'),
    /^## ack-early: unfinished\n[^]*\| ensemble \| not checked/,
  )
})

test("users' text stays text", (t) => {
  const text =
    '<b>x</b> *a* _b_ `c` [d](e) a|b\n# f https://example.org www.example.org @all #1 :smile: $x$ &amp;'
  const html = marked(`| a |\n| - |\n| ${markdownText(text)} |`, { async: false })
  const cell = /<td>(.*)<\/td>/.exec(html)![1]!
  t.notRegex(cell.replace(/<code>[^<]*<\/code>/g, ''), /[<@#$:]/)
  const shown = cell
    .replace(/<\/?code>/g, '')
    .replace(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)))
  t.is(shown, text.replace('\n', ' '))
  t.deepEqual(
    marked.lexer(fenced('text', '```\n# a')).map(({ type }) => type),
    ['code'],
  )
})

test('diff --out lists only pictures with a change; the other files point to them', async (t) => {
  const out = temporaryFolder(t)
  const output = kept()
  await diffWith(engine, ['spec', ackEarly, '--out', out], output, never)
  t.deepEqual(output.text().match(/diff-\S+/g), ['diff-follower.svg', 'diff-follower.md'])
  t.regex(readFileSync(join(out, 'diff-follower.svg'), 'utf8'), /ackAtOnce/)
  t.regex(
    readFileSync(join(out, 'diff-follower.discovery.svg'), 'utf8'),
    /Nothing differs.*diff-follower\.svg/,
  )
})
