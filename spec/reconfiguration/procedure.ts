/** The types of an operator's runbook for changing static member lists (RECONFIGURATION-50), which `zoospec check` can verify. */
import type { Members } from '../broadcast/broadcast-types.js'
import type { Sid } from '../broadcast/zxid.js'

export interface Procedure {
  readonly title: string
  /** The servers that run at first. Each has all of them in its list. */
  readonly members: Members
  /** In this order. The operator goes on when a step is done; servers may need longer. */
  readonly steps: readonly OperatorStep[]
}

export type OperatorStep = { readonly servers: readonly Sid[]; readonly text: string } & (
  | { readonly do: 'stop' }
  /** The list that the servers read from now on. */
  | { readonly do: 'start'; readonly list: Members }
  /** Stopped servers lose their data: somebody deletes it, or they come back on other disks. */
  | { readonly do: 'wipe' }
  /** Stopped servers lose their logs, and keep their other files. */
  | { readonly do: 'delete logs' }
  /** Stopped servers get a backup from before the first write (RESTORATION-41). */
  | { readonly do: 'restore' }
  /** The next list of stopped servers replaces those that they remember (HISTORY-33). */
  | { readonly do: 'override' }
  | { readonly do: 'wait'; readonly until: Sight }
  /** Stopped servers start again by themselves, at any time from now on (RECONFIGURATION-51). */
  | { readonly do: 'expect' }
)

/** What the operator sees of some servers: each serves, each is a follower, one of them leads, all show the same last zxid, or each has applied a write. */
export type Sight = 'serve' | 'follow' | 'have a leader' | 'have the same zxid' | 'have a write'

/** The servers that must come back by themselves at the end: no later step stops them. */
export const returningIn = ({ steps }: Procedure): readonly Sid[] =>
  steps.reduce<readonly Sid[]>((returning, step) => {
    if (step.do !== 'expect' && step.do !== 'stop') return returning
    const others = returning.filter((sid) => !step.servers.includes(sid))
    return step.do === 'expect' ? [...others, ...step.servers] : others
  }, [])

/** The servers of a list. */
export const allOf = ({ participants, observers }: Members): readonly Sid[] =>
  [...participants, ...observers].sort((a, b) => a - b)

/** All servers that a procedure names. */
export const serversOf = ({ members, steps }: Procedure): readonly Sid[] =>
  [
    ...new Set([
      ...allOf(members),
      ...steps.flatMap((step) => [...step.servers, ...(step.do === 'start' ? allOf(step.list) : [])]),
    ]),
  ].sort((a, b) => a - b)
