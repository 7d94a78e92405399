/** Validates the options of `zoospec/check`, as the command's parser validates its flags. */
import * as v from 'valibot'
import { anyObject, checkShape, exactFields, integer } from '../../base/text/check-shape.js'
import { findConflict } from '../../base/text/flag-constraints.js'
import { boundsOf, isModelFile, type ModelOption } from '../model/model-options.js'
import { type CheckOptions, conflicts, numberOptions, OptionError } from './check-options.js'

const text = v.optional(v.string())
const toggle = v.optional(v.boolean())
const count = (min = 1, max?: number) => v.optional(integer(min, max))
const bound = v.union([v.number(), v.boolean(), v.string()], 'a number, text, true or false')

const schema = exactFields({
  variant: text,
  model: text,
  bounds: v.optional(v.pipe(anyObject(), v.record(v.string(), bound))),
  upgrade: toggle,
  out: text,
  noBeyond: toggle,
  noApache: toggle,
  onlyApache: toggle,
  proof: toggle,
  raiseBounds: toggle,
  minutes: count(),
  depth: count(),
  states: count(),
  maxViolations: count(),
  walk: toggle,
  guided: toggle,
  seed: count(numberOptions.seed.min),
  workers: count(),
  maxMemory: count(numberOptions.maxMemory.min),
  checkpoint: text,
  resume: toggle,
  all: toggle,
  signal: v.optional(v.instance(AbortSignal, 'an AbortSignal')),
} satisfies Record<keyof CheckOptions, v.GenericSchema>)

const toError = (message: string) => new OptionError(message)

/** Throws an {@link OptionError} for an unknown option, a wrong value, or options that don't go together. */
export function validateOptions(options: unknown): void {
  const flags = Object.entries(checkShape(schema, options, 'the argument of check', toError))
    .filter(([, value]) => value !== undefined && value !== false)
    .map(([name]) => name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`))
  const conflict = findConflict(conflicts, flags)
  if (conflict !== undefined) throw new OptionError(conflict)
}

/** Throws an {@link OptionError} for a value that a bound can't have. The planning refuses unknown names, and a file has its own. */
export function validateBounds({ model = '', bounds }: CheckOptions, models: readonly ModelOption[]): void {
  if (isModelFile(model)) return
  const known = Object.entries(boundsOf(models)).map(([name, { default: usual, min = 0, max }]) => [
    name,
    typeof usual === 'boolean' ? toggle : count(min, max),
  ])
  checkShape(
    v.object({ bounds: v.optional(v.object(Object.fromEntries(known))) }),
    { bounds },
    'bounds',
    toError,
  )
}
