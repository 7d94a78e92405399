/**
 * Apache's protocol, as a base for checking changes. It is the spec without some of zoospec's repairs. Apache's known bugs would
 * violate the rules under any change, so each repair stays for the one trigger that unchanged Apache already has. The base
 * therefore holds by itself, and a violation on it is caused by the change.
 */
import type { OptionalRepair } from '../broadcast/repairs.js'
import { variant as observerEpochFirst } from './observer-epoch-first.js'
import { variant as pendingDroppedEarly } from './pending-dropped-early.js'
import { variant as promotionNotCounted } from './promotion-not-counted.js'
import { variant as skippedConfiguration } from './skipped-configuration.js'
import { chain, type Variant } from './variant.js'
import { variant as zookeeper1653 } from './zookeeper-1653.js'

/** The repairs that the base lacks. Each text continues "Apache, which …". */
const ofBase: Readonly<Record<OptionalRepair, string>> = {
  'BROADCAST-41': 'keeps a snapshot that TRUNC should cut',
  'BROADCAST-61': 'counts the ACKs of a learner that has disconnected',
  'BROADCAST-63': "doesn't reload a tree that is ahead of its log",
  'BROADCAST-64': "doesn't reload its tree after an unfinished synchronization",
  'RECONFIGURATION-40': "doesn't hold UPTODATE back during a reconfig",
}

/** Repairs that the base keeps, because Apache's behaviour violates a rule whenever it differs. A known bug undoes each. */
const ofBugs: Readonly<Record<string, readonly [behaviour: string, bug: Variant]>> = {
  'BROADCAST-14': ["doesn't start if its log is of a later epoch than its epoch file", zookeeper1653],
  'BROADCAST-46': ['lets an observer log a DIFF only after UPTODATE', observerEpochFirst],
  'RECONFIGURATION-41': ['drops a pending configuration at NEWLEADER', pendingDroppedEarly],
  'RECONFIGURATION-46': ['accepts a learner that has missed a configuration', skippedConfiguration],
  'RECONFIGURATION-47': ["doesn't count an observer that is being promoted", promotionNotCounted],
}

export const repairsOffInBase: readonly string[] = Object.keys(ofBase)

/** What Apache does instead of each repair that can be undone, by rule. */
export const apacheBehaviour: Readonly<Record<string, string>> = {
  ...ofBase,
  ...Object.fromEntries(Object.entries(ofBugs).map(([rule, [behaviour]]) => [rule, behaviour])),
}

const unchanged: Variant = {
  id: 'apache',
  title: "Apache's protocol",
  forbidden: [],
  bounds: {},
  machines: {},
}

/** Puts a variant, or the spec, on top of the known bugs that undo these repairs. The servers' setting undoes the others. */
export function overKnownBugs(variant: Variant | undefined, repairs: readonly string[]): Variant | undefined {
  const changes = repairs.flatMap((rule) => Object.entries(ofBugs[rule]?.[1].machines ?? {}))
  return changes.reduce<Variant | undefined>((above = unchanged, [id, change]) => {
    const machines = { ...above.machines, [id]: chain(change, above.machines[id] ?? chain()) }
    return { ...above, machines }
  }, variant)
}
