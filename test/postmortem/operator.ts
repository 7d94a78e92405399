/** Draws an incident from a seed: an ensemble under load and faults, whose operator makes up to two mistakes. */
import { Random } from '../../src/base/random/random.js'
import { sorted } from '../../src/server/storage/names.js'
import { type Image, type Machine, newImages, OperatedEnsemble } from './operated-ensemble.js'

interface Scene {
  readonly ensemble: OperatedEnsemble
  readonly random: Random
  /** Stopped for the act. */
  readonly chosen: readonly Machine[]
  /** All machines at an earlier moment. */
  readonly earlier: readonly Image[]
}

type Act = (scene: Scene) => void | Promise<void>

const onEach =
  (change: (image: Image, machine: Machine, scene: Scene) => unknown): Act =>
  (scene) => {
    for (const machine of scene.chosen) change(machine.stop(), machine, scene)
  }

/** The oldest, the newest, one of them, or all. */
const deleting =
  (kind: 'log' | 'snapshot'): Act =>
  ({ chosen, random }) => {
    const [way, part] = [random.below(4), random.part()]
    for (const machine of chosen) {
      const { files } = machine.stop()
      const folder = `${machine.folders[`${kind}s`]}/`
      const names = [...files.keys()].flatMap((path) =>
        path.startsWith(folder) ? path.slice(folder.length) : [],
      )
      const all = sorted(kind, names)
      const at = Math.floor(part * all.length)
      for (const { name } of [all.slice(0, at + 1), all.slice(-1), all.slice(at, at + 1), all][way]!)
        files.delete(folder + name)
    }
  }

const acts = {
  empties: onEach(({ files }) => files.clear()),
  'rolls back': onEach((image, { number }, { earlier }) => {
    const { files, lines, ...settings } = earlier[number - 1]!
    Object.assign(image, settings, { files: new Map(files), lines: [...lines] })
  }),
  restores: onEach((image, { number }, { earlier }) => {
    image.files = new Map(earlier[number - 1]!.files)
  }),
  'brings another ensemble’s folder': async ({ ensemble, chosen, random }) => {
    const other = new OperatedEnsemble(random.below(2 ** 30), newImages(3, false), -86_400_000)
    other.startClients()
    for (let epochs = 1 + random.below(3); epochs > 0; epochs--) {
      for (const machine of other.machines) machine.start()
      await other.pass(1000 + random.below(2000))
      for (const machine of other.machines) machine.stop()
    }
    for (const write of other.acknowledged) ensemble.acknowledged.add(write)
    for (const machine of chosen) {
      const { snapshots, logs } = machine.folders
      const placed = (path: string) =>
        path.replace(/^.*version-2/, path.includes('version-2/log.') ? logs : snapshots)
      const { files } = other.machines[machine.number % 3]!.image
      machine.stop().files = new Map([...files].map(([path, bytes]) => [placed(path), bytes]))
    }
  },
  'runs standalone': async ({ ensemble, chosen: [machine], random }) => {
    const { listed } = machine!.image
    machine!.stop().listed = []
    machine!.start()
    await ensemble.pass(1000 + random.below(3000))
    if (random.below(4) > 0) machine!.stop().listed = listed
  },
  'deletes logs': deleting('log'),
  'deletes snapshots': deleting('snapshot'),
  'deletes epoch files': onEach(({ files }, { folders }, { random }) => {
    for (const name of random.pick([['current'], ['accepted'], ['current', 'accepted']]))
      files.delete(`${folders.snapshots}/${name}Epoch`)
  }),
  'changes dataLogDir': onEach((image, { number }) => {
    image.dataLogDir = `${image.dataLogDir ?? `/zk${number}/datalog`}2`
  }),
  'shortens the list of members': ({ ensemble, chosen, random }) => {
    const more = random.pick(ensemble.machines.filter((machine) => machine !== chosen[0]))
    const listed = [...new Set([...chosen, more].map(({ number }) => number))].sort()
    for (const machine of chosen) machine.stop().listed = listed
  },
  'gives a myid twice': ({ ensemble, chosen: [machine], random }) => {
    machine!.stop().myid = random.pick(ensemble.machines.filter((other) => other !== machine)).image.myid
  },
  'removes the newest log': onEach(({ files }, { folders }) => {
    const names = [...files.keys()].map((path) => path.replace(`${folders.logs}/`, ''))
    files.delete(`${folders.logs}/${sorted('log', names).at(-1)?.name}`)
  }),
  'restores dataDir without dataLogDir': onEach((image, { number }, { earlier }) => {
    const isLog = ([path]: readonly [string, Buffer]) => path.includes('version-2/log.')
    const restored = [...earlier[number - 1]!.files].filter((file) => !isLog(file))
    image.files = new Map([...restored, ...[...image.files].filter(isLog)])
  }),
  'scales down and up again': async ({ ensemble, random }) => {
    const few = shuffled(ensemble.machines, random).slice(0, 2)
    const lists = ensemble.machines.map((machine) => machine.stop().listed)
    for (const machine of few) {
      machine.stop().listed = few.map(({ number }) => number).sort()
      machine.start()
    }
    await ensemble.pass(1000 + random.below(3000))
    for (const machine of few) machine.stop().listed = lists[machine.number - 1]!
  },
} satisfies Record<string, Act>

export type ActName = keyof typeof acts

export interface Incident {
  readonly seed: number
  /** As it is when its folders are copied. */
  readonly ensemble: OperatedEnsemble
  readonly done: readonly { readonly name: ActName; readonly chosen: readonly Machine[] }[]
  readonly story: readonly string[]
}

export async function drawIncident(seed: number): Promise<Incident> {
  const names = Object.keys(acts) as ActName[]
  const random = new Random(seed, 1)
  const ensemble = new OperatedEnsemble(seed, newImages(random.pick([3, 3, 3, 5]), random.below(2) === 0))
  const { machines, network, queue } = ensemble
  const rounds = 2 + random.below(3)
  const moments = Array.from({ length: random.pick([0, 1, 1, 1, 2, 2, 2]) }, () => 1 + random.below(rounds))
  const [done, story, images] = [[] as Incident['done'][number][], [] as string[], [] as Image[][]]
  const tell = (what: string, some: readonly Machine[]) =>
    story.push(`${Math.round(queue.now)} ms: ${what} ${some.map(({ number }) => number).join(', ')}`)
  const some = (count: number) => shuffled(machines, random).slice(0, count)
  const startSome = (chance: number) => {
    const down = machines.filter(({ process }) => process === undefined && random.part() < chance)
    for (const machine of down) machine.start()
    if (down.length > 0) tell('starts', down)
  }
  const disturb = () => {
    const kind = random.below(5)
    const leaders = machines.filter(({ process }) => process?.isLeader === true)
    const hit = kind === 0 ? machines : random.below(2) === 0 ? leaders : some(1)
    if (kind > 3 || hit.length === 0) return
    tell(kind < 3 ? 'stops' : 'isolates', hit)
    if (kind < 3) for (const machine of hit) machine.stop()
    else
      for (const { host } of machines.filter((machine) => machine !== hit[0])) {
        network.cut(host, hit[0]!.host)
        network.cut(hit[0]!.host, host)
      }
  }
  startSome(1)
  ensemble.startClients()
  for (let round = 1; round <= rounds; round++) {
    await ensemble.pass(700 + random.below(1500))
    images.push(machines.map(({ image }) => image))
    await ensemble.pass(random.below(1500))
    disturb()
    await ensemble.pass(random.below(2) * random.below(4000))
    while (done.length < moments.filter((moment) => moment <= round).length) {
      const name = random.pick(names)
      const chosen = some(
        random.pick([1, 1, (machines.length + 1) / 2, (machines.length + 1) / 2, machines.length]),
      )
      tell(name, chosen)
      done.push({ name, chosen })
      await acts[name]({ ensemble, random, chosen, earlier: random.pick(images) })
    }
    startSome(0.7)
    if (random.below(3) > 0) network.healAll()
  }
  await ensemble.pass(random.below(2) * random.below(4000))
  ensemble.stopClients()
  network.healAll()
  if (random.below(2) === 0) {
    for (const machine of machines) machine.stop()
    tell('stops', machines)
  } else await ensemble.pass(6000)
  return { seed, ensemble, done, story }
}

export const shuffled = <Item>(items: readonly Item[], random: Random): Item[] =>
  items
    .map((item) => ({ item, place: random.part() }))
    .sort((a, b) => a.place - b.place)
    .map(({ item }) => item)
