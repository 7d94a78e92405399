/** Tells by its name which recipe a child belongs to. Each recipe ignores all children but its own, so paths can be nested and shared. */

/** A sequence number. */
const number = String.raw`-?\d{10}$`

/** The first pattern that matches decides. */
const patterns = Object.entries({
  // The contenders of locks and elections, with Curator's names and kazoo's: `__lock__0000000001`, and `__rlock__0000000001` for readers.
  reader: `__(READ|rlock)__${number}`,
  writer: `((lock|latch)-|__(lock|WRIT)__)${number}`,
  lease: `(^|-)lease-${number}`,
  entrant: `^_c_.+-member-${number}`,
  gate: `^gate-${number}`,
  item: `^item-${number}`,
  claim: `^claim-${number}`,
  event: `^event-${number}`,
  place: `^_c_.+-at-(start$|${number})`,
  mark: String.raw`^_c_[\da-f-]{36}$`,
}).map(([kind, pattern]) => [kind as ChildKind, new RegExp(pattern)] as const)

export type ChildKind =
  | 'reader'
  | 'writer'
  | 'lease'
  | 'entrant'
  | 'gate'
  | 'item'
  | 'claim'
  | 'event'
  | 'place'
  | 'mark'

/** Undefined for a name that no recipe chooses. */
export const kindOf = (name: string): ChildKind | undefined =>
  patterns.find(([, pattern]) => pattern.test(name))?.[0]

export const filterKind = (children: readonly string[], kind: ChildKind): string[] =>
  children.filter((name) => kindOf(name) === kind)
