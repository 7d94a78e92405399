/**
 * Checks that symmetry reduction is sound for a variant (a user's change of the spec). Each step is repeated with permuted server
 * ids, and must have the permuted result. A variant that treats one server specially fails.
 */
import type { Packet } from '../../../spec/broadcast/broadcast-types.js'
import type { Sid } from '../../../spec/broadcast/zxid.js'
import type { Seen } from '../../../spec/ensemble/ensemble-network.js'
import type { Server } from '../../../spec/ensemble/ensemble-server.js'
import type { View, World } from '../../../spec/ensemble/ensemble-world.js'
import { isSameValue } from '../../core/machine/same-value.js'
import { MachineFailure } from '../coverage/pure-steps.js'
import type { Network, Step } from '../model/network.js'
import { type Fields, isFields } from '../values/canonical.js'
import { renamedSid } from './ensemble-symmetry.js'

type NamedEvent = { readonly type: string; readonly from?: Sid; readonly to?: Sid; readonly leader?: Sid }
/** `to[p]` is the new index of server p. */
type Renaming = readonly number[]
type Outcome = Step<Server, Packet, Seen> | null

/** With more servers, only renamings that exchange two are tried. */
const fewServers = 3

/**
 * Wraps a model, so that an asymmetric step throws. The spec is symmetric, so only steps that can run the variant's code are repeated.
 * @param copy a second instance, which keeps repeated steps out of the coverage
 * @param isAllChanged whether the spec's own steps can call the variant, as they call its quorums
 */
export function withSymmetryCheck<
  Event extends NamedEvent,
  Known extends World,
  Made extends Network<Server, Event, Packet, Known, Seen, View>,
>(network: Made, copy: Network<Server, Event, Packet, Known, Seen, View>, isAllChanged: boolean): Made {
  const { symmetry, processes } = network
  if (symmetry === undefined) return network
  const { local } = symmetry
  const renamings = symmetry
    .permutations()
    .filter((to) => movedBy(to) === 2 || (movedBy(to) > 0 && processes.length <= fewServers))

  let changedCalls = 0

  function checkRenamed(
    process: number,
    server: Server,
    event: string,
    isSame: (to: Renaming, renamed: Server) => boolean,
  ): void {
    const before = changedCalls
    changedCalls = network.coverage!.changedCalls
    if (changedCalls === before && !isAllChanged) return
    for (const to of renamings) {
      const renamed = local(server, to)
      // `renamedBy` marks a state whose added variables may hold server ids. It is never merged, so it needs no check.
      if ('renamedBy' in renamed || isSame(to, renamed)) continue
      throw new MachineFailure(
        `${processes[process]} and ${processes[to[process]!]} react differently to ${event}: the variant depends on the names of servers. ` +
          'Check it with --no-symmetry',
      )
    }
  }

  return {
    ...network,
    events(process: number, server: Server) {
      const events = network.events(process, server)
      const types = (all: readonly Event[]) => all.map(({ type }) => type).sort()
      checkRenamed(process, server, 'WRITE or LOG', (to, renamed) =>
        isSameValue(types(copy.events(to[process]!, renamed)), types(events)),
      )
      return events
    },
    step(process: number, server: Server, event: Event) {
      const step = network.step(process, server, event)
      checkRenamed(process, server, event.type, (to, renamed) =>
        isRenamed(step, copy.step(to[process]!, renamed, renamedEvent(event, to)), to, symmetry),
      )
      return step
    },
  }
}

const movedBy = (to: Renaming): number => to.filter((after, before) => after !== before).length

function renamedEvent<Event extends NamedEvent>(event: Event, to: Renaming): Event {
  const names = (['from', 'to', 'leader'] as const).flatMap((field) => {
    const sid = event[field]
    return sid === undefined ? [] : [[field, renamedSid(sid, to)]]
  })
  return { ...event, ...Object.fromEntries(names) }
}

/** Whether `other` is the outcome `step` under other names. Packets to different servers have no order. */
function isRenamed(
  step: Outcome,
  other: Outcome,
  to: Renaming,
  { local, message }: NonNullable<Network<Server, NamedEvent, Packet, World, Seen, View>['symmetry']>,
): boolean {
  if (step === null || other === null) return step === other
  const sends = step.sends.map((sent) => ({ ...sent, to: to[sent.to]!, message: message(sent.message, to) }))
  const notes = step.notes.map((note) =>
    note.type === 'established' ? { ...note, leader: renamedSid(note.leader, to) } : note,
  )
  const others = [...other.sends].sort(byReceiver)
  return (
    isSameRenamed(local(step.local, to), other.local, to) &&
    sends.length === others.length &&
    sends.sort(byReceiver).every((sent, at) => {
      const found = others[at]!
      return (
        sent.to === found.to &&
        sent.isLast === found.isLast &&
        sent.lane === found.lane &&
        isSameRenamed(sent.message, found.message, to)
      )
    }) &&
    isSameValue(
      step.closes.map((peer) => to[peer]!).sort((a, b) => a - b),
      other.closes.toSorted((a, b) => a - b),
    ) &&
    isSameValue(notes, other.notes)
  )
}

const byReceiver = (a: { readonly to: number }, b: { readonly to: number }): number => a.to - b.to

/** Compares a renamed value. In a variant's added variables (`renamedBy`), a number may or may not be a server id: both pass. */
const isSameRenamed = (renamed: object, other: object, to: Renaming): boolean =>
  isSameValue(renamed, other) || ('renamedBy' in renamed && canBeRenamed(renamed, other, to))

/** Whether two values are equal if each number and key may be renamed or not. */
function canBeRenamed(value: unknown, other: unknown, to: Renaming): boolean {
  if (isSameValue(value, other)) return true
  if (typeof value === 'number') return isSid(value, to) && renamedSid(value, to) === other
  if (Array.isArray(value)) return Array.isArray(other) && haveSameItems(value, other, to)
  return isFields(value) && isFields(other) && haveSameFields(value, other, to)
}

/** Lists of servers may be sorted by name, so the order doesn't count. */
const haveSameItems = (items: readonly unknown[], others: readonly unknown[], to: Renaming): boolean =>
  items.length === others.length &&
  items.every((item) => others.some((other) => canBeRenamed(item, other, to)))

function haveSameFields(fields: Fields, others: Fields, to: Renaming): boolean {
  const names = Object.keys(fields).filter((name) => name !== 'renamedBy')
  return (
    names.length === Object.keys(others).length &&
    names.every((name) => {
      const renamed = isSid(Number(name), to) ? String(renamedSid(Number(name), to)) : name
      const found = [renamed, name].find((each) => Object.hasOwn(others, each))
      return found !== undefined && canBeRenamed(fields[name], others[found], to)
    })
  )
}

const isSid = (value: number, to: Renaming): boolean => value >= 1 && value <= to.length
