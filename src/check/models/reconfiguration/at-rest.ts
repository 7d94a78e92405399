/** Computes a quiescent ensemble ("at rest") as the initial state of several models: elects a leader, and delivers all messages. */
import type { Packet } from '../../../../spec/broadcast/broadcast-types.js'
import type { Sid } from '../../../../spec/broadcast/zxid.js'
import { isServing } from '../../../../spec/ensemble/ensemble-invariants.js'
import type { Seen } from '../../../../spec/ensemble/ensemble-network.js'
import type { Event, Server } from '../../../../spec/ensemble/ensemble-server.js'
import type { World } from '../../../../spec/ensemble/ensemble-world.js'
import { isTimer } from '../../../../spec/ensemble/timers.js'
import type { OwnView } from '../../../../spec/reconfiguration/own-elections.js'
import { type InParts, inParts } from '../../model/in-parts.js'
import type { StepDescription } from '../../model/model.js'
import type { Network, Step } from '../../model/network.js'
import { StartFailure } from '../failed-start.js'

type Ensemble = Pick<
  Network<Server, Event, Packet, World, Seen, never>,
  'initial' | 'step' | 'events' | 'arrival' | 'recordNote' | 'isBusy'
>

interface RestingEnsemble<Known = World> {
  readonly leader: Sid
  readonly locals: readonly Server[]
  readonly world: Known
}

/** Far more steps than the largest ensemble needs to synchronize. */
const maxSteps = 5000

/**
 * Throws a {@link StartFailure} if a variant keeps the servers from coming to rest.
 * @param electors the servers that elect the leader. The others find it later, unless they are `absent`
 */
export function atRest(
  network: Ensemble,
  leader: Sid,
  electors: readonly Sid[],
  absent: readonly Sid[] = [],
): RestingEnsemble {
  try {
    return synchronize(network, leader, electors, absent)
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause)
    throw new StartFailure(
      `this model starts with synchronized servers, but their synchronization fails: ${reason}. Use --model ensemble to explore it`,
      { cause },
    )
  }
}

function synchronize(
  network: Ensemble,
  leader: Sid,
  electors: readonly Sid[],
  absent: readonly Sid[],
): RestingEnsemble {
  const first = network.initial()
  const locals = [...first.locals]
  let { world } = first
  const waiting: { readonly from: number; readonly to: number; readonly packet: Packet }[] = []

  function take(process: number, event: Event): void {
    const step = network.step(process, locals[process]!, event)
    if (step === null) throw new Error(`server ${process + 1} has no rule for ${event.type}`)
    locals[process] = step.local
    for (const { to, message } of step.sends) waiting.push({ from: process, to, packet: message })
    for (const note of step.notes) world = network.recordNote(world, process, note)
  }

  function untilRest(): void {
    let fired = 0
    for (let steps = 0; steps < maxSteps; steps++) {
      const due = locals.flatMap((local, process) =>
        network.events(process, local).map((event) => ({ process, event })),
      )
      const own = due.find(({ event }) => !isTimer(event))
      const next = own === undefined ? waiting.shift() : undefined
      if (own !== undefined) take(own.process, own.event)
      else if (next !== undefined) take(next.to, network.arrival(next.from, 0, next.packet))
      else if (due.length === 0 || locals.every((local) => isServing(local) || !('state' in local))) return
      // Timers never end, so they take turns, and only while a synchronization waits for one.
      else take(due[fired % due.length]!.process, due[fired++ % due.length]!.event)
    }
    throw new Error(`it has not ended after ${maxSteps} steps`)
  }

  const all = locals.map((_, at) => at + 1).filter((sid) => !absent.includes(sid))
  for (const sids of [electors, all.filter((sid) => !electors.includes(sid))]) {
    for (const sid of sids) take(sid - 1, { type: 'ELECTED', leader })
    untilRest()
  }
  return { leader, locals, world }
}

const hasBegun = ({ established }: World): boolean => established.length > 0

/** The event that gives a server its first state. */
export interface BeginEvent {
  readonly type: 'BEGIN'
  readonly server: Server
}

/** A step of a model, or its first. */
type StepOrBeginning<WorldStep extends { readonly action: unknown; readonly events: readonly object[] }> =
  | WorldStep
  | (Omit<WorldStep, 'action' | 'events'> & {
      readonly action: { readonly do: 'begin'; readonly leader: Sid }
      readonly events: readonly { readonly process: number; readonly event: BeginEvent }[]
    })

/** The functions of a network that `fromRest` wraps. */
interface WrappedFunctions<Own, Known, WorldStep, Note> {
  step(process: number, server: Server, event: Own): Step<Server, Packet, Note> | null
  tell(process: number, before: Server, event: Own, step: Step<Server, Packet, Note>): StepDescription
  readonly worldSteps: InParts<Known, OwnView, WorldStep>
}

/** The same network, which begins with one of several ensembles at rest, and keeps its budget. */
export function fromRest<
  Own extends { readonly type: string },
  Known extends World & { readonly left: unknown },
  WorldStep extends {
    readonly action: unknown
    readonly events: readonly object[]
    readonly world: Known
  },
  Note = Seen,
>(
  network: WrappedFunctions<Own, Known, WorldStep, Note>,
  starts: readonly RestingEnsemble<Omit<NoInfer<Known>, 'left'>>[],
): WrappedFunctions<Own | BeginEvent, Known, StepOrBeginning<WorldStep>, Note> {
  const isBegin = (event: Own | BeginEvent): event is BeginEvent => event.type === 'BEGIN'
  const begins = ({ left }: Known): readonly StepOrBeginning<WorldStep>[] =>
    starts.map(({ leader, locals, world }) => {
      const first = {
        action: { do: 'begin', leader },
        world: { ...world, left },
        events: locals.map((server, process) => ({ process, event: { type: 'BEGIN', server } })),
        crashed: [],
        cut: [],
        isFault: false,
        text: `server ${leader} leads, and ${locals.some(({ life }) => life === 'looking') ? 'the other members' : 'all others'} follow it`,
        rules: ['ENSEMBLE-20'],
      }
      return first as unknown as StepOrBeginning<WorldStep>
    })
  return {
    step: (process, server, event) =>
      isBegin(event)
        ? { local: event.server, sends: [], closes: [], notes: [], rules: ['ENSEMBLE-20'] }
        : network.step(process, server, event),
    tell: (process, before, event, step) =>
      isBegin(event)
        ? { text: `server ${process + 1} serves`, rules: step.rules, process }
        : network.tell(process, before, event, step),
    worldSteps: inParts<Known, OwnView, StepOrBeginning<WorldStep>>([
      (world) => (hasBegun(world) ? [] : begins(world)),
      ...network.worldSteps.parts.map(
        ({ steps }) =>
          (world: Known, views: readonly OwnView[]) =>
            hasBegun(world) ? steps(world, views) : [],
      ),
    ]),
  }
}
