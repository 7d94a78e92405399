/** Adapts the invariants that a user declares in a variant of the spec, so that `checked-service.ts` can check them on each step. */
import type { Service } from '../../../../spec/service/service-state.js'
import type { Operation, Step } from '../../../../spec/variants/step-invariants.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import type { Watches } from '../../../../spec/watcher/watcher-model.js'
import type { Invariant } from '../../model/model.js'
import { notificationsIn, replyIn, servedIn, type ServiceTransition } from './taken.js'

/** Its step invariants, and its invariants of the tree. */
export function ownStepInvariants({
  stepInvariants = [],
  invariants = [],
}: Partial<Variant> = {}): readonly Invariant<ServiceTransition>[] {
  const ofSteps = stepInvariants.map((own) => ({
    ...own,
    broken(transition: ServiceTransition) {
      const step = toStep(transition)
      return own.model === 'service'
        ? own.broken(step)
        : own.broken({ ...step, before: step.before.tree, after: step.after.tree })
    },
  }))
  const ofTrees = invariants
    .filter((own) => own.model === 'tree')
    .map((own) => ({
      ...own,
      broken: ({ after }: ServiceTransition) => own.broken(after.tree, after.settings),
    }))
  return [...ofSteps, ...ofTrees]
}

function toStep(transition: ServiceTransition): Step<Service<Watches>> {
  const { request, by } = servedIn(transition) ?? {}
  const [before, after] = [transition.before as Service<Watches>, transition.after as Service<Watches>]
  const notifications = notificationsIn(after).map(({ connection, event: { type, path } }) => ({
    session: after.connections.get(connection)!.session,
    type,
    path,
  }))
  return {
    before,
    request: request as Operation | undefined,
    by,
    reply: replyIn(after) as Step<unknown>['reply'],
    notifications,
    after,
  }
}
