/** Formats a state machine's transition as one line, for the model checker's coverage reports. */
import type { TransitionCount } from './coverage.js'

/** `follower synchronization.receiving: COMMIT #2 [isCommitOfKept] (BROADCAST-44)`. */
export function formatTransition(transition: TransitionCount): string {
  const { machine, source, event, turn, guard, rules } = transition
  return [
    `${machine}${source === '' ? '' : ` ${source}`}: ${event === '' ? 'at once' : event}`,
    ...(turn === 1 ? [] : [`#${turn}`]),
    ...(guard === undefined ? [] : [`[${guard}]`]),
    ...(rules.length === 0 ? [] : [`(${rules.join(', ')})`]),
  ].join(' ')
}
