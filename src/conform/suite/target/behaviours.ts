/** The behaviours in which correct servers differ. Cases adapt to them and pass either way, so a baseline records them. */

/** Each with the rule that describes it. */
const rules = {
  tellsZxid: 'WATCHER-37',
  keepsWatchesByMode: 'WATCHER-12',
  findsAnyWatch: 'WATCHER-53',
  removesHalves: 'WATCHER-54',
  missedNeedsRead: 'WATCHER-67',
  existsNeedsRead: 'TREE-72',
  multiKeepsTypes: 'TREE-82',
  takesIpv6: 'ACL-43',
  refusesCheck: 'WIRE-54',
  enforceQuota: 'TREE-92',
  reconfigEnabled: 'SERVICE-36',
  minSessionTimeout: 'SESSION-20',
  maxSessionTimeout: 'SESSION-20',
  maxBuffer: 'WIRE-16',
  maxConnections: 'WIRE-18',
} as const

/** @internal Only those that the suite has measured, and none that it assumes or was told. */
export type Behaviours = Partial<Record<keyof typeof rules, boolean | number>>

export const behaviourNames = Object.keys(rules)

/** A behaviour that runs have measured differently is left out, since a race has decided it. */
export function mergeBehaviours(all: readonly Behaviours[]): Behaviours {
  const measured = all.flatMap((each) => Object.entries(each))
  return Object.fromEntries(
    measured.filter(([name, value]) => measured.every((other) => other[0] !== name || other[1] === value)),
  )
}

export const ruleOfBehaviour = (name: string): string => rules[name as keyof typeof rules]

/** @internal What a run learns about its target, during the probes and the cases. */
export interface Measurements {
  readonly behaviours: Behaviours
  /** The longest that a notification has arrived after a later reply, in milliseconds. It is 0 for a punctual server. */
  notificationDelay: number
}
