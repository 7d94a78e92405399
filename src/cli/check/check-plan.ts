/** Turns the command line of `zoospec check` into models, bounds and options. */
import { availableParallelism } from 'node:os'
import type { Variant } from '../../../spec/variants/variant.js'
import type { CheckOptions } from '../../check/io/engine.js'
import { smallestFirst } from '../../check/larger-bounds/state-growth.js'
import type { ModelRequest } from '../../check/model/counterexample.js'
import type { ModelOption } from '../../check/model/model-options.js'
import { checkHelpFor } from './check-help.js'
import { earlierWalks } from './earlier-walks.js'
import { givenVariant, modelRequests } from './model-requests.js'
import { checkWritableFolder } from '../arguments/output-files.js'
import { type Flags, UsageError } from '../usage.js'
import { variantFiles } from './variant-files.js'
import { readWhole } from '../arguments/whole-number.js'

/** The default of `--minutes`. */
const defaultMinutes = 5

export interface CheckPlan {
  readonly requests: readonly ModelRequest[]
  readonly variant?: Variant
  readonly options: CheckOptions
  readonly out: string | undefined
  readonly json: boolean
  /** The time limit of `--raise-bounds`; absent without it. */
  readonly minutes?: number
  /** Whether a variant is also tried at larger bounds. */
  readonly beyond: boolean
  /** Whether counterexamples show every step. */
  readonly all: boolean
}

/** Plans a check for the flags; for each variant if `--variant` names a folder. Throws a {@link UsageError}, or an error about a variant's file. */
export async function planChecks(
  flags: Flags,
  models: readonly ModelOption[],
): Promise<readonly CheckPlan[]> {
  const plans: CheckPlan[] = []
  for (const file of variantFiles(flags, checkHelpFor(models)))
    plans.push(await planCheck(new Map(flags).set('variant', file), models))
  return plans.length > 0 ? plans : [await planCheck(flags, models)]
}

async function planCheck(flags: Flags, models: readonly ModelOption[]): Promise<CheckPlan> {
  const help = checkHelpFor(models)
  checkWritableFolder(flags, 'out', help)
  checkWritableFolder(flags, 'checkpoint', help)
  const text = (name: string): string | undefined => {
    const value = flags.get(name)
    return typeof value === 'string' ? value : undefined
  }
  const whole = (name: string, least: number): number | undefined => {
    const value = text(name)
    return value === undefined ? undefined : readWhole(value, `--${name}`, help, { least })
  }
  const variant = await givenVariant(flags)
  const asked = modelRequests(flags, models, variant, help)
  const requests = variant === undefined ? smallestFirst(asked) : asked

  const earlier = earlierWalks(flags, help)
  const checkpoint = text('checkpoint')
  if (flags.has('resume') && checkpoint === undefined)
    throw new UsageError('--resume needs --checkpoint DIR', help)
  if (flags.has('seed') && !flags.has('walk'))
    throw new UsageError('--seed needs --walk: nothing else is random', help)
  const raisesBounds = flags.has('raise-bounds') || flags.has('rungs')
  if (flags.has('minutes') && !raisesBounds) throw new UsageError('--minutes needs --raise-bounds', help)
  for (const other of ['walk', 'depth', 'states', 'checkpoint'])
    if (raisesBounds && flags.has(other))
      throw new UsageError(
        `--raise-bounds explores all states at each bound; it can't be combined with --${other}`,
        help,
      )
  if (raisesBounds && flags.has('no-beyond'))
    throw new UsageError("--raise-bounds and --no-beyond can't be combined", help)
  const depth = whole('depth', 1)
  const states = whole('states', 1)
  const memory = whole('max-memory', 100)
  return {
    requests,
    ...(variant === undefined ? {} : { variant }),
    options: {
      walk: flags.has('walk'),
      seed: whole('seed', 0) ?? earlier?.next ?? 1,
      ...(earlier === undefined ? {} : { earlier: earlier.walked }),
      workers: whole('workers', 1) ?? availableParallelism(),
      ...(checkpoint === undefined ? {} : { checkpoint }),
      resume: flags.has('resume'),
      maxViolations: whole('max-violations', 1) ?? 1,
      ...(depth === undefined ? {} : { depth }),
      ...(states === undefined ? {} : { states }),
      ...(memory === undefined ? {} : { memoryLimit: memory * 1e6 }),
    },
    out: text('out'),
    json: flags.has('json'),
    ...(raisesBounds ? { minutes: whole('minutes', 1) ?? defaultMinutes } : {}),
    beyond: !flags.has('no-beyond'),
    all: flags.has('all'),
  }
}
