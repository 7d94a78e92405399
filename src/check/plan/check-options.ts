/** What a user can ask of a check, on the command line or through `zoospec/check`, and which options go together. */
import type { WalkedSteps } from '../../base/shards/walked-steps.js'
import { InputError } from '../model/input-error.js'

/** The flags of `zoospec check`, in camel case. Paths are relative to the working directory. */
export interface CheckOptions {
  /** The file of a variant, which is a change of the protocol. */
  readonly variant?: string | undefined
  /** Checks only this model, which may also be a file with your own. By default, all that apply are checked. */
  readonly model?: string | undefined
  /** Limits on the size of the models, such as `{ servers: 2, symmetry: false }`. They replace the variant's own. */
  readonly bounds?: Readonly<Record<string, number | boolean | string>> | undefined
  /** Checks a rolling upgrade to the variant. It holds only if every order of upgrades and rollbacks is safe. */
  readonly upgrade?: boolean | undefined
  /** A directory for the files of each counterexample, and for `report.md`. */
  readonly out?: string | undefined
  /** Checks a variant only within its own bounds, and skips the larger ones. */
  readonly noBeyond?: boolean | undefined
  /** Checks a change of the broadcast only on zoospec's protocol, and not on Apache's. */
  readonly noApache?: boolean | undefined
  /** Checks a change of the broadcast only on Apache's protocol, and not on zoospec's. */
  readonly onlyApache?: boolean | undefined
  /** Makes the exit code 3 unless the proved protocol allows every explored step. */
  readonly proof?: boolean | undefined
  /** Keeps raising the bounds until a violation is found, or `minutes` have passed. */
  readonly raiseBounds?: boolean | undefined
  /** The time that `raiseBounds` spends on each model; 5 by default. */
  readonly minutes?: number | undefined
  /** Stops at paths of so many steps. */
  readonly depth?: number | undefined
  /** Stops after so many distinct states, or steps of walks. */
  readonly states?: number | undefined
  /** Stops after so many different violations; 1 by default. */
  readonly maxViolations?: number | undefined
  /** Takes random walks instead of exploring every state. They may find a violation, but prove nothing. */
  readonly walk?: boolean | undefined
  /** Continues the walk from the rarest state so far, to reach deep histories. */
  readonly guided?: boolean | undefined
  /** The seed of the walks; 1 by default. */
  readonly seed?: number | undefined
  /** The number of threads; by default, one for each processor. */
  readonly workers?: number | undefined
  /** Stops when the process needs more megabytes; by default, 85 % of the machine's memory. */
  readonly maxMemory?: number | undefined
  /** A directory in which the progress is saved. */
  readonly checkpoint?: string | undefined
  /** Continues from the progress in `checkpoint`. */
  readonly resume?: boolean | undefined
  /** Keeps the steps before the first request or fault apart in a counterexample, instead of summarizing them. */
  readonly all?: boolean | undefined
  /** Aborting it ends the check as Ctrl-C does: the verdict is `unfinished`, unless a violation was found. */
  readonly signal?: AbortSignal | undefined
}

/** The options have no defaults, because the plan depends on which of them were given. */
export interface PlanOptions extends Omit<CheckOptions, 'signal'> {
  /** The text of `--bounds`, for a model of the user's own. */
  readonly boundsList?: string | undefined
  readonly format?: OutputFormat
  /** Whether other processes share the work. */
  readonly isShared?: boolean
  /** Whether they also share the states of one model. */
  readonly isCluster?: boolean
  /** The steps of earlier walks by model, and the first seed that they didn't use. */
  readonly earlier?:
    | { readonly walked: Readonly<Record<string, WalkedSteps>>; readonly nextSeed: number }
    | undefined
}

export type OutputFormat = 'brief' | 'verbose' | 'json'

/** Options that don't fit each other, the models or the variant. The command adds its help to the message. */
export class OptionError extends InputError {}

/** The defaults of numbers, and their minimum where it isn't 1. */
export const numberOptions = {
  minutes: { default: 5 },
  maxViolations: { default: 1 },
  seed: { min: 0, default: 1 },
  maxMemory: { min: 100 },
} as const

const oneWalk =
  "--guided needs --walk. It takes one walk, so it can't be combined with --shard, --report, --after or --depth"

/** By the names of the flags. The first one that applies is reported. */
export const conflicts = [
  {
    flag: 'after',
    needs: 'walk',
    message: '--after needs --walk: only random walks continue from others',
  },
  { flag: 'resume', needs: 'checkpoint', message: '--resume needs --checkpoint DIR' },
  { flag: 'seed', needs: 'walk', message: '--seed needs --walk: nothing else is random' },
  { flag: 'guided', needs: 'walk', message: oneWalk },
  { flag: 'guided', excludes: ['shard', 'report', 'after', 'depth'], message: oneWalk },
  {
    flag: 'walk',
    excludes: ['checkpoint'],
    message: "--walk can't be combined with --checkpoint; to continue, use a new --seed",
  },
  {
    flag: 'walk',
    excludes: ['max-memory'],
    message: "--walk can't be combined with --max-memory; limit the walks with --states",
  },
  { flag: 'minutes', needs: 'raise-bounds' },
  {
    flag: 'raise-bounds',
    excludes: ['walk', 'depth', 'states', 'checkpoint'],
    message: "--raise-bounds explores all states at each bound; it can't be combined with {other}",
  },
  {
    flag: 'raise-bounds',
    excludes: ['no-beyond'],
    message: "--raise-bounds and {other} can't be combined",
  },
  {
    flag: 'proof',
    excludes: ['walk', 'depth', 'states', 'checkpoint', 'cluster', 'shard'],
    message: "--proof explores every state in one run; it can't be combined with {other}",
  },
  { flag: 'no-apache', needs: 'variant' },
  { flag: 'only-apache', needs: 'variant' },
  { flag: 'only-apache', excludes: ['no-apache', 'proof', 'shard'] },
  { flag: 'upgrade', needs: 'variant', message: '--upgrade needs --variant FILE: the new version' },
  { flag: 'upgrade', excludes: ['walk', 'proof', 'checkpoint', 'cluster', 'shard', 'raise-bounds'] },
  { flag: 'cluster', excludes: ['walk', 'workers', 'raise-bounds', 'resume', 'report'] },
  {
    flag: 'cluster',
    needs: 'shard',
    message: '--cluster needs --shard I/N: this process, and how many there are',
  },
] as const
