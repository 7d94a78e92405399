/** Variants that break the steps to a model's first state. */
// runner: large
import test from 'ava'
import { engine } from '../../../src/check/io/engine.js'
import { checkWith } from '../../../src/cli/check/check-command.js'
import { temporaryFile } from '../../support/folders.js'
import { runCliCommand } from '../../support/output.js'

const variantWith = (action: string): string => `import { assign } from 'xstate'
import { send } from 'zoospec/spec/broadcast/effects'
import { newLeader, sendSynchronization } from 'zoospec/spec/broadcast/leader-actions'
import { provide } from 'zoospec/variant'
const actions = { sendSynchronization: assign(({ context, event }) => ${action}) }
export const variant = { id: 'x', title: 'x', forbidden: [], bounds: {}, machines: { leader: provide({ actions }) } }`

const mistakes = [
  [
    'reconfiguration',
    'sendSynchronization(send(context, event.to, newLeader(context)), event)',
    'has no rule for NEWLEADER',
  ],
  ['restoration', "{ throw new Error('on purpose') }", 'on purpose'],
  ['answers', 'context', 'has not ended'],
] as const

for (const [model, action, reason] of mistakes)
  test(`a variant that breaks the start of the model ${model} gets a verdict: ${reason}`, async (t) => {
    const args = ['--variant', temporaryFile(t, 'x.mjs', variantWith(action)), '--model', model]
    const { code, text } = await runCliCommand((output) =>
      checkWith(engine, args, output, new AbortController().signal),
    )
    t.is(code, 2)
    t.regex(
      text.replaceAll(/\s+/g, ' '),
      new RegExp(`synchronization fails: .*${reason}.*verdict on x: failed`),
    )
  })

test('a variant whose first context throws gets a verdict', async (t) => {
  const variant = `import { patch } from 'zoospec/variant'
const election = patch({ context() { throw new Error('on purpose') } })
export const variant = { id: 'x', title: 'x', forbidden: [], bounds: {}, machines: { election } }`
  const args = ['--variant', temporaryFile(t, 'x.mjs', variant), '--model', 'election']
  const { code, text } = await runCliCommand((output) =>
    checkWith(engine, args, output, new AbortController().signal),
  )
  t.is(code, 2)
  t.regex(text, /on purpose[^]*verdict on x: failed/)
})
