/**
 * The test oracle of `zoospec conform client`: checks the recorded history of a case or random program against the spec's rules. The cases
 * themselves only set up situations, and assert what depends on timing or on the adapter's threads.
 */
import type { Deviation } from '../../suite/oracle/deviation.js'
import type { Check } from './finding.js'
import type { ClientHistory } from './history.js'
import { validateOrder, validateOwnErrors, validateResults, validateWrites } from './validate-calls.js'
import {
  validateExpiry,
  validateFrames,
  validateLastZxid,
  validateOpening,
  validateSessions,
  validateXids,
} from './validate-connections.js'
import { EventOracle, sendsSetWatches } from './validate-events.js'
import { validateSetWatches } from './validate-set-watches.js'

export interface OracleVerdict {
  /** The violations after which the client still works, at most one of each check. */
  readonly findings: readonly Deviation[]
  /** A watch that has ended with its connection. It is a violation only if the client sends `setWatches` elsewhere (CLIENT-82). */
  readonly dropped: Deviation | undefined
  readonly sendsSetWatches: boolean
}

const fatalChecks: readonly Check[] = [validateFrames, validateSessions, validateWrites, validateResults]
const otherChecks: readonly Check[] = [
  validateLastZxid,
  validateExpiry,
  validateOwnErrors,
  validateOpening,
  validateXids,
  validateOrder,
]

/** The violation that ends a case, because whatever goes wrong later can be its consequence. It can be looked for at any time. */
export function findFatal(history: ClientHistory): Deviation | undefined {
  for (const check of fatalChecks) {
    const found = check(history)
    if (found !== undefined) return found
  }
  return undefined
}

/** @param isComplete whether the client has had the time to report each change */
export function validate(history: ClientHistory, isComplete: boolean): OracleVerdict {
  const events = new EventOracle(history)
  // `true` selects the watches that CLIENT-82 can excuse, because a client may drop them with their connection.
  const dropped = isComplete ? events.findUnreported(true) : undefined
  const isSilent = dropped?.rule === 'CLIENT-82'
  // A wrong setWatches causes wrong events, and a wrong event leaves a change unreported.
  const ofWatches =
    validateSetWatches(history) ??
    events.findUnfounded() ??
    (isSilent ? dropped : isComplete ? events.findUnreported(false) : undefined)
  return {
    findings: [...otherChecks.map((check) => check(history)), ofWatches].filter((each) => each !== undefined),
    dropped: ofWatches ? undefined : dropped,
    sendsSetWatches: sendsSetWatches(history),
  }
}
