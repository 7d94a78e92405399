/** The flags of the models' bounds, and their help, for `check` and `traces`. */
import { existsSync } from 'node:fs'
import { nearest } from '../../base/text/nearest-name.js'
import { alignColumns, wrapWords } from '../../base/text/wrap-lines.js'
import { isModelFile, isProcedureFile, boundsOf, type ModelOption } from '../../check/model/model-options.js'
import { OptionError } from '../../check/plan/check-options.js'
import * as flag from '../arguments/flag.js'
import type { FlagTable, RawFlags } from '../arguments/syntax.js'
import { UsageError } from '../usage.js'

const helpWidth = 100

export function boundFlags(models: readonly ModelOption[]): FlagTable {
  const flags: Record<string, flag.Flag> = {}
  for (const [name, { about, default: initial, min = 0, max }] of Object.entries(boundsOf(models))) {
    if (typeof initial === 'number')
      flags[name] = { ...flag.whole('N', about, { min, max }), isUnlisted: true }
    else flags[name] = flags[`no-${name}`] = { ...flag.toggle(about), isUnlisted: true }
  }
  return flags
}

/** The bounds that the flags of {@link boundFlags} have set. */
export function readBounds(
  given: RawFlags,
  models: readonly ModelOption[],
): Record<string, number | boolean> {
  const bounds: Record<string, number | boolean> = {}
  for (const [name, { default: usual }] of Object.entries(boundsOf(models))) {
    const value = given.get(name)
    if (value !== undefined) bounds[name] = value === true ? value : Number(value)
    if (typeof usual === 'boolean' && given.has(`no-${name}`)) bounds[name] = false
  }
  return bounds
}

/** Runs the planning, whose errors about options need the command's help. */
export async function withUsageErrors<Result>(plan: () => Result | Promise<Result>): Promise<Result> {
  try {
    return await plan()
  } catch (error) {
    throw error instanceof OptionError ? new UsageError(error.message) : error
  }
}

/** The bounds of the model that `--model` names, or else the list of models. @param ofFile the bounds of a user's file */
export function formatModelHelp(
  args: readonly string[],
  models: readonly ModelOption[],
  ofFile?: (file: string) => ModelOption,
): string {
  // The parser would refuse an unfinished command line, which still gets its help.
  const words = args.flatMap((argument) => argument.split(/(?<=^--model)=/))
  const name = words.findLast((word, at) => words[at - 1] === '--model' && !word.startsWith('-')) ?? ''
  const model = isModelFile(name) ? ofFile?.(name) : models.find((each) => each.name === name)
  if (model !== undefined) return formatBounds(model)
  const names = models.map((each) => each.name)
  const meant = nearest(name, names)
  return [
    ...wrapWords(`Models: ${names.join(', ')}.`, helpWidth),
    name === '' || isModelFile(name)
      ? '--model NAME --help describes a model, and lists its bounds: limits on its size, such as --servers N.'
      : `There is no model ${name}${meant ? `; did you mean ${meant}?` : ''}`,
  ].join('\n')
}

function formatBounds(model: ModelOption): string {
  const rows = Object.entries(model.bounds).map(([name, { about, default: initial }]) =>
    typeof initial === 'number'
      ? [`  --${name} N`, `${about} (default ${initial})`]
      : [`  --${name}`, `${about} (default ${initial ? 'on' : 'off'}; --no-${name} turns it off)`],
  )
  return [...wrapWords(`Bounds of ${model.name}: ${model.about}`, helpWidth), ...alignColumns(rows)].join(
    '\n',
  )
}

/** Names the flag that is missing before a model or a file. */
export function adviseFlag(argument: string, models: readonly ModelOption[]): string | undefined {
  if (isProcedureFile(argument) || models.some(({ name }) => name === argument))
    return `did you mean --model ${argument}?`
  if (!isModelFile(argument) && !existsSync(argument)) return undefined
  return `did you mean --variant ${argument}? A model of your own needs --model`
}
