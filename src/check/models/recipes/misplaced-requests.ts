/** Lints a recipe's machine (a client algorithm such as a lock): its ZooKeeper requests, `meta: asks(…)`, run only on leaf states. */
import type { AnyStateNode } from 'xstate'

const hasRequest = (meta: unknown): boolean => typeof meta === 'object' && meta !== null && 'asks' in meta

/** Whether a machine has requests, as those of recipes do. */
export function makesRequests(node: AnyStateNode): boolean {
  return hasRequest(node.meta) || Object.values<AnyStateNode>(node.states).some(makesRequests)
}

/** The first request that would never be made, and why; null if there is none. */
export function misplacedRequest(node: AnyStateNode): string | null {
  const name = node.path.join('.') || 'the machine itself'
  const inner = Object.values<AnyStateNode>(node.states)
  if (hasRequest(node.meta) && inner.length > 0)
    return `${name} asks, but has inner states; let the inner state ask in which the request is under way`
  for (const [event, transitions] of node.transitions)
    if (transitions.some(({ meta }) => hasRequest(meta)))
      return `${name} asks in its transition on ${event}; let the state ask to which it leads`
  return inner.map(misplacedRequest).find((found) => found !== null) ?? null
}
