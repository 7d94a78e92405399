/** A step of the abstract ZooKeeper: the subject of the contracts in `connection-invariants.ts` and `lifetime-invariants.ts`. */
import { type Invariant, statement } from '../notation/invariant.js'
import type { ServiceEvent } from './service-events.js'
import type { Service } from './service-state.js'

/** If the service ignores the event, `after` is `before` without outputs. */
export interface ServiceStep<Type extends ServiceEvent['type'] = ServiceEvent['type']> {
  readonly before: Service
  readonly event: ServiceEvent & { readonly type: Type }
  readonly after: Service
}

export type ServiceContract = Invariant<[step: ServiceStep]>

/** A contract of the steps with one type of event. */
export const onEvent = <Type extends ServiceEvent['type']>(
  type: Type,
  rule: string,
  name: string,
  holds: (step: ServiceStep<Type>) => boolean,
): ServiceContract =>
  statement(rule, name, (step) => step.event.type !== type || holds(step as ServiceStep<Type>))

/** The request that a step serves, with its connection and its reply. */
export function findServed({ before, event, after }: ServiceStep) {
  const from = event.type === 'serve' ? before.connections.get(event.connection) : undefined
  if (from?.waiting[0] === undefined) return undefined
  const { request, isLate } = from.waiting[0]
  return { from, request, isLate, reply: after.outputs.find((output) => output.type === 'reply')?.reply }
}
