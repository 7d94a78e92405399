/** The result of a post-mortem. `--json` prints it, with zxids and sessions in hexadecimal. */
import type { SessionId, Zxid } from '../../spec/vocabulary/index.js'
import type { ZnodeState } from './compare-servers.js'
import type { DiscardedRange } from './discarded.js'
import type { TreeSummary } from './distinct-trees.js'
import type { KnownBug } from './causes/known-bugs.js'
import type { Range } from './ranges.js'
import type { Change } from './znode-stories.js'

export const reportFormat = 'zoospec-postmortem/1'

/** A finding in words, with its explanation. The diagnosis itself never reads it. */
export interface Cause {
  /** The evidence in the files. It is certain, even if its explanation is not. */
  readonly trace: string
  /** The rule that is broken, and the servers that broke it. */
  readonly rule: string
  readonly servers: readonly string[]
  readonly zxid: Zxid
  /** The bugs that leave such a trace, the likeliest first. */
  readonly bugs: readonly KnownBug[]
  /** Whether further evidence points to the first of `bugs`. */
  readonly isLikely: boolean
  /** How servers without a bug can leave the same trace. Such a cause alone makes the verdict `unknown`. */
  readonly doubt?: string
  /** The files that would tell more. */
  readonly wanted?: string
  /** The operator's action that the evidence points to. If several fit, they are in `candidates` instead. */
  readonly act?: string
  readonly candidates?: readonly string[]
  /** What must not happen before the repair. */
  readonly warning?: string
  /** Whether its servers have or had writes that the others lack. */
  readonly needsChoice?: boolean
  readonly repair?: Step
}

export interface Difference {
  readonly path: string
  /** Such as `is back on servers 1 and 2 after its deletion`. */
  readonly symptom: string
  /** The servers that differ from the history; empty if no log tells which do. */
  readonly wrong: readonly string[]
  /** The transaction that they lack, or shouldn't have. */
  readonly since: Zxid | null
  /** Whether the difference is in a snapshot, and so in memory. One that is only in a log shows after the next start. */
  readonly isServed: boolean
  readonly states: readonly { readonly servers: readonly string[]; readonly znode: ZnodeState | null }[]
  /** An index into the report's `causes`. */
  readonly cause: number
}

export interface Moment {
  readonly time: number | null
  readonly kind: 'start' | 'stop' | 'looking' | 'leads' | 'sync' | 'follows' | 'writes' | 'note' | 'fault'
  readonly server: string | null
  readonly text: string
}

export interface Epoch {
  readonly epoch: number
  readonly leader: string | null
  readonly transactions: number
  /** The servers whose logs have some of them. */
  readonly loggedBy: readonly string[]
  readonly moments: readonly Moment[]
}

export interface StoryLine extends Change {
  readonly address: string | null
  /** The servers whose logs have it. */
  readonly servers: readonly string[]
  /** Such as that it was never committed. */
  readonly remark: string | null
}

export interface ZnodeStory {
  readonly path: string
  readonly changes: readonly StoryLine[]
  /** Older changes that are left out. */
  readonly omitted: number
  /** The oldest zxid in any log. */
  readonly logsBegin: Zxid | null
  /** The znode on each server at the report's zxid. Lagging servers count as if they had caught up. */
  readonly states: Difference['states']
  /** How to save the tree from before its last deletion by a client. */
  readonly undo?: Step
}

export interface Step {
  readonly text: string
  readonly commands: readonly string[]
}

export const step = (text: string, ...commands: string[]): Step => ({ text, commands })

export interface Report {
  readonly format: typeof reportFormat
  /** `unknown`: the files show no fault for certain, and don't prove that there is none. */
  readonly verdict: 'clean' | 'fault' | 'unknown'
  /** The first lines: the facts, the repair and the cause. `sentence` has them as one text. */
  readonly summary?: readonly string[]
  readonly sentence: string
  /** The znodes that are lost or differ, a line for each subtree. */
  readonly subtrees?: readonly string[]
  readonly servers: readonly {
    readonly name: string
    readonly folder: string
    readonly last: Zxid
    readonly currentEpoch: number
    readonly releases: readonly string[]
    /** Why it was not compared. */
    readonly uncompared: string | null
  }[]
  /** Members whose folders were not given. */
  readonly absent: readonly string[]
  /** What these files can't show. */
  readonly unknowns: readonly string[]
  /** The servers of each ensemble, if they have become several. */
  readonly sides: readonly (readonly string[])[]
  /** The zxid at which the trees were compared. */
  readonly zxid: Zxid
  readonly znodes: number
  readonly differences: readonly Difference[]
  /** Whether more znodes differ than are listed. */
  readonly isCut: boolean
  /** Committed transactions that the history lacks, with the first znodes that they changed. */
  readonly lost: readonly (DiscardedRange & { readonly paths: readonly string[] })[]
  /** The same for writes of which the files don't show whether they were committed. */
  readonly open?: Report['lost']
  /** The different trees, if servers have writes that the others lack. */
  readonly trees?: readonly TreeSummary[]
  readonly orphans: readonly {
    readonly path: string
    readonly session: SessionId
    readonly servers: readonly string[]
  }[]
  /** Holes and repetitions in logs, harmless ones too. */
  readonly irregular: readonly (Range & { readonly kind: 'hole' | 'repetition'; readonly server: string })[]
  readonly causes: readonly Cause[]
  readonly epochs: readonly Epoch[]
  readonly advice: readonly Step[]
  /** About damaged files. */
  readonly problems: readonly string[]
  readonly story?: ZnodeStory
}
