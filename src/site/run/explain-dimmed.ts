/**
 * Explains to the reader why a transition of an interactive state diagram is disabled (dimmed) in the current state.
 *
 * An `Arrow` is a transition, and its `turn` is its priority among those for the same event. An `Offer` is an event that the
 * reader could send to the machine `to`, unless an `obstacle` says why not. A `Move` is an offer that works, with its
 * transitions.
 */
import { inWords } from '../../diagram/full/phrases.js'
import { isWithin } from '../../diagram/view.js'
import { arrowsOffering } from './choices.js'
import { type Arrow, arrowsIn, type Move } from './moves.js'
import type { Offer, RunnableDiagram, RunState } from './runnable.js'

/** @param ids the transitions behind the dimmed label */
export function explainDimmed(
  fullDiagram: RunnableDiagram,
  state: RunState,
  moves: readonly Move[],
  ids: readonly string[],
): string {
  const at = fullDiagram.machines.findIndex(({ id }) => ids[0]!.startsWith(`${id}/`))
  const snapshot = state.snapshots[at]!
  if (snapshot.status !== 'active') return 'This machine has reached its end. Use Back or Reset.'
  const arrows = arrowsIn(fullDiagram.machines[at]!).filter(({ id }) => ids.includes(id))
  const unlike = moves.find(
    (move) => move.outcome !== undefined && move.taken.some(({ id }) => ids.includes(id)),
  )
  if (unlike !== undefined) return `The step “${unlike.text}” has another result now. ${unlike.outcome}`
  const taken = moves
    .filter(({ offer: { to = 0 } }) => to === at)
    .flatMap((move) => (move.outcome === undefined ? arrowsOffering(move) : move.taken))
  // The transitions that start in an active state, or in a transient one that some move passes through.
  const near = arrows.filter(
    ({ source }) => source === '' || snapshot.matches(source) || taken.some((each) => each.source === source),
  )
  if (near.length === 0) {
    const names = new Set(arrows.map(({ source }) => `“${inWords(source.split('.').at(-1)!)}”`))
    return `This is possible only in the state ${[...names].join(' or ')}.`
  }
  const offers = fullDiagram.offers(state).filter(({ to = 0 }) => to === at)
  const condition = ({ guard = '' }: Arrow) => fullDiagram.conditions[guard] ?? inWords(guard)
  const { guards } = fullDiagram.machines[at]!.implementations
  const passes = ({ guard }: Arrow, { event, obstacle }: Offer): boolean =>
    typeof obstacle !== 'string' &&
    (guard === undefined || guards[guard]!({ context: snapshot.context as object, event }, undefined))
  // The reasons, in order: the event has an obstacle; a rival in an inner state or with an earlier turn wins; the guard is false.
  const reasons = near.flatMap((arrow) => {
    const own = offers.filter(({ event }) => event.type === arrow.event)
    const rivals = taken.filter(
      ({ event, source }) => event === arrow.event && isWithin(source, arrow.source),
    )
    if (own.length === 0 && rivals.length === 0) return []
    if (rivals.length === 0 && own.every(({ obstacle }) => typeof obstacle === 'string'))
      return [String(own[0]!.obstacle)]
    const fitting = own.filter((offer) => passes(arrow, { ...offer, obstacle: false }))
    if (fitting.length > 0 && fitting.every(({ obstacle }) => typeof obstacle === 'string'))
      return [String(fitting[0]!.obstacle)]
    const inner = rivals.find(
      ({ source }) => source !== arrow.source && own.some((offer) => passes(arrow, offer)),
    )
    const isOvertaken =
      rivals.length >= own.length && rivals.every(({ turn = 1 }) => turn < (arrow.turn ?? 1))
    const first = inner ?? (isOvertaken || arrow.guard === undefined ? rivals[0] : undefined)
    return first === undefined
      ? [`This condition is false: ${condition(arrow)}.`]
      : [`Another transition comes first, because ${condition(first)}.`]
  })
  if (reasons.length > 0) return [...new Set(reasons)].join(' ')
  const [next] = fullDiagram.packets?.(state)[at] ?? []
  const awaited = [...new Set(near.map(({ event }) => event))].join(' or ')
  return `It needs ${awaited}, but ${next === undefined ? 'no packet is on its way' : `the next packet is ${next}`}.`
}
