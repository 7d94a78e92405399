/** Computes the enabled events ("moves") of an interactive state diagram: tries each candidate ("offer") with xstate, and records its transitions. */
import {
  type AnyEventObject,
  type AnyMachineSnapshot,
  type AnyStateMachine,
  type AnyTransitionDefinition,
  createActor,
} from 'xstate'
import { allTransitions, chartOf } from '../../diagram/chart.js'
import { stateId, transitionId } from '../../diagram/full/diagram-marks.js'
import {
  type Arrow,
  firstSnapshot,
  type Move,
  type Offer,
  type RunnableDiagram,
  type RunState,
  type Situation,
} from './runnable.js'

export type { Arrow, Move } from './runnable.js'

const knownArrows = new Map<AnyStateMachine, readonly Arrow[]>()

/** A machine's transitions ("arrows"), each with the id that marks it in the diagram. */
export function arrowsIn(machine: AnyStateMachine): readonly Arrow[] {
  const arrows =
    knownArrows.get(machine) ??
    allTransitions(chartOf(machine)).map((each) => ({
      clauses: [],
      ...each,
      id: transitionId(machine.id, each),
    }))
  knownArrows.set(machine, arrows)
  return arrows
}

/** The diagram's ids of the innermost active states. */
export const activeStates = ({ snapshots }: RunState): readonly string[] =>
  snapshots.flatMap(({ _nodes: nodes }) =>
    nodes
      .filter(({ type }) => type === 'atomic' || type === 'final')
      .sort((a, b) => a.order - b.order)
      .map(({ machine, path }) => stateId(machine.id, path.join('.'))),
  )

export function movesFrom(fullDiagram: RunnableDiagram, state: RunState): readonly Move[] {
  const { machines } = fullDiagram
  const counts = new Map<string, number>()
  return fullDiagram.offers(state).flatMap((offer) => {
    const { event, to = 0 } = offer
    const kind = machines.length > 1 ? `${machines[to]!.id}-${event.type}` : event.type
    const count = (counts.get(kind) ?? 0) + 1
    counts.set(kind, count)
    return tryOffer(fullDiagram, state, offer, count === 1 ? kind : `${kind}-${count}`) ?? []
  })
}

/**
 * Sends an offer's event to the machine `to`. `world` is the state outside the machines, such as packets in transit. Undefined if
 * the offer has an `obstacle`, or if it takes no transition and is no step of the world alone (`worldRule`).
 */
function tryOffer(
  fullDiagram: RunnableDiagram,
  before: RunState,
  offer: Offer,
  name: string,
): Move | undefined {
  const { earlier, event, to = 0, world = before.world, rule, outcome } = offer
  if (typeof offer.obstacle === 'string') return undefined
  let snapshot = before.snapshots[to]!
  if (snapshot.status !== 'active' && offer.afterEnd === undefined) return undefined
  if (offer.afterEnd === 'restart') snapshot = firstSnapshot(fullDiagram.machines[to]!)
  const taken: Arrow[] = []
  const notes = [...(offer.notes ?? [])]
  for (const each of earlier === undefined ? [event] : [earlier, event]) {
    const sent = send(fullDiagram.machines[to]!, snapshot, each)
    const actions = sent.taken.flatMap((arrow) => arrow.actions)
    snapshot = sent.snapshot
    taken.push(...sent.taken)
    notes.push(...actions.flatMap((action) => fullDiagram.effect?.(action, each) ?? []))
  }
  const text = offer.text ?? taken[0]?.description
  if (text === undefined || (taken.length === 0 && offer.worldRule === undefined)) return undefined
  const moved = { snapshots: before.snapshots.with(to, snapshot), world }
  const move = {
    name,
    text,
    offer,
    taken,
    before,
    after: fullDiagram.route?.(moved) ?? moved,
    rule,
    outcome,
    notes,
  }
  return { ...move, ...fullDiagram.explain?.(move) }
}

/** A situation's first state: takes the first move repeatedly until the situation is ready. */
export function startIn(fullDiagram: RunnableDiagram, situation: Situation): RunState {
  let state = situation.start()
  while (situation.isReady?.(state) === false) state = movesFrom(fullDiagram, state)[0]!.after
  return state
}

function send(machine: AnyStateMachine, snapshot: AnyMachineSnapshot, event: AnyEventObject) {
  const taken: Arrow[] = []
  if (machine.getTransitionData(snapshot, event).length === 0) return { snapshot, taken }
  const actor = createActor(machine, {
    snapshot,
    inspect(seen) {
      if (seen.type === '@xstate.microstep')
        taken.push(...seen._transitions.map((each) => findArrow(machine, each)))
    },
  })
  actor.start().send(event)
  return { snapshot: actor.getSnapshot() as AnyMachineSnapshot, taken }
}

function findArrow(machine: AnyStateMachine, definition: AnyTransitionDefinition): Arrow {
  const { source, eventType: event } = definition
  // The position among the state's transitions for this event, from 1.
  const turn = (source.transitions.get(event) ?? source.always!).indexOf(definition) + 1
  const wanted = transitionId(machine.id, { source: source.path.join('.'), event, turn })
  return arrowsIn(machine).find(({ id }) => id === wanted)!
}
