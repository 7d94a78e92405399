/**
 * The judge of every case and program. It compares all that the suite has seen with the spec. A case only causes the situation, and checks
 * what takes a clock or depends on the adapter's threads.
 */
import type { Deviation } from '../../suite/judge/deviation.js'
import type { Check } from './finding.js'
import type { History } from './history.js'
import { judgeOrder, judgeOwnErrors, judgeResults, judgeWrites } from './judge-calls.js'
import {
  judgeExpiry,
  judgeFrames,
  judgeLastZxid,
  judgeOpening,
  judgeSessions,
  judgeXids,
} from './judge-connections.js'
import { EventJudge, sendsSetWatches } from './judge-events.js'
import { judgeSetWatches } from './judge-set-watches.js'

export interface Judgement {
  /** The violations after which the client still works, at most one of each check. */
  readonly findings: readonly Deviation[]
  /** A watch that has ended with its connection. It is a violation only if the client sends `setWatches` elsewhere (CLIENT-82). */
  readonly dropped: Deviation | undefined
  readonly sendsSetWatches: boolean
}

const fatalChecks: readonly Check[] = [judgeFrames, judgeSessions, judgeWrites, judgeResults]
const otherChecks: readonly Check[] = [
  judgeLastZxid,
  judgeExpiry,
  judgeOwnErrors,
  judgeOpening,
  judgeXids,
  judgeOrder,
]

/** The violation that ends a case, because whatever goes wrong later can be its consequence. It can be looked for at any time. */
export function findFatal(history: History): Deviation | undefined {
  for (const check of fatalChecks) {
    const found = check(history)
    if (found !== undefined) return found
  }
  return undefined
}

/** @param isComplete whether the client has had the time to report each change */
export function judge(history: History, isComplete: boolean): Judgement {
  const events = new EventJudge(history)
  const dropped = isComplete ? events.findUnreported(true) : undefined
  const isSilent = dropped?.rule === 'CLIENT-82'
  // A wrong setWatches causes wrong events, and a wrong event leaves a change unreported.
  const ofWatches =
    judgeSetWatches(history) ??
    events.findUnfounded() ??
    (isSilent ? dropped : isComplete ? events.findUnreported(false) : undefined)
  return {
    findings: [...otherChecks.map((check) => check(history)), ofWatches].filter((each) => each !== undefined),
    dropped: ofWatches ? undefined : dropped,
    sendsSetWatches: sendsSetWatches(history),
  }
}
