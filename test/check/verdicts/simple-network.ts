/**
 * Networks and models for the simple explorer. Channels are lists, with a second implementation of what
 * `src/check/model/network.ts` describes.
 */
import { canonical } from '../../../src/check/values/canonical.js'
import type { Invariant } from '../../../src/check/model/model.js'
import type { Network, NetworkState, WorldStep } from '../../../src/check/model/network.js'
import type { AnyModel } from '../../../src/check/model/space.js'
import type { SimpleModel } from './simple-explorer.js'

export type AnyNetwork = Network<unknown, unknown, unknown, unknown, unknown, unknown>

/** All of a network; `channels` by `lane from to`, oldest message first, null for the end of a connection. Empty ones are not there. */
interface Whole {
  locals: unknown[]
  world: unknown
  channels: Record<string, readonly unknown[]>
}

/** A state as the checker's own plain model has it, in this form; what is no network's stays as it is. */
export function wholeOf(state: unknown): unknown {
  if (typeof state !== 'object' || state === null || !('channels' in state && 'locals' in state)) return state
  const { locals, world, channels } = state as unknown as NetworkState<unknown, unknown, unknown>
  const named = channels.flatMap((senders, lane) =>
    senders.flatMap((receivers, from) =>
      receivers.map((messages, to) => [`${lane} ${from} ${to}`, messages] as const),
    ),
  )
  return { locals, world, channels: Object.fromEntries(named.filter(([, messages]) => messages.length > 0)) }
}

interface Arrival {
  readonly lane: number
  readonly from: number
  readonly to: number
}

export function simpleNetwork(network: AnyNetwork): SimpleModel {
  const { mail, invariants, goal, replaced = [], refusalRule = '' } = network
  const all = network.processes.map((_, process) => process)
  const viewsOf = ({ locals }: Whole) => locals.map((local, process) => network.view(process, local))
  const waiting = ({ channels }: Whole, lane: number, from: number, to: number) =>
    channels[`${lane} ${from} ${to}`] ?? []
  const put = (whole: Whole, lane: number, from: number, to: number, messages: readonly unknown[]): void => {
    const name = `${lane} ${from} ${to}`
    const others = Object.entries(whole.channels).filter(([other]) => other !== name)
    whole.channels = Object.fromEntries(messages.length === 0 ? others : [...others, [name, messages]])
  }

  function send(whole: Whole, from: number, to: number, lane: number, message: unknown): void {
    const before = waiting(whole, lane, from, to)
    if (lane === mail?.lane) return put(whole, lane, from, to, mail.queue(before, message))
    // The receiver has closed the connection; the sender doesn't know it yet.
    const isClosed = lane === 0 && waiting(whole, 0, to, from).includes(null)
    if (!isClosed && network.reaches(whole.world, from, to)) put(whole, lane, from, to, [...before, message])
  }

  /** @param last what the process sends on the connection before it closes it */
  function close(whole: Whole, process: number, peer: number, last: readonly unknown[]): void {
    const incoming = waiting(whole, 0, peer, process)
    const outgoing = waiting(whole, 0, process, peer)
    const end = incoming.indexOf(null)
    const arrives = network.reaches(whole.world, process, peer) && last.length > 0
    // The peer closed it first: what comes after that is of another connection.
    put(whole, 0, peer, process, end === -1 ? [] : incoming.slice(end + 1))
    if (end !== -1) put(whole, 0, process, peer, outgoing.slice(0, outgoing.lastIndexOf(null) + 1))
    else if (network.isSilent?.(whole.world, process, peer) === true)
      put(whole, 0, process, peer, outgoing.slice(0, outgoing.lastIndexOf(null) + 1))
    else put(whole, 0, process, peer, arrives ? [...outgoing, ...last, null] : [null])
  }

  /** A process takes an event; false where it may not. */
  function take(whole: Whole, process: number, event: unknown): boolean {
    const step = network.step(process, whole.locals[process], event)
    if (step === null) return false
    whole.locals[process] = step.local
    const isLast = (sent: (typeof step.sends)[number]) =>
      sent.isLast === true && step.closes.includes(sent.to)
    for (const peer of step.closes) {
      const last = step.sends.filter((sent) => sent.to === peer && isLast(sent))
      close(
        whole,
        process,
        peer,
        last.map(({ message }) => message),
      )
    }
    for (const sent of step.sends) if (!isLast(sent)) send(whole, process, sent.to, sent.lane, sent.message)
    for (const note of step.notes) whole.world = network.recordNote(whole.world, process, note)
    return true
  }

  /** A timer sends nothing while its packet is under way between the two, or while any connection has a packet twice. */
  function mustWait(whole: Whole, process: number, event: unknown): boolean {
    if (network.isTimer?.(event) !== true) return false
    const between = (from: number, to: number) => waiting(whole, 0, from, to).map((each) => canonical(each))
    const hasTwice = all.some((a) => all.some((b) => new Set(between(a, b)).size < between(a, b).length))
    return (network.step(process, whole.locals[process], event)?.sends ?? []).some(
      ({ to, message }) =>
        hasTwice || [...between(process, to), ...between(to, process)].includes(canonical(message)),
    )
  }

  /** Two lose what is between them; those that were connected will find it out. */
  function lose(whole: Whole, before: Whole, a: number, b: number, told: readonly number[]): void {
    for (let lane = 0; lane < network.lanes; lane++) {
      if (lane === mail?.lane) continue
      put(whole, lane, a, b, [])
      put(whole, lane, b, a, [])
    }
    for (const [one, other] of [
      [a, b],
      [b, a],
    ] as const)
      if (
        told.includes(one) &&
        network.isSilent?.(whole.world, one, other) !== true &&
        network.connections(one, before.locals[one]).includes(other)
      )
        put(whole, 0, other, one, [null])
  }

  function happen(whole: Whole, before: Whole, step: WorldStep<unknown, unknown>): boolean {
    const { world, crashed, cut, events } = step
    whole.world = world
    const others = all.filter((process) => !crashed.includes(process))
    for (const a of crashed) for (const b of all) lose(whole, before, a, b, others)
    for (const [a, b] of cut) lose(whole, before, a, b, all)
    return events.every(({ process, event }) => take(whole, process, event))
  }

  const channels = (whole: Whole): readonly Arrival[] =>
    Object.keys(whole.channels)
      .sort()
      .map((name) => name.split(' ').map(Number))
      .map(([lane, from, to]) => ({ lane: lane!, from: from!, to: to! }))

  const arrivals = (whole: Whole): readonly Arrival[] =>
    channels(whole)
      .filter(({ lane, to }) => network.isBusy?.(to, whole.locals[to], lane) !== true)
      .filter(({ lane, from, to }) => lane !== mail?.lane || network.reaches(whole.world, from, to))

  function arrive(whole: Whole, { lane, from, to }: Arrival): boolean {
    const [first, ...rest] = waiting(whole, lane, from, to)
    put(whole, lane, from, to, rest)
    return take(whole, to, first === null ? network.closed(from) : network.arrival(from, lane, first))
  }

  /** What waits before the end of a connection may be lost with it. */
  function loseLast(whole: Whole, { lane, from, to }: Arrival): boolean {
    const messages = waiting(whole, lane, from, to)
    put(whole, lane, from, to, messages.slice(messages.indexOf(null)))
    return lane === 0 && messages.indexOf(null) > 0
  }

  /** The state after something, or none where it may not happen. */
  function after(before: Whole, does: (whole: Whole) => boolean, isFault = false) {
    const whole = { ...before, locals: [...before.locals] }
    return does(whole) ? [{ after: whole, isFault }] : []
  }

  const broken = (state: unknown): readonly string[] => {
    const whole = state as Whole
    const { locals, world } = whole
    const breaks = <Subject>(asked: readonly Invariant<Subject>[], subjects: readonly Subject[]): string[] =>
      asked.filter((each) => subjects.some((of) => each.broken(of) !== null)).map(({ rule }) => rule)
    const pairs = all.flatMap((a) => all.filter((b) => b > a).map((b) => ({ a, b })))
    return [
      ...breaks(invariants.world, [world]),
      ...breaks(
        invariants.each,
        locals.map((local, process) => ({ process, local })),
      ),
      ...breaks(
        invariants.pair,
        pairs.map(({ a, b }) => ({ a, b, first: locals[a], second: locals[b] })),
      ),
      ...breaks(
        invariants.known,
        locals.map((local, process) => ({ process, local, world })),
      ),
      ...breaks(invariants.views, [{ views: viewsOf(whole), world }]),
      ...breaks(invariants.all, [{ locals, world }]),
    ]
  }

  return {
    initial() {
      const { locals, world } = network.initial()
      return [{ locals, world, channels: {} }]
    },
    *steps(state) {
      const before = state as Whole
      for (const process of all)
        for (const event of network.events(process, before.locals[process]))
          if (!mustWait(before, process, event)) yield* after(before, (whole) => take(whole, process, event))
      for (const each of arrivals(before)) yield* after(before, (whole) => arrive(whole, each))
      for (const each of channels(before)) yield* after(before, (whole) => loseLast(whole, each), true)
      const views = viewsOf(before)
      // Where enough is left, nobody waits for what is gone.
      const endures = goal?.endures?.(before.world, views) ?? false
      for (const step of network.worldSteps(before.world, views))
        yield* after(
          before,
          (whole) => happen(whole, before, step),
          step.isFault || (endures && step.isRepair === true),
        )
    },
    broken,
    refused: (state) =>
      !replaced.includes(refusalRule) &&
      arrivals(state as Whole).some(
        (each) => after(state as Whole, (whole) => arrive(whole, each)).length === 0,
      )
        ? refusalRule
        : null,
    mayEnd: (state) => network.mayEnd?.((state as Whole).world, viewsOf(state as Whole)) ?? false,
    ...(goal === undefined
      ? {}
      : {
          goal: {
            rule: goal.rule,
            isShownAtStandstill: goal.lacks !== undefined,
            holds: (state) => goal.holds((state as Whole).world, viewsOf(state as Whole)),
            isDone: (state) => goal.isDone?.((state as Whole).world, viewsOf(state as Whole)) ?? true,
            excuse: (state) => goal.excuse?.((state as Whole).world, viewsOf(state as Whole)) ?? null,
          },
        }),
  }
}

/** A model of four functions is obvious enough. */
export function simpleModel(model: AnyModel): SimpleModel {
  const { goal } = model
  return {
    initial: () => model.initial(),
    *steps(state) {
      for (const action of model.actions(state))
        yield { after: model.next(state, action), isFault: goal?.isFault(action, state) ?? false }
    },
    broken: (state) => model.invariants.filter((each) => each.broken(state) !== null).map(({ rule }) => rule),
    refused: () => null,
    mayEnd: (state) => model.mayEnd?.(state) ?? false,
    ...(goal === undefined
      ? {}
      : {
          goal: {
            rule: goal.rule,
            isShownAtStandstill: goal.lacks !== undefined,
            holds: (state) => goal.holds(state),
            isDone: (state) => goal.isDone?.(state) ?? true,
            excuse: (state) => goal.excuse?.(state) ?? null,
          },
        }),
  }
}
