/**
 * This file defines a history as a list of terms, and compares two histories. All terms have names here, and none is
 * forgotten, because the models have only servers that keep these rules, and few elections.
 */

/** The time of one leader, or one run of a standalone server (HISTORY-10). */
export interface Term {
  /** No other term of any history has this id. */
  readonly id: number
  /** The lowest zxid that the term can have. */
  readonly first: number
  /** The last zxid of the history when the term began. */
  readonly after: number
}

export interface History {
  /** The oldest comes first. */
  readonly terms: readonly Term[]
  /** The last zxid of the data. */
  readonly last: number
}

/** A committed change (HISTORY-12). */
export interface Mark {
  readonly term: number
  readonly zxid: number
}

/** The term to which a history assigns a zxid. */
export const termAt = ({ terms }: Pick<History, 'terms'>, zxid: number): Term | undefined =>
  terms.findLast(({ first }) => first <= zxid)

/** HISTORY-10: the terms of a history that continues with a new one. */
export const beginTerm = ({ terms, last }: History, id: number, first: number): readonly Term[] => [
  ...terms.filter((term) => term.first < first),
  { id, first, after: last },
]

/** HISTORY-20: whether a history lists the term of a change, and has continued no earlier point of it. */
export function contains({ terms, last }: History, { term, zxid }: Mark): boolean {
  const at = terms.findIndex(({ id }) => id === term)
  return at !== -1 && zxid <= last && terms.slice(at + 1).every(({ after }) => zxid <= after)
}

/** HISTORY-23: whether a leader assigns a learner's last zxid to another term than the learner does. */
export const diverges = (learner: History, leader: History): boolean =>
  learner.last > 0 && termAt(learner, learner.last)?.id !== termAt(leader, learner.last)?.id
