/** A random walk of five servers with observers, four changes of members and faults, which the mapping follows. */
import type { Members } from '../../../spec/broadcast/broadcast-types.js'
import type { Event, Machines } from '../../../spec/ensemble/ensemble-server.js'
import type { World } from '../../../spec/ensemble/ensemble-world.js'
import { Random } from '../../../src/base/random/random.js'
import { networkModel } from '../../../src/check/spaces/network-model.js'
import { NetworkStepper } from '../../../src/check/spaces/network-stepper.js'
import { mappedChangingNetwork } from '../../../src/check/models/changing-refinement-model.js'
import type { RefinedWorld } from '../../../src/check/models/mapped-network.js'

const sids = [1, 2, 3, 4, 5]
const length = 600

/** Returns the last world. The checker's own walks compute all successors of each state, which is too slow with five servers. */
export function walk(machines: Machines, seed: number): RefinedWorld<World> {
  const random = new Random(seed)
  const happens = (probability: number) => random.below(100_000) < probability * 100_000
  function draw(): Members {
    const participants = sids.filter(() => happens(0.55))
    const observers = sids.filter((sid) => !participants.includes(sid) && happens(0.4))
    return participants.length < 2 ? draw() : { participants, observers }
  }
  const members = [draw(), draw(), draw(), draw(), draw()] as const
  const mapped = mappedChangingNetwork(machines, {
    servers: 5,
    members,
    snap: happens(0.2),
    anyTie: true,
    ownLists: happens(0.5),
  })
  const network = { ...mapped, worldSteps: () => [] }
  const fault = random.pick([0.005, 0.02, 0.05])
  const chances: Readonly<Record<string, number>> = {
    request: 0.1,
    compete: 0.01,
    snapshot: 0.02,
    crash: fault,
    cut: fault / 3,
    silence: fault / 5,
    'disk error': fault / 5,
    'hand over': fault,
  }
  let state = networkModel(network).initial()[0]!

  function take(
    events: readonly { readonly process: number; readonly event: Event }[],
    stepper = new NetworkStepper(network, state),
  ): void {
    for (const { process, event } of events) {
      const step = network.step(process, stepper.local(process), event)
      if (step === null) return
      stepper.step(process, step)
    }
    state = stepper.state()
  }
  const movesOf = (process: number) => [
    ...network.events(process, state.locals[process]!).map((event) => () => take([{ process, event }])),
    ...(network.isBusy(process, state.locals[process]!) ? [] : state.channels[0]!).flatMap((outgoing, from) =>
      outgoing[process]!.slice(0, 1).map((packet) => () => {
        const stepper = new NetworkStepper(network, state)
        stepper.arrive(from, process, 0)
        take(
          [{ process, event: packet === null ? network.closed(from) : network.arrival(from, 0, packet) }],
          stepper,
        )
      }),
    ),
  ]
  function movesOfWorld() {
    const views = state.locals.map((local, process) => network.view(process, local))
    return mapped.worldSteps
      .flatMap((part) => part(state.world, views))
      .filter(({ action }) => happens(chances[action.do] ?? 1))
      .map((step) => () => {
        const stepper = new NetworkStepper(network, state)
        stepper.world(step)
        take(step.events, stepper)
      })
  }

  // One server at a time is slow, so that it misses changes.
  let slow = 0
  for (let steps = 0; steps < length; steps++) {
    if (happens(0.03)) slow = random.below(6)
    const own = sids.filter((sid) => sid !== slow || happens(0.02)).flatMap((sid) => movesOf(sid - 1))
    const moves = own.length === 0 || happens(0.2) ? [...own, ...movesOfWorld()] : own
    if (moves.length > 0) random.pick(moves)()
  }
  return state.world as RefinedWorld<World>
}
