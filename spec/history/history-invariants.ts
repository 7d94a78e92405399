/** What the rules of the history guarantee, even if an operator's slip has split the ensemble or emptied most of its servers. */
import type { Invariant } from '../notation/invariant.js'

/** What these invariants see of a server. Writes are numbered by their requests. */
export interface Remembered {
  /** The id of its last term. */
  readonly term: number | undefined
  /** The writes that it has applied, in order. It is null unless the server serves. */
  readonly tree: readonly number[] | null
  /** The writes that it has served from its disk, since an operator last emptied or restored it. */
  readonly servedBefore: readonly number[]
}

export const historyInvariants: readonly Invariant<[{ readonly views: readonly Remembered[] }]>[] = [
  {
    rule: 'HISTORY-80',
    name: 'no server gives up a write that it has served',
    broken({ views }) {
      for (const [at, { tree, servedBefore }] of views.entries()) {
        const lost = servedBefore.find((write) => tree?.includes(write) === false)
        if (lost !== undefined)
          return `server ${at + 1} serves without write ${lost}, which it has served before`
      }
      return null
    },
  },
  {
    rule: 'HISTORY-81',
    name: 'servers with the same leader have the same tree',
    broken({ views }) {
      for (const [at, one] of views.entries()) {
        const other = views.findIndex((each) => each.term === one.term && conflict(one.tree, each.tree))
        if (other !== -1) return `servers ${at + 1} and ${other + 1} serve different trees in one term`
      }
      return null
    },
  },
]

/** Whether neither of two trees is an earlier state of the other. */
const conflict = (one: Remembered['tree'], other: Remembered['tree']): boolean =>
  one !== null && other !== null && one.some((write, at) => at < other.length && other[at] !== write)
