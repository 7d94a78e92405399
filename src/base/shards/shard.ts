/** Round-robin sharding of a run over machines: shard I/N takes every Nth unit of work. Parses `I/N`, or reads it from CI variables. */

export interface Shard {
  /** From 1 to `of`. */
  readonly number: number
  readonly of: number
}

/** Whether a part has a slice of the work. @param slice the slices' numbers from 0 */
export const isOwn = ({ number, of }: Shard, slice: number): boolean => slice % of === number - 1

/** A part's slices, in their order; all without a part. */
export function ownOf<Slice>(shard: Shard | undefined, slices: readonly Slice[]): readonly Slice[] {
  return shard === undefined ? slices : slices.filter((_, at) => isOwn(shard, at))
}

export const formatShard = ({ number, of }: Shard): string => `${number}/${of}`

/** How a system numbers the parts of a job in its environment. */
interface Numbering {
  readonly system: string
  readonly number: string
  /** The number of its first part. */
  readonly first: 0 | 1
  /** Undefined where the system doesn't tell how many parts there are. */
  readonly of?: string
}

/** Slurm tells the highest number: arrays have to begin at 1. */
const numberings: readonly Numbering[] = [
  { system: 'Slurm', number: 'SLURM_ARRAY_TASK_ID', first: 1, of: 'SLURM_ARRAY_TASK_MAX' },
  { system: 'Kubernetes', number: 'JOB_COMPLETION_INDEX', first: 0 },
  { system: 'GitLab', number: 'CI_NODE_INDEX', first: 1, of: 'CI_NODE_TOTAL' },
  { system: 'CircleCI', number: 'CIRCLE_NODE_INDEX', first: 0, of: 'CIRCLE_NODE_TOTAL' },
  {
    system: 'Buildkite',
    number: 'BUILDKITE_PARALLEL_JOB',
    first: 0,
    of: 'BUILDKITE_PARALLEL_JOB_COUNT',
  },
]

/** The environment's variables. */
type Environment = Readonly<Record<string, string | undefined>>

/**
 * Reads `3/20`, `auto` or `auto/20`. @param environment where `auto` looks for the number @returns a part, or what is wrong
 * with the text
 */
export function readShard(text: string, environment: Environment): Shard | string {
  const [, number, of] = /^(auto|\d{1,9})(?:\/(\d{1,9}))?$/.exec(text) ?? []
  if (number === undefined || (number !== 'auto' && of === undefined))
    return 'expected I/N, such as 3/20 for the third of 20 parts, or auto'
  if (number !== 'auto') return within({ number: Number(number), of: Number(of) })
  const found = numberings.find((each) => environment[each.number] !== undefined)
  if (found === undefined) {
    const names = numberings.map((each) => each.number).join(', ')
    return `no environment variable has a number: looked for ${names}; expected I/N`
  }
  const total = of ?? (found.of === undefined ? undefined : environment[found.of])
  if (total === undefined) return `${found.system} doesn't tell how many parts there are; expected auto/N`
  return within({ number: Number(environment[found.number]) + 1 - found.first, of: Number(total) }, found)
}

function within(shard: Shard, source?: Numbering): Shard | string {
  const { number, of } = shard
  if (Number.isInteger(number) && Number.isInteger(of) && number >= 1 && number <= of) return shard
  const where = source === undefined ? '' : `, by ${source.number}`
  if (!(of >= 1)) return `it is part ${number} of ${of}${where}; expected at least one part`
  return `it is part ${number} of ${of}${where}; expected a part from 1 to ${of}`
}
