/** Reads and writes counterexamples as JSON, and validates each field. It also reads the first version of the format. */
import type { Counterexample } from '../model/counterexample.js'
import { didYouMean, InputError } from '../model/input-error.js'
import { isFields } from '../values/canonical.js'

export const format = 'zoospec-counterexample/2'
const formats: readonly unknown[] = [format, 'zoospec-counterexample/1']

export function writeJson(counterexample: Counterexample): string {
  return `${JSON.stringify(counterexample, null, 2)}\n`
}

/** The fields of each part. Any other name is a mistake. */
const known = {
  'the file': ['format', 'request', 'processes', 'violation', 'start', 'steps', 'opening', 'loop', 'end'],
  request: ['model', 'bounds', 'variant'],
  violation: ['kind', 'rule', 'name', 'found'],
  step: ['action', 'text', 'rules', 'process', 'messages', 'changes'],
}

/** Throws an {@link InputError} that names the field that is wrong. */
export function readJson(text: string, file: string): Counterexample {
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch (error) {
    throw new InputError(`${file}: ${(error as Error).message}`, { cause: error })
  }
  const wrong = (field: string, expected: string): never => {
    throw new InputError(`${file}: ${field} must be ${expected}`)
  }
  const record = (field: string, found: unknown): Record<string, unknown> =>
    isFields(found) ? found : wrong(field, 'an object')
  const isText = (field: string, found: unknown) => {
    if (typeof found !== 'string') wrong(field, 'text')
  }
  const list = (field: string, found: unknown): readonly unknown[] =>
    Array.isArray(found) ? found : wrong(field, 'a list')

  const noneElse = (field: string, found: Record<string, unknown>, names: readonly string[]) => {
    const [other] = Object.keys(found).filter((name) => !names.includes(name))
    if (other !== undefined)
      throw new InputError(`${file}: ${field} has no ${other}${didYouMean(other, names)}`)
  }

  const top = record('the file', value)
  if (!formats.includes(top['format'])) {
    const found = top['format'] === undefined ? 'it has none' : `it is ${JSON.stringify(top['format'])}`
    wrong('format', `"${format}" (${found})`)
  }
  noneElse('the file', top, known['the file'])
  const request = record('request', top['request'])
  noneElse('request', request, known.request)
  isText('request.model', request['model'])
  record('request.bounds', request['bounds'])
  if (request['variant'] !== undefined) isText('request.variant', request['variant'])
  list('processes', top['processes']).forEach((name, at) => isText(`processes[${at}]`, name))
  const violation = record('violation', top['violation'])
  noneElse('violation', violation, known.violation)
  for (const field of known.violation) isText(`violation.${field}`, violation[field])
  if (!['invariant', 'deadlock', 'goal', 'error'].includes(String(violation['kind'])))
    wrong('violation.kind', 'invariant, deadlock, goal or error')
  record('start', top['start'])
  list('steps', top['steps']).forEach((found, at) => {
    const step = record(`steps[${at}]`, found)
    noneElse(`steps[${at}]`, step, known.step)
    if (!('action' in step)) wrong(`steps[${at}].action`, 'given')
    isText(`steps[${at}].text`, step['text'])
    for (const field of ['rules', 'messages', 'changes']) list(`steps[${at}].${field}`, step[field])
  })
  const { loop } = top
  if (loop !== undefined && !(Number.isInteger(loop) && Number(loop) > 0))
    wrong('loop', 'the number of a step')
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
