/** The flags `--shard` and `--report`, with which a subcommand runs one shard (a "part") of its work on each of several machines. */
import { readShard, type Shard } from '../../base/shards/shard.js'
import * as flag from '../arguments/flag.js'
import type { Values } from '../arguments/syntax.js'
import { UsageError } from '../usage.js'

const defaultFolder = 'zoospec-parts'

export const partFlags = {
  shard: flag.custom(
    'I/N',
    'split the work into N parts, one for each machine, and run only part I. Pass auto to read I and N from the environment variables of Slurm, GitLab and others',
    shardOf,
  ),
  report: flag.outputFolder(
    `write a report for zoospec merge to DIR (default with --shard: ${defaultFolder})`,
  ),
}

/** A part, and the folder of its report. */
export interface Part {
  readonly shard: Shard
  readonly folder: string
}

/** Undefined without the flags: the run is no part. */
export function partOf({ shard, report }: Values<typeof partFlags>): Part | undefined {
  if (shard === undefined && report === undefined) return undefined
  return { shard: shard ?? { number: 1, of: 1 }, folder: report ?? defaultFolder }
}

function shardOf(text: string): Shard {
  const shard = readShard(text, process.env)
  if (typeof shard === 'string') throw new UsageError(`--shard is "${text}": ${shard}`)
  return shard
}
