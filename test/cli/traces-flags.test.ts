/** The flags of `zoospec traces` that choose which events its walks contain. */
// runner: computes, large
import test from 'ava'
import { main as traces } from '../../src/cli/traces/traces-command.js'
import { temporaryFile } from '../support/folders.js'
import { kept } from '../support/output.js'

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
