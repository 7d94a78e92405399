/** The checker remembers the world's steps by what they have read: it finds the same ones as a model that computes each again. */
// runner: computes
import test from 'ava'
import type { Network } from '../../../src/check/model/network.js'
import { networkModel } from '../../../src/check/spaces/network-model.js'
import { NetworkTables } from '../../../src/check/spaces/network-tables.js'
import type { AnyNetwork } from '../../../src/check/spaces/network-values.js'
import {
  broadcastNetwork,
  defaultBroadcastBounds,
} from '../../../src/check/models/broadcast/broadcast-network.js'
import { composed } from '../../../src/check/models/composed-model.js'
import { ensemble, machinesOf } from '../../../src/check/models/ensemble-model.js'
import { Random } from '../../../src/base/random/random.js'

const faults = { transactions: 2, forwarded: 1, crashes: 2, partitions: 1, snapshots: 1, errors: 1 }

/** The states of a random walk. */
function* walk<Local, Event, Message, World, Note, View>(
  network: Network<Local, Event, Message, World, Note, View>,
  seed: number,
) {
  const model = networkModel(network)
  const random = new Random(seed)
  let [state] = model.initial()
  for (let step = 0; step < 60; step++) {
    yield state!
    const actions = model.actions(state!)
    if (actions.length === 0) return
    state = model.next(state!, actions[random.below(actions.length)]!)
  }
}

function agrees<Local, Event, Message, World, Note, View>(
  name: string,
  network: Network<Local, Event, Message, World, Note, View>,
): void {
  test(`${name}: remembered steps are those of the state`, (t) => {
    const tables = new NetworkTables(network as unknown as AnyNetwork)
    const { entries, steps: numbered } = tables.world
    let steps = 0
    for (let seed = 1; seed <= 30; seed++)
      for (const { locals, world } of walk(network, seed)) {
        const views = locals.map((local, process) => network.view(process, local))
        const whole = network.worldSteps(world, views)
        const row = [...locals.map((local) => tables.locals.intern(local)), tables.worlds.intern(world)]
        const at = tables.world.of(tables.overviewOf(Int32Array.from(row))) + 1
        const remembered = Array.from(entries.words.slice(at, at + entries.words[at - 1]!), (step) => [
          tables.worldActions.value(numbered[step]!.code),
          tables.worlds.value(numbered[step]!.world),
        ])
        t.deepEqual(
          remembered,
          whole.map(({ action, world }) => [action, world]),
        )
        steps += whole.length
      }
    t.true(steps > 1000, `${steps}`)
  })
}

agrees('ensemble', ensemble({ ...faults, observers: 1, epochs: 3 }))
agrees('broadcast', broadcastNetwork(machinesOf(), { ...defaultBroadcastBounds, ...faults }))
agrees('composed', composed({ ...faults, servers: 3 }))
