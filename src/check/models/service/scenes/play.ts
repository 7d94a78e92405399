/** Runs a move (a request or fault), or the setup of a scene (a test fixture), on the abstract ZooKeeper, and checks each step. */
import { addedToService } from '../../../../../spec/service/added-to-service.js'
import { service as spec } from '../../../../../spec/service/standard-service.js'
import type { Service } from '../../../../../spec/service/service-state.js'
import { isSameValue } from '../../../../core/machine/same-value.js'
import type { StepViolation } from '../../statements.js'
import type { CheckedService } from '../checked-service.js'
import { connectionOf, now } from '../plain-state.js'
import { isOpen } from '../service-actions.js'
import type { ServiceTransition } from '../taken.js'
import { advance, eventsOf, isPossible, type SceneMove, type World } from './moves.js'
import type { Scene } from './scenes.js'

export interface MoveOutcome {
  readonly move: SceneMove
  readonly world: World
  readonly taken: readonly ServiceTransition[]
  readonly broken: readonly StepViolation[]
}

export function play(checked: CheckedService, world: World, move: SceneMove): MoveOutcome {
  let { service } = world
  const taken: ServiceTransition[] = []
  const broken: StepViolation[] = []
  for (const event of eventsOf(world, move)) {
    if (event.type === 'request' && !isOpen(service, event.connection)) break
    const step = checked.step(service, event)
    broken.push(...(step?.broken ?? checked.checkRefusal(service, event)))
    if (step === null) break
    taken.push(step)
    service = step.after
    if (checked.isViolated(step.broken)) break
  }
  const clients = world.clients.map((client, at) => advance(client, at, service))
  return { move, world: { service, clients }, taken, broken }
}

/** Plays a scene's setup, up to the first violation. */
export function setUp(
  checked: CheckedService,
  { settings, identities, setup }: Scene,
): readonly MoveOutcome[] {
  const service = { ...checked.variables, ...spec.initial(settings, { now }) }
  const clients = setup
    .filter(({ kind }) => kind === 'open')
    .map((_, at) => ({
      identities: at === 0 ? identities : [],
      connection: connectionOf(at, 0),
      lastSeen: service,
    }))
  const outcomes: MoveOutcome[] = []
  for (const move of setup) {
    const world = outcomes.at(-1)?.world ?? { service, clients }
    if (isPossible(world, move)) outcomes.push(play(checked, world, move))
    if (checked.isViolated(outcomes.at(-1)!.broken)) break
  }
  return outcomes
}

/** Whether more than the time and the zxid has changed. After a read or a refusal there is nothing new to explore. */
export const hasChanged = (before: World, after: World): boolean =>
  !isSameValue(lasting(before.service), lasting(after.service))

const lasting = (service: Service) => [
  service.tree,
  service.watches,
  addedToService(service),
  [...service.sessions.values()].map((session) => ({ ...session, heard: 0, seen: 0n })),
  [...service.connections.values()].filter(({ life }) => life === 'open'),
]
