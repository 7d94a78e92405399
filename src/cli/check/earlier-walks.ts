/** Reads which steps earlier random walks took, for `check --walk --after`. */
import type { WalkedSteps } from '../../base/shards/walked-steps.js'
import { readMerged } from '../part/merged-report.js'
import { type Flags, UsageError } from '../usage.js'

export interface EarlierWalks {
  /** By model. */
  readonly walked: Readonly<Record<string, WalkedSteps>>
  /** The first seed that wasn't used. */
  readonly next: number
}

/** Undefined without the flag. Throws an {@link InputError} for another file. */
export function earlierWalks(flags: Flags, help: string): EarlierWalks | undefined {
  const file = flags.get('after')
  if (typeof file !== 'string') return undefined
  if (!flags.has('walk'))
    throw new UsageError('--after needs --walk: only random walks continue from others', help)
  const { walked = {}, run } = readMerged(file, 'check', 'walk')
  return { walked, next: Number(run.flags['seed']) + 1 }
}
