/** Formats transition coverage for the model checker's summary: the transitions that a user has changed, or those never taken. */
import type { CoverageSummary, TransitionCount } from '../coverage/coverage.js'
import { formatTransition } from '../coverage/format-transition.js'
import { amount } from '../../base/text/format-numbers.js'

/** The most transitions that are named. */
const maxNamed = 5

/** Undefined if the model has no machines. */
export function formatCovered({ transitions, exercised }: CoverageSummary): readonly string[] | undefined {
  if (transitions.length === 0) return undefined
  const changed = transitions.filter(({ change }) => change !== undefined)
  // `exercised` is set only for a variant, a user's change of the spec.
  if (exercised !== undefined) return changed.map(formatChange)
  const never = transitions.filter(({ taken }) => taken === 0)
  const all = `${transitions.length - never.length} of ${transitions.length} transitions taken`
  if (never.length === 0) return [all]
  const more = never.length > maxNamed ? [`and ${never.length - maxNamed} more (--json lists all)`] : []
  return [
    `${all}; never taken:`,
    ...never.slice(0, maxNamed).map((each) => `  ${formatTransition(each)}`),
    ...more,
  ]
}

const serverMachines = ['server', 'leader', 'follower', 'answers']

/** Names the events that a variant may have waited for in vain, because no model causes them. */
export function formatMissingEvents({ transitions }: CoverageSummary): string | undefined {
  const ofServers = transitions.filter(
    ({ machine, event }) => serverMachines.includes(machine) && /^\w/.test(event),
  )
  const changed = ofServers.filter(({ change }) => change === 'new' || change === 'changed')
  const missing = [...new Set(changed.map(({ event }) => event))].filter((event) =>
    ofServers
      .filter((each) => each.event === event)
      .every(({ taken, change }) => taken === 0 && (change === 'new' || event === 'REVALIDATE')),
  )
  if (missing.length === 0) return undefined
  return `no server took ${missing.join(' or ')}. The model causes no new event by itself, and sends no REVALIDATE. If the variant waits for one, this limit may cause the violation: use a timer (\`after\`), or send the packet in the step that needs it`
}

function formatChange(transition: TransitionCount): string {
  const { change, taken, differs } = transition
  const times = taken === 0 ? 'never taken' : taken === 1 ? 'taken once' : `taken ${amount(taken)} times`
  const parts = [
    ...(change === 'changed' ? [] : [change === 'gone' ? 'removed' : 'new']),
    ...(change === 'gone' ? [] : [times]),
    ...(taken === 0 && change !== 'gone' && !differs
      ? []
      : [differs ? 'differs from the spec' : 'same as the spec']),
  ]
  return `${formatTransition(transition)}: ${parts.join(', ')}`
}
