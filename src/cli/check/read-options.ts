/** Turns the flags of `zoospec check` into the options of its plan. */
import { fileModels } from '../../check/io/engine.js'
import type { ModelOption } from '../../check/model/model-options.js'
import type { PlanOptions } from '../../check/plan/check-options.js'
import { readMerged } from '../part/merged-report.js'
import { UsageError } from '../usage.js'
import type { CheckFlags } from './check-syntax.js'
import { readBounds } from './model-flags.js'

/** Throws a {@link UsageError}, or an `InputError` about the file of `--after`. */
export function readOptions(flags: CheckFlags, models: readonly ModelOption[]): PlanOptions {
  const {
    given,
    variant,
    model,
    upgrade,
    out,
    proof,
    minutes,
    depth,
    states,
    walk,
    guided,
    workers,
    checkpoint,
    resume,
    all,
  } = flags
  const undone = given.keys().find((name) => given.has(`no-${name}`))
  if (undone !== undefined) throw new UsageError(`--${undone} has no effect with --no-${undone}`)
  return {
    variant,
    model,
    upgrade,
    out,
    proof,
    minutes,
    depth,
    states,
    walk,
    guided,
    workers,
    checkpoint,
    resume,
    all,
    bounds: readBounds(given, [...models, ...Object.values(fileModels)]),
    boundsList: flags.bounds,
    noBeyond: flags['no-beyond'],
    noApache: flags['no-apache'],
    onlyApache: flags['only-apache'],
    raiseBounds: flags['raise-bounds'],
    maxViolations: flags['max-violations'],
    maxMemory: flags['max-memory'],
    // After earlier walks, the default is the next unused seed.
    seed: given.has('seed') ? flags.seed : undefined,
    earlier: flags.after === undefined ? undefined : readEarlierWalks(flags.after),
    format: flags.json ? 'json' : flags.verbose ? 'verbose' : 'brief',
    isShared: flags.shard !== undefined,
    isCluster: flags.cluster !== undefined,
  }
}

function readEarlierWalks(file: string): PlanOptions['earlier'] {
  const { walked = {}, run } = readMerged(file, 'check', 'walk')
  return { walked, nextSeed: Number(run.flags['seed']) + 1 }
}
