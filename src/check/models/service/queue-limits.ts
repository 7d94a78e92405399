/**
 * Reduces the sessions and requests that `queue-runs.ts` interleaves for a variant (a user's change of the spec). Those runs have
 * many states, and only the machines `service` and `session` see the request queues.
 */
import type { Variant } from '../../../../spec/variants/variant.js'
import { clientRequests } from './client-requests.js'
import type { ServiceView } from './plain-state.js'
import type { ServiceAction } from './service-actions.js'

interface Bounds {
  readonly sessions: number
  readonly requests: number
}

export interface QueueLimits extends Bounds {
  /** The most requests of a run with one session, and of a run with several. */
  readonly alone: number
  readonly shared: number
}

/** The less a variant can affect the queues, the lower the limits. `sessions: 0` skips these runs. */
export function queueLimits({ sessions, requests }: Bounds, variant: Variant | undefined): QueueLimits {
  const whole = { sessions, requests, alone: requests, shared: requests }
  if (variant === undefined || variant.goals?.some(({ model }) => model === 'service')) return whole
  const { machines, invariants = [] } = variant
  // One request less, but not below `min`. A model with a single session isn't reduced.
  const fewer = (min: number): number => (sessions > 1 && requests > min ? requests - 1 : requests)
  if (invariants.some(({ model }) => model === 'service'))
    return { ...whole, alone: fewer(2), shared: fewer(2) }
  const limited = { ...whole, alone: fewer(2), shared: fewer(1) }
  if ('service' in machines || 'session' in machines) return limited
  // One session shows whether a changed tree still serves writes.
  return { ...limited, sessions: 'tree' in machines ? 1 : 0 }
}

/** Whether a run is still within the limits after an action. `left` is its remaining budget of requests. */
export function isWithin(
  limits: QueueLimits,
  { clients, left }: ServiceView,
  action: ServiceAction,
): boolean {
  const opens = action.kind === 'connect' && action.as === 'new'
  const sessions = clients.filter(({ session }) => session !== 'none').length + Number(opens)
  const requests = limits.requests - left + Number(action.kind === 'request')
  return sessions <= limits.sessions && requests <= (sessions > 1 ? limits.shared : limits.alone)
}

export function formatQueued({ sessions, alone, shared }: QueueLimits): readonly string[] {
  if (sessions === 0) return []
  const several = sessions > 1 ? ` or ${shared} from several` : ''
  return [
    `in queues, ${alone} from one session${several}: ${clientRequests.map(({ text }) => text).join('; ')}`,
  ]
}
