/** Reads and writes counterexamples as JSON, and validates each field. It also reads the first version of the format. */
import * as v from 'valibot'
import { anyObject, checkShape, exactFields, integer, someFields } from '../../base/text/check-shape.js'
import type { Counterexample } from '../model/counterexample.js'
import { InputError } from '../model/input-error.js'

export const format = 'zoospec-counterexample/2'

export function writeJson(counterexample: Counterexample): string {
  return `${JSON.stringify(counterexample, null, 2)}\n`
}

const text = v.string()
const list = v.array(v.unknown())
const unchecked = v.optional(v.unknown())

const header = someFields({ format: v.picklist([format, 'zoospec-counterexample/1'], `"${format}"`) })

const shape = exactFields({
  format: text,
  request: exactFields({ model: text, bounds: anyObject(), variant: v.optional(text) }),
  processes: v.array(text),
  violation: exactFields({
    kind: v.picklist(['invariant', 'deadlock', 'goal', 'error']),
    rule: text,
    name: text,
    found: text,
  }),
  start: anyObject(),
  steps: v.array(
    exactFields({
      action: v.unknown(),
      text,
      rules: list,
      process: unchecked,
      messages: list,
      changes: list,
    }),
  ),
  opening: unchecked,
  loop: v.optional(integer(1, Infinity, 'the number of a step')),
  end: unchecked,
})

/** Throws an {@link InputError} that names the field that is wrong. */
export function readJson(json: string, file: string): Counterexample {
  let value: unknown
  try {
    value = JSON.parse(json)
  } catch (error) {
    throw new InputError(`${file}: ${(error as Error).message}`, { cause: error })
  }
  // Another format has other fields, so its name is the better message.
  for (const each of [header, shape])
    checkShape(each, value, 'the file', (message) => new InputError(`${file}: ${message}`))
  const read = value as Counterexample
  return { ...read, steps: read.steps.map((step) => ({ ...step, action: currentActionName(step.action) })) }
}

/** Maps names of actions in files of earlier versions to the current ones. */
const names: Readonly<Record<string, string>> = { past: 'find' }

export function currentActionName(action: unknown): unknown {
  const step = Object(action) as { readonly kind?: unknown; readonly action?: { readonly do?: unknown } }
  const name = step.kind === 'world' ? step.action?.do : undefined
  if (typeof name !== 'string' || !Object.hasOwn(names, name)) return action
  return { ...step, action: { ...step.action, do: names[name] } }
}
