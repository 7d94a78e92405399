/**
 * Decides whether two servers have the same history. Zxids can't show that, because a standalone run, a restore or a newly
 * founded ensemble uses them again for other writes. So a history also lists its terms, each with a random id (HISTORY-10).
 */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { epochOf, maxZxid } from '../tree/zxid.js'

/** The time of one leader, or one run of a standalone server. */
export interface Term {
  readonly id: bigint
  /** The lowest zxid that the term can have. */
  readonly first: Zxid
  /** The last zxid of the history when the term began. */
  readonly after: Zxid
}

export interface History {
  /** The oldest comes first. */
  readonly terms: readonly Term[]
  readonly last: Zxid
}

/** HISTORY-12: a server's last committed change. */
export interface Mark {
  /** The id of the first named term of the history that has the change. */
  readonly origin: bigint
  readonly term: bigint
  readonly zxid: Zxid
}

/** The id of all that was written by servers that name no terms, such as Apache's (HISTORY-13). */
const unnamed = 0n
/** The id of the terms that were merged, because the list was full (HISTORY-14). */
const forgotten = 1n
const isNamed = (id: bigint): boolean => id > forgotten

/** The number of terms that a history lists after its first named one. */
export const maxRecentTerms = 256

/** The history of a server that names no terms. It may reach any zxid. */
export const unnamedHistory: History = { terms: [{ id: unnamed, first: 0n, after: 0n }], last: maxZxid }

/** @param random a number from 0 to 1 */
export const drawTermId = (random: number): bigint => BigInt(Math.floor(random * 2 ** 53)) + forgotten + 1n

/** HISTORY-10, HISTORY-14: the terms of a history that continues with a new one. */
export function beginTerm({ terms, last }: History, id: bigint, first: Zxid): readonly Term[] {
  // A server that has lost logs may list terms which its data no longer reaches.
  const earlier = terms
    .filter((term) => term.first < first)
    .map((term) => (term.after > last ? { ...term, after: last } : term))
  const all = [...earlier, { id, first, after: last }]
  const oldest = all.findIndex((term) => isNamed(term.id)) + 1
  return all.length - oldest > maxRecentTerms
    ? all.toSpliced(oldest, 2, { ...all[oldest]!, id: forgotten })
    : all
}

/** HISTORY-15: the terms of a restored backup. Its zxid serves as the id, because every restored server must get the same one. */
export const restoredTerms = (zxid: Zxid): readonly Term[] => [{ id: zxid, first: zxid, after: 0n }]

/** The mark of a change. The znodes of a restored backup have zxids that its history lacks, so those count as its beginning. */
export function markAt(history: History, zxid: Zxid): Mark {
  const origin = originOf(history)
  const term = termAt(history, zxid)
  if (term === undefined) return { origin, term: history.terms[0]!.id, zxid: history.terms[0]!.first }
  const end = endOf(history, term)
  return { origin, term: term.id, zxid: zxid < end ? zxid : end }
}

/**
 * HISTORY-20: whether a history contains a committed change.
 * @param isStandalone whether the change's server has not been in an ensemble since it ran standalone
 */
export function contains(history: History, mark: Mark, isStandalone: boolean): boolean {
  const listed = isNamed(mark.term) ? history.terms.find(({ id }) => id === mark.term) : undefined
  const term = listed ?? termAt(history, mark.zxid)
  if (term === undefined || mark.zxid > endOf(history, term)) return false
  if (term === listed) return true
  if (term.id === forgotten) return originOf(history) === mark.origin
  if (term.id !== unnamed) return false
  // Empty servers can found an ensemble whose zxids pass those of a standalone server, but only in a later epoch.
  return !isStandalone || (mark.term === unnamed && epochOf(endOf(history, term)) === epochOf(mark.zxid))
}

/** HISTORY-23: whether a leader may use a learner's last zxid for another transaction, so that only SNAP is correct. */
export function diverges(own: History, leader: History): boolean {
  const term = termAt(own, own.last)
  if (own.last <= 0n || term === undefined) return false
  return term.id === forgotten || term.id !== termAt(leader, own.last)?.id
}

/** Whether two histories began with the same term. */
export const haveSameOrigin = (history: History, mark: Mark): boolean => originOf(history) === mark.origin

const originOf = ({ terms }: History): bigint => terms.find(({ id }) => isNamed(id))?.id ?? unnamed

const termAt = ({ terms }: History, zxid: Zxid): Term | undefined =>
  terms.findLast(({ first }) => first <= zxid)

function endOf({ terms, last }: History, term: Term): Zxid {
  const end = terms[terms.indexOf(term) + 1]?.after ?? last
  return end < last ? end : last
}
