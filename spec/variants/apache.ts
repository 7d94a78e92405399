/**
 * Apache's protocol, as a base for checking changes. It is the spec without some of zoospec's repairs. Apache's known bugs would
 * violate the rules under any change, so each repair stays for the one trigger that unchanged Apache already has. The base
 * therefore holds by itself, and a violation on it is caused by the change.
 */
import type { OptionalRepair } from '../broadcast/repairs.js'

/** The repairs that the base lacks. Each text continues "Apache, which …". */
export const apacheBehaviour: Readonly<Record<OptionalRepair, string>> = {
  'BROADCAST-41': 'keeps a snapshot that TRUNC should cut',
  'BROADCAST-41c': 'exits at a TRUNC if it has no log',
  'BROADCAST-61': 'counts the ACKs of a learner that has disconnected',
  'BROADCAST-63': "doesn't reload a tree that is ahead of its log",
  'BROADCAST-64': "doesn't reload its tree after an unfinished synchronization",
  'RECONFIGURATION-40': "doesn't hold UPTODATE back during a reconfig",
}

export const repairsOffInBase = Object.keys(apacheBehaviour) as readonly OptionalRepair[]
