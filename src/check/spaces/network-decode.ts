/** Decodes the integer form of a message-passing model (`network-space.ts`): rows of interned ids to states, and step codes to actions. */
import type { NetworkTables } from './network-tables.js'
import type { NetworkAction, NetworkState } from '../model/network.js'

/** 0: a message arrives or is lost. 1: a process takes a step of its own. 2: the environment ("world") acts, as in a crash. */
export type StepClass = 0 | 1 | 2

/**
 * Encodes a step as one number. Arrival: the slot of its channel (loss: plus the number of slots). Process: `event * n
 * + process`. World: the number of its action.
 */
export function codeOf(stepClass: StepClass, number: number): number {
  return number * 3 + stepClass
}

export function actionOf(tables: NetworkTables, code: number): NetworkAction<unknown> {
  const { n, events, worldActions, network } = tables
  const number = Math.floor(code / 3)
  if (code % 3 === 2) return { kind: 'world', action: worldActions.value(number) }
  if (code % 3 === 1)
    return { kind: 'local', process: number % n, event: events.value(Math.floor(number / n)) }
  const slots = n + network.lanes * n * n + 1
  if (number >= slots) {
    const lost = number - slots - n
    return { kind: 'lose', from: Math.floor(lost / n), to: lost % n }
  }
  const channel = number - n
  const [lane, from] = [Math.floor(channel / (n * n)), Math.floor(channel / n) % n]
  return { kind: 'deliver', from, to: channel % n, lane }
}

/**
 * A channel's index in a row. A row has the `n` processes, then n × n channels for each lane (an independent set of channels),
 * and last the world. With 2 processes and 1 lane: `p0, p1, 0→0, 0→1, 1→0, 1→1, world`.
 */
export function slotOf(n: number, lane: number, from: number, to: number): number {
  return n + (lane * n + from) * n + to
}

export function decodeRow(tables: NetworkTables, row: Int32Array): NetworkState<unknown, unknown, unknown> {
  const { n, locals, worlds, channels, network } = tables
  const each = <T>(make: (index: number) => T, count = n): T[] =>
    Array.from({ length: count }, (_, index) => make(index))
  const content = (lane: number, from: number, to: number) =>
    channels.contents(row[slotOf(n, lane, from, to)]!)
  return {
    locals: each((process) => locals.value(row[process]!)),
    world: worlds.value(row[row.length - 1]!),
    channels: each((lane) => each((from) => each((to) => content(lane, from, to))), network.lanes),
  }
}

/** A look-up table with three bytes for each channel's slot: lane, sender, receiver. */
export function endsOfChannels(n: number, slots: number): Uint8Array {
  const ends = new Uint8Array(slots * 3)
  for (let slot = n; slot < slots - 1; slot++) {
    const channel = slot - n
    ends.set([Math.floor(channel / (n * n)), Math.floor(channel / n) % n, channel % n], slot * 3)
  }
  return ends
}
