/** The moves that a running poster allows. xstate runs the spec's machines, and reports the transitions that they take. */
import {
  type AnyEventObject,
  type AnyMachineSnapshot,
  type AnyStateMachine,
  type AnyTransitionDefinition,
  createActor,
} from 'xstate'
import { allTransitions, chartOf } from '../../diagram/chart.js'
import { stateId, transitionId } from '../../diagram/poster/poster-marks.js'
import type { Arrow, Move, Runnable, RunState, Situation } from './runnable.js'

export type { Arrow, Move } from './runnable.js'

const knownArrows = new Map<AnyStateMachine, readonly Arrow[]>()

export function arrowsIn(machine: AnyStateMachine): readonly Arrow[] {
  const arrows =
    knownArrows.get(machine) ??
    allTransitions(chartOf(machine)).map((each) => ({ ...each, id: transitionId(machine.id, each) }))
  knownArrows.set(machine, arrows)
  return arrows
}

/** The marks of the innermost active states. */
export const activeStates = ({ snapshots }: RunState): readonly string[] =>
  snapshots.flatMap(({ _nodes: nodes }) =>
    nodes
      .filter(({ type }) => type === 'atomic' || type === 'final')
      .sort((a, b) => a.order - b.order)
      .map(({ machine, path }) => stateId(machine.id, path.join('.'))),
  )

export function movesFrom(runnable: Runnable, state: RunState): readonly Move[] {
  const { machines } = runnable
  const counts = new Map<string, number>()
  return runnable.offers(state).flatMap((offer): Move[] => {
    const { event, to = 0, world = state.world } = offer
    const kind = machines.length > 1 ? `${machines[to]!.id}-${event.type}` : event.type
    const count = (counts.get(kind) ?? 0) + 1
    counts.set(kind, count)
    if (typeof offer.obstacle === 'string') return []
    const { snapshot, taken } = send(machines[to]!, state.snapshots[to]!, event)
    const text = offer.text ?? taken[0]?.description
    if (text === undefined || (taken.length === 0 && offer.worldRule === undefined)) return []
    const after = { snapshots: state.snapshots.with(to, snapshot), world }
    const name = count === 1 ? kind : `${kind}-${count}`
    return [{ name, text, offer, taken, after: runnable.route?.(after) ?? after }]
  })
}

export function startIn(runnable: Runnable, situation: Situation): RunState {
  let state = situation.start()
  while (situation.isReady?.(state) === false) state = movesFrom(runnable, state)[0]!.after
  return state
}

function send(machine: AnyStateMachine, snapshot: AnyMachineSnapshot, event: AnyEventObject) {
  const taken: Arrow[] = []
  if (snapshot.status !== 'active' || machine.getTransitionData(snapshot, event).length === 0)
    return { snapshot, taken }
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
  const turn = (source.transitions.get(event) ?? source.always!).indexOf(definition) + 1
  const wanted = transitionId(machine.id, { source: source.path.join('.'), event, turn })
  return arrowsIn(machine).find(({ id }) => id === wanted)!
}
