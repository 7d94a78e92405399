/** Turns the command line of `zoospec check` into models, bounds and options. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join, parse } from 'node:path'
import type { WalkedSteps } from '../../base/shards/walked-steps.js'
import { decodeText } from '../../base/text/decode-text.js'
import type { PlannedCheck } from '../../check/io/planned-check.js'
import { smallestFirst } from '../../check/larger-bounds/state-growth.js'
import type { ModelRequest } from '../../check/model/counterexample.js'
import { isFinalPass } from '../../check/model/final-pass.js'
import type { ModelOption } from '../../check/model/model-options.js'
import { hasComparedModel } from '../../check/proof/within-proof.js'
import { readMerged } from '../part/merged-report.js'
import { UsageError } from '../usage.js'
import type { CheckFlags } from './check-syntax.js'
import {
  besideReplicas,
  changesNothing,
  givenVariant,
  modelRequests,
  newServersAlone,
  remainingRequests,
  replicasRequests,
} from './model-requests.js'

export interface CheckPlan extends PlannedCheck {
  readonly out: string | undefined
  readonly json: boolean
  /** Whether every model prints its entire summary, and a counterexample every value. */
  readonly verbose: boolean
  /** Whether counterexamples show every step. */
  readonly all: boolean
}

/** Plans a check for the flags; for each variant if `--variant` names a folder. Throws a {@link UsageError}, or an error about a variant's file. */
export async function planChecks(
  flags: CheckFlags,
  models: readonly ModelOption[],
): Promise<readonly CheckPlan[]> {
  const plans: CheckPlan[] = []
  for (const file of variantFiles(flags.variant))
    plans.push(await planCheck({ ...flags, variant: file }, models))
  return plans.length > 0 ? plans : [await planCheck(flags, models)]
}

async function planCheck(flags: CheckFlags, models: readonly ModelOption[]): Promise<CheckPlan> {
  const given = await givenVariant(flags)
  const { upgrade, ...bounds } = given?.bounds ?? {}
  const variant = given && { ...given, bounds }
  const isUpgrade = flags.upgrade || upgrade === true
  const replicas = isUpgrade ? replicasRequests(flags, variant!) : []
  // No other model has anything to check if only the old version or the types of transactions differ from the spec.
  const asked =
    replicas.length > 0 && changesNothing(variant!)
      ? [newServersAlone(replicas[0]!, flags, models)]
      : modelRequests(replicas.length > 0 ? besideReplicas(flags, variant!) : flags, models, variant)
  const requests = variant === undefined ? smallestFirst(asked) : finalPassLast(asked, models)
  const earlier = flags.after === undefined ? undefined : earlierWalks(flags.after)
  if (flags.proof && !hasComparedModel(requests))
    throw new UsageError(
      '--proof compares the models ensemble and reconfiguration with the proof, and this check runs another; add --model ensemble for a change of server, leader or follower',
    )
  const { checkpoint, depth, states, 'max-memory': memory } = flags
  return {
    requests,
    ...(variant === undefined
      ? {}
      : { variant, remaining: isUpgrade ? [] : remainingRequests(flags, models, variant, asked) }),
    options: {
      walk: flags.walk,
      ...(flags.guided ? { guided: true } : {}),
      seed: earlier === undefined || flags.given.has('seed') ? flags.seed : earlier.next,
      ...(earlier === undefined ? {} : { earlier: earlier.walked }),
      workers: flags.workers ?? availableParallelism(),
      ...(checkpoint === undefined ? {} : { checkpoint }),
      resume: flags.resume,
      maxViolations: flags['max-violations'],
      ...(depth === undefined ? {} : { depth }),
      ...(states === undefined ? {} : { states }),
      ...(memory === undefined ? {} : { memoryLimit: memory * 1e6 }),
    },
    out: flags.out,
    json: flags.json,
    verbose: flags.verbose,
    ...(flags['raise-bounds'] ? { minutes: flags.minutes } : {}),
    beyond: !flags['no-beyond'] && !isUpgrade,
    ...(isUpgrade && {
      upgrade: { flagged: [...flags.given.keys()], hasWalks: !flags['no-beyond'], replicas },
    }),
    apache: !flags['no-apache'],
    proof: flags.proof,
    isShared: flags.shard !== undefined,
    all: flags.all,
  }
}

function finalPassLast(
  requests: readonly ModelRequest[],
  models: readonly ModelOption[],
): readonly ModelRequest[] {
  const turnOf = ({ model }: ModelRequest) => Number(isFinalPass(model, models))
  return requests.toSorted((a, b) => turnOf(a) - turnOf(b))
}

interface EarlierWalks {
  /** By model. */
  readonly walked: Readonly<Record<string, WalkedSteps>>
  /** The first seed that wasn't used. */
  readonly next: number
}

/** Reads which steps earlier random walks took. Throws an `InputError` for another file. */
function earlierWalks(file: string): EarlierWalks {
  const { walked = {}, run } = readMerged(file, 'check', 'walk')
  return { walked, next: Number(run.flags['seed']) + 1 }
}

const exportsVariant = /\bexport\s+(?:const|let|var)\s+variant\b|\bexport\s*\{[^}]*\bvariant\b/
const exportsOtherName = /\bexport\s+(?:default|const\s+\w+\s*=)\s*defineVariant\(/

/**
 * The variants in the folder that `--variant` names.
 * Sorted by name; files that export no variant are left out. Empty if the flag names no folder. Throws a {@link UsageError}.
 */
function variantFiles(folder: string | undefined): readonly string[] {
  if (folder === undefined || statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) return []
  const sources = readdirSync(folder)
    .filter((name) => /(?<!\.d)\.[mc]?[jt]s$/.test(name))
    .sort()
    .map((name) => join(folder, name))
    .map((file) => ({ file, text: decodeText(readFileSync(file)) }))
  const isImported = (file: string) => sources.some(({ text }) => text.includes(`./${parse(file).name}.`))
  // Loading refuses a variant under another name, unless it is only a part of another variant.
  const files = sources
    .filter(
      ({ file, text }) => exportsVariant.test(text) || (exportsOtherName.test(text) && !isImported(file)),
    )
    .map(({ file }) => file)
  if (files.length > 0) return files
  throw new UsageError(`--variant: no file in ${folder} exports a variant`)
}
