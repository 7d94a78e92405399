/** Prepares a counterexample for replay on servers: runs it on the spec, to get the expected state before and after each step. */
import type { Disk } from '../../../spec/broadcast/broadcast-types.js'
import type { ComposedEvent, ComposedLocal, Message } from '../../../spec/ensemble/composed-server.js'
import type { Server } from '../../../spec/ensemble/ensemble-server.js'
import type { World, WorldAction } from '../../../spec/ensemble/ensemble-world.js'
import type { Counterexample, PathStep } from '../../check/model/counterexample.js'
import type { NetworkAction, NetworkState } from '../../check/model/network.js'
import { type ModelWalk, isRefusal } from '../../check/replay/model-walk.js'

/** Lane 1 has notifications, if elections go message by message. */
type EnsembleState = NetworkState<Server, Message, World>
type ComposedState = NetworkState<ComposedLocal, Message, World>
type EnsembleAction = NetworkAction<ComposedEvent>
export type EnsembleWalk = ModelWalk<EnsembleState | ComposedState, EnsembleAction>
/** The actions of the world. `find` chooses the disks at the start of an epoch. */
export type EnvironmentAction = WorldAction | { readonly do: 'find'; readonly disks: readonly Disk[] }

export interface WalkedStep {
  readonly action: EnsembleAction
  readonly step: PathStep
  readonly before: EnsembleState
  readonly after: EnsembleState
}

/** The steps that the spec allows. */
export function walkPath({ start, steps }: Counterexample, spec: EnsembleWalk): readonly WalkedStep[] {
  spec.start(start)
  const walked: WalkedStep[] = []
  for (const { action } of steps) {
    const before = withoutElections(spec.state)
    const taken = spec.step(action)
    if (isRefusal(taken)) break
    const after = withoutElections(spec.state)
    walked.push({ action: taken.action as EnsembleAction, step: taken, before, after })
  }
  return walked
}

/** In `composed`, a process has a server and its election. Only the server is returned. */
function withoutElections(state: EnsembleState | ComposedState): EnsembleState {
  const locals = state.locals.map((local) => ('server' in local ? local.server : local))
  return { ...state, locals } as EnsembleState
}

/**
 * The spec's leader receives a late learner's ACKEPOCH in one step, and synchronizes it in a later one. A real leader does both
 * at once. So the delivery is postponed, unless the learner gets a TRUNC, whose zxid depends on the time of the ACKEPOCH. Returns
 * a map from each such synchronization to its postponed delivery.
 */
export function postponed(path: readonly WalkedStep[]): ReadonlyMap<WalkedStep, WalkedStep> {
  const found = new Map<WalkedStep, WalkedStep>()
  path.forEach((step, at) => {
    const { action, before, after } = step
    if (action.kind !== 'deliver') return
    const { from, to } = action
    if (typeOfFirst(before, from, to) !== 'ACKEPOCH' || !isLate(before.locals[to]!, after.locals[to]!)) return
    const then = path
      .slice(at + 1)
      .find(
        (later) =>
          later.action.kind === 'local' &&
          later.action.process === to &&
          later.action.event.type === 'SYNCHRONIZED' &&
          later.action.event.to === from + 1,
      )
    if (then !== undefined && typeOfFirst(then.after, to, from) !== 'TRUNC') found.set(then, step)
  })
  return found
}

/** Whether a learner is late: the leader has already finished discovery, and this step doesn't change its state. */
export function isLate(before: Server, after: Server): boolean {
  if (before.life !== 'leading' || after.life !== 'leading') return false
  return before.state === after.state && !before.state.startsWith('discovery.')
}

function typeOfFirst({ channels }: EnsembleState, from: number, to: number): string | undefined {
  const first = channels[0]?.[from]?.[to]?.[0]
  return first && 'type' in first ? first.type : undefined
}
