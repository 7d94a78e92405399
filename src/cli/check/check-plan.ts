/** Turns the command line of `zoospec check` into models, bounds and options. */
import { availableParallelism } from 'node:os'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { Variant } from '../../../spec/variants/variant.js'
import type { CheckOptions } from '../../check/io/engine.js'
import { smallestFirst } from '../../check/larger-bounds/state-growth.js'
import type { ModelRequest } from '../../check/model/counterexample.js'
import type { ModelOption } from '../../check/model/model-options.js'
import { checkWritableFolder } from '../arguments/output-files.js'
import { type Flags, UsageError } from '../usage.js'
import { readWhole } from '../arguments/whole-number.js'
import type { WalkedSteps } from '../../base/shards/walked-steps.js'
import { readMerged } from '../part/merged-report.js'
import { decodeText } from '../../base/text/decode-text.js'
import { checkHelpFor } from './check-help.js'
import { givenVariant, modelRequests } from './model-requests.js'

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
  /** Whether leaving the proof decides the exit code. */
  readonly proof: boolean
  /** Whether other processes share the work. */
  readonly isShared: boolean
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
  if (
    flags.has('guided') &&
    (!flags.has('walk') || ['shard', 'report', 'after', 'depth'].some((name) => flags.has(name)))
  )
    throw new UsageError(
      "--guided needs --walk. It takes one walk, so it can't be combined with --shard, --report, --after or --depth",
      help,
    )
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
  if (flags.has('proof')) requireWholeEnsemble(flags, requests, help)
  const depth = whole('depth', 1)
  const states = whole('states', 1)
  const memory = whole('max-memory', 100)
  return {
    requests,
    ...(variant === undefined ? {} : { variant }),
    options: {
      walk: flags.has('walk'),
      ...(flags.has('guided') ? { guided: true } : {}),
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
    proof: flags.has('proof'),
    isShared: flags.has('cluster') || flags.has('shard'),
    all: flags.has('all'),
  }
}

function requireWholeEnsemble(flags: Flags, requests: readonly ModelRequest[], help: string): void {
  const partial = ['walk', 'depth', 'states', 'checkpoint', 'cluster', 'shard'].find((name) =>
    flags.has(name),
  )
  if (partial !== undefined)
    throw new UsageError(
      `--proof explores every state in one run; it can't be combined with --${partial}`,
      help,
    )
  if (requests.every(({ model }) => model !== 'ensemble'))
    throw new UsageError(
      '--proof compares the model ensemble with the proof, and this check runs another; add --model ensemble for a change of server, leader or follower',
      help,
    )
}

interface EarlierWalks {
  /** By model. */
  readonly walked: Readonly<Record<string, WalkedSteps>>
  /** The first seed that wasn't used. */
  readonly next: number
}

/**
 * Reads which steps earlier random walks took, for `check --walk --after`.
 * Undefined without the flag. Throws an {@link InputError} for another file.
 */
function earlierWalks(flags: Flags, help: string): EarlierWalks | undefined {
  const file = flags.get('after')
  if (typeof file !== 'string') return undefined
  if (!flags.has('walk'))
    throw new UsageError('--after needs --walk: only random walks continue from others', help)
  const { walked = {}, run } = readMerged(file, 'check', 'walk')
  return { walked, next: Number(run.flags['seed']) + 1 }
}

const exportsVariant = /\bexport\s+(?:const|let|var)\s+variant\b|\bexport\s*\{[^}]*\bvariant\b/

/**
 * The variants in the folder that `--variant` names.
 * Sorted by name; files that export no variant are left out. Empty if the flag names no folder. Throws a {@link UsageError}.
 */
function variantFiles(flags: Flags, help: string): readonly string[] {
  const folder = flags.get('variant')
  if (typeof folder !== 'string' || statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    return []
  const files = readdirSync(folder)
    .filter((name) => /(?<!\.d)\.[mc]?[jt]s$/.test(name))
    .sort()
    .map((name) => join(folder, name))
    .filter((file) => exportsVariant.test(decodeText(readFileSync(file), file)))
  if (files.length > 0) return files
  throw new UsageError(`--variant: no file in ${folder} exports a variant`, help)
}
