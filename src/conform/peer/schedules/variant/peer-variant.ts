/**
 * The models of `zoospec conform peer --variant`: the ensemble with a user's change of the protocol, and its mutants. An "omission" is a
 * mutant that lacks one changed transition, or the entire change. A variant that the suite can't test is refused.
 */
import type { AnyStateMachine } from 'xstate'
import type { Packet } from '../../../../../spec/broadcast/broadcast-types.js'
import { followerMachine } from '../../../../../spec/broadcast/follower-machine.js'
import { leaderMachine } from '../../../../../spec/broadcast/leader-machine.js'
import { addedToPacket, isOfSpec } from '../../../../../spec/ensemble/added-to-servers.js'
import { type EnsembleSetup, ensembleNetwork } from '../../../../../spec/ensemble/ensemble-network.js'
import type { Event, Machines, Server, Stepper } from '../../../../../spec/ensemble/ensemble-server.js'
import { serverMachine } from '../../../../../spec/ensemble/server-machine.js'
import { addedFields } from '../../../../../spec/notation/added-fields.js'
import { isAfterEvent } from '../../../../../spec/notation/after-events.js'
import { chain, type Variant, varied } from '../../../../../spec/variants/variant.js'
import { transitionsApart, transitionsOf } from '../../../../check/coverage/transitions-of.js'
import { InputError } from '../../../../check/model/input-error.js'
import {
  type UnboundedEnsemble,
  unboundedEnsemble,
  uncountedMachines,
} from '../../../../check/models/ensemble-model.js'
import type { ServerModel } from '../mistaken-servers.js'
import { type Omission, entireChange } from './differences.js'

type MachineId = Exclude<keyof Machines, 'sendsPings'>

/** The transitions of one state on one event, if the variant changes any of them. */
interface ChangedTransition {
  /** For example `leader broadcast: ACK (BROADCAST-54)`. */
  readonly name: string
  readonly machine: MachineId
  readonly source: string
  readonly event: string
}

const machines: Readonly<Record<MachineId, AnyStateMachine>> = {
  server: serverMachine,
  follower: followerMachine,
  leader: leaderMachine,
}

/** The suite's connections send and answer these packets by themselves, outside any schedule. */
const unscheduled: readonly string[] = ['PING', 'SYNC', 'REVALIDATE']

export class PeerVariant {
  readonly changes: readonly ChangedTransition[]

  /** Throws an {@link InputError} for a variant that the suite can't test. */
  constructor(readonly variant: Variant) {
    this.changes = listChanges(variant)
    this.refuse(findRefusal(variant, this.changes))
  }

  /** The variant's ensemble. A step throws an {@link InputError} if it sends a packet that the suite can't. */
  createNetwork(setup: EnsembleSetup): UnboundedEnsemble {
    const network = unboundedEnsemble(setup, this.variant)
    return {
      ...network,
      step: (process, server, event) => {
        const step = network.step(process, server, event)
        for (const { message } of step?.sends ?? []) this.refuse(findUnsendable(message))
        return step
      },
    }
  }

  createOmissions(setup: EnsembleSetup): readonly Omission[] {
    const changed = uncountedMachines(this.variant)
    const spec = uncountedMachines({ ...this.variant, machines: {} })
    const ofTransitions = this.changes.map((change): Omission => {
      const { name, machine } = change
      const stepper = switchAt(change, changed[machine], spec[machine])
      const concerns = (server: Server, event: Event) => {
        const state = stateIn(machine, server)
        return state !== undefined && isAt(change, state, event.type)
      }
      return { name, model: createMutant({ ...changed, [machine]: stepper }, setup), concerns }
    })
    return [...ofTransitions, { name: entireChange, model: createMutant(spec, setup), concerns: () => false }]
  }

  /** The variant's servers with a known bug; undefined if the variant has removed the place of that bug. */
  addMistake(mistake: Variant, setup: EnsembleSetup): ServerModel | undefined {
    const both = Object.keys(machines).map((id) => [
      id,
      chain(...[this.variant, mistake].flatMap((each) => each.machines[id] ?? [])),
    ])
    const made = orElse(
      () => uncountedMachines({ ...mistake, machines: Object.fromEntries(both) }),
      undefined,
    )
    return made && createMutant(made, setup)
  }

  private refuse(reason: string | undefined): void {
    if (reason === undefined) return
    throw new InputError(
      `conform peer can't test the variant ${this.variant.id}, which ${reason}. Use zoospec traces --variant`,
    )
  }
}

function listChanges(variant: Variant): readonly ChangedTransition[] {
  return Object.entries(machines).flatMap(([machine, spec]) => {
    const apart = transitionsApart(spec, varied(spec, variant))
    return [...Map.groupBy(apart, ({ source, event }) => `${source} ${event}`).values()].map((alike) => {
      const { source, event } = alike[0]!
      const rules = [...new Set(alike.flatMap((each) => each.rules))].join(', ')
      const name = `${machine}${source && ` ${source}`}: ${event || 'always'}${rules && ` (${rules})`}`
      return { name, machine: machine as MachineId, source, event }
    })
  })
}

function findRefusal(variant: Variant, changes: readonly ChangedTransition[]): string | undefined {
  const ids = Object.keys(variant.machines)
  const others = [
    ...ids.filter((id) => !Object.hasOwn(machines, id)),
    ...(['quorums', 'requests'] as const).filter((field) => variant[field] !== undefined),
  ]
  const tested = `schedules run only changes of the machines ${Object.keys(machines).join(', ')}`
  if (others.length > 0) return `changes ${others.join(', ')}: ${tested}`
  if (ids.length === 0) return `changes no machine: ${tested}`
  const known = Object.values(machines).flatMap((machine) => transitionsOf(machine).map(({ event }) => event))
  for (const { machine, event } of changes) {
    if (event === 'PING' || isAfterEvent({ type: event }))
      return `changes the ${machine} on ${event === 'PING' ? event : 'a timer'}: a schedule can't control when a real server's timers fire`
    if (![...known, '', '*'].includes(event))
      return `adds the packet or event ${event}: the suite has no wire format for it`
  }
  return undefined
}

function findUnsendable(packet: Packet): string | undefined {
  const { type } = packet
  if (!isOfSpec(packet)) return `adds the packet ${type}: the suite has no wire format for it`
  if (unscheduled.includes(type)) return `sends ${type}: the suite handles that packet outside its schedules`
  const txns = 'txn' in packet ? [packet.txn] : 'txns' in packet ? packet.txns : []
  const added = [addedToPacket(packet), ...txns.map((txn) => addedFields(txn, ['zxid', 'request']))]
  const [field] = added.flatMap(Object.keys)
  return field && `adds the field ${field} to ${type}: the suite has no wire format for it`
}

const isAt = ({ source, event }: ChangedTransition, state: string, type: string): boolean =>
  ['', '*', type].includes(event) && (source === '' || `${state}.`.startsWith(`${source}.`))

function stateIn(machine: MachineId, server: Server): string | undefined {
  if (machine === 'server') return server.life
  return server.life === (machine === 'leader' ? 'leading' : 'following') ? server.state : undefined
}

type AnyStepper = Stepper<unknown, { readonly type: string }>

/** The variant's machine, with the spec's transitions in one place. */
function switchAt(change: ChangedTransition, changed: AnyStepper, spec: AnyStepper): AnyStepper {
  const choose = (state: string, { type }: { readonly type: string }) =>
    isAt(change, state, type) ? spec : changed
  return {
    ...changed,
    step: (state, context, event) => choose(state, event).step(state, context, event),
    can: (state, context, event) => choose(state, event).can(state, context, event),
  }
}

/** A mutant mixes code that wasn't written to run together. Where that throws, it takes no step. */
function createMutant(mixed: Machines, setup: EnsembleSetup): ServerModel {
  const network = ensembleNetwork(mixed, setup)
  return {
    connections: network.connections,
    step: (process, server, event) => orElse(() => network.step(process, server, event), null),
    events: (process, server) => orElse(() => network.events(process, server), []),
  }
}

function orElse<Result>(attempt: () => Result, fallback: Result): Result {
  try {
    return attempt()
  } catch {
    return fallback
  }
}
