/**
 * A seed still gives the walks that earlier commits wrote. Each file is the output of that commit's
 * `traces --model NAME --count N --steps 20 --states 300 --seed 7`. Those of 5ab5cf12 are kept where they differ.
 */
// runner: computes, large
import { readdirSync, readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import test from 'ava'
import { service } from '../../spec/service/standard-service.js'
import { main as traces } from '../../src/cli/traces/traces-verb.js'
import { traceCheckWith } from '../../src/compare/traces/check-trace.js'
import { temporaryFile } from '../support/folders.js'
import { kept } from '../support/output.js'

/** The flags that the changelog's upgrade steps name. */
const upgrades: Readonly<Record<string, readonly string[]>> = {
  'fecbd58d watcher': ['--two-tables'],
  '5ab5cf12 client': ['--self-expiry'],
}

const parseLines = (text: string) =>
  text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as { readonly walk?: number })

for (const commit of ['fecbd58d', '5ab5cf12']) {
  const folder = `test/earlier/files/${commit}`

  for (const file of readdirSync(`${folder}/traces`)) {
    const model = file.replace('.ndjson.gz', '')
    test(`a seed gives the walks of ${model} that ${commit} wrote`, async (t) => {
      const [header, ...steps] = parseLines(gunzipSync(readFileSync(`${folder}/traces/${file}`)).toString())
      const args = `--model ${model} --count ${steps.at(-1)!.walk} --steps 20 --states 300 --seed 7`
      const output = kept()
      await traces([...args.split(' '), ...(upgrades[`${commit} ${model}`] ?? [])], output)
      const [ownHeader, ...ownSteps] = parseLines(output.text())
      t.like(ownHeader, header!)
      t.deepEqual(ownSteps, steps)
    })
  }

  test(`WATCHER-54, WATCHER-67: a server's trace of ${commit} is validated by the settings that it records`, async (t) => {
    const lines = readFileSync(`${folder}/watches.ndjson`, 'utf8').split('\n')
    const { write, text } = kept()
    t.is(await traceCheckWith(service, lines, { json: false, write }), 0, text())
  })
}

for (const [machine, guard, flags, hasScenes] of [
  ['session', 'isOverdue', [], false],
  ['session', 'isOverdue', ['--scenes'], true],
  ['acl', 'schemeIsIp', [], true],
  ['acl', 'schemeIsIp', ['--no-scenes'], false],
] as const)
  test(`walks of the service with a changed ${[machine, ...flags].join(' ')} have ${hasScenes ? '' : 'no '}scenes`, async (t) => {
    const change = `${machine}: (old) => old.provide({ guards: { ${guard}: () => false } })`
    const text = `export const variant = { id: 'own', title: 'own', forbidden: [], bounds: {}, machines: { ${change} } }`
    const args = '--model service --sessions 1 --count 5 --states 20 --variant'.split(' ')
    const output = kept()
    await traces([...args, temporaryFile(t, 'own.mjs', text), ...flags], output)
    t.is(output.text().includes('"name":"setUp"'), hasScenes)
    if (!hasScenes) t.regex(output.text(), /"name":"connect"/)
  })

test('walks of lease have stalls and releases only with their flags', async (t) => {
  for (const flags of [[], ['--stalls', '--releases']]) {
    const output = kept()
    await traces([...'--model lease --count 20 --states 300'.split(' '), ...flags], output)
    for (const event of [/"event":\{[^}]*"stalls"/, /"name":"release"/])
      t.is(event.test(output.text()), flags.length > 0)
  }
})
