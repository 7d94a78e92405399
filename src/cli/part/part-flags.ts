/** The flags of verbs whose work several machines can share. */
import { readShard, type Shard } from '../../base/shards/shard.js'
import { checkWritableFolder } from '../arguments/output-files.js'
import { type Flag, type Flags, UsageError } from '../usage.js'

export const partFlags = {
  shard: {
    value: 'I/N',
    about:
      'run part I of N, on one of N machines; auto: read I and N from the variables of Slurm, GitLab and others',
  },
  report: {
    value: 'DIR',
    about: 'write a report for zoospec merge to DIR (default with --shard: zoospec-parts)',
  },
} satisfies Record<string, Flag>

/** A part, and the folder of its report. */
export interface Part {
  readonly shard: Shard
  readonly folder: string
}

/** Undefined without the flags: the run is no part. Throws a {@link UsageError}. */
export function partOf(flags: Flags, help: string): Part | undefined {
  const [text, report] = [flags.get('shard'), flags.get('report')]
  if (text === undefined && report === undefined) return undefined
  checkWritableFolder(flags, 'report', help)
  const shard = text === undefined ? { number: 1, of: 1 } : readShard(String(text), process.env)
  if (typeof shard === 'string') throw new UsageError(`--shard is "${String(text)}": ${shard}`, help)
  return { shard, folder: String(report ?? 'zoospec-parts') }
}
