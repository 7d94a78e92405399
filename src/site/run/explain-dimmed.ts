/** Explains to the reader why a transition of an interactive state diagram is disabled (dimmed) in the current state. */
import { inWords } from '../../diagram/poster/phrases.js'
import { isWithin } from '../../diagram/view.js'
import { arrowsOffering } from './choices.js'
import { type Arrow, arrowsIn, type Move } from './moves.js'
import type { Offer, Runnable, RunState } from './runnable.js'

/** @param ids the transitions of one phrase, of which none offers a move */
export function explainDimmed(
  runnable: Runnable,
  state: RunState,
  moves: readonly Move[],
  ids: readonly string[],
): string {
  const at = runnable.machines.findIndex(({ id }) => ids[0]!.startsWith(`${id}/`))
  const snapshot = state.snapshots[at]!
  if (snapshot.status !== 'active') return 'This machine has reached its end. Use Back or Reset.'
  const arrows = arrowsIn(runnable.machines[at]!).filter(({ id }) => ids.includes(id))
  const unlike = moves.find(
    (move) => move.outcome !== undefined && move.taken.some(({ id }) => ids.includes(id)),
  )
  if (unlike !== undefined) return `The step “${unlike.text}” has another result now. ${unlike.outcome}`
  const taken = moves
    .filter(({ offer: { to = 0 } }) => to === at)
    .flatMap((move) => (move.outcome === undefined ? arrowsOffering(move) : move.taken))
  // Moves pass through states in which the machine never rests.
  const near = arrows.filter(
    ({ source }) => source === '' || snapshot.matches(source) || taken.some((each) => each.source === source),
  )
  if (near.length === 0) {
    const names = new Set(arrows.map(({ source }) => `“${inWords(source.split('.').at(-1)!)}”`))
    return `This is possible only in the state ${[...names].join(' or ')}.`
  }
  const offers = runnable.offers(state).filter(({ to = 0 }) => to === at)
  const condition = ({ guard = '' }: Arrow) => runnable.conditions[guard] ?? inWords(guard)
  const { guards } = runnable.machines[at]!.implementations
  const passes = ({ guard }: Arrow, { event, obstacle }: Offer): boolean =>
    typeof obstacle !== 'string' &&
    (guard === undefined || guards[guard]!({ context: snapshot.context as object, event }, undefined))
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
  const [next] = runnable.packets?.(state)[at] ?? []
  const awaited = [...new Set(near.map(({ event }) => event))].join(' or ')
  return `It needs ${awaited}, but ${next === undefined ? 'no packet is on its way' : `the next packet is ${next}`}.`
}
