/**
 * Walks an abstract protocol at random in small worlds, and looks for a lost write. It reads no lemma and no guarantee.
 * It keeps its own record of commits and leaders, which no step can erase.
 */
import type { Protocol, Step } from '../../../spec/proof/protocol.js'
import { Random } from '../../../src/base/random/random.js'
import {
  Compiler,
  emptyRows,
  epochs,
  firstRowOf,
  type Move,
  type Rows,
  sizesOf,
  type World,
} from './compile-protocol.js'

const worlds: readonly World[] = [
  { servers: 2, EpochQuorum: [0b11], WriteQuorum: [0b01, 0b10] },
  { servers: 2, EpochQuorum: [0b01], WriteQuorum: [0b01] },
  { servers: 3, EpochQuorum: [0b011, 0b101, 0b110], WriteQuorum: [0b011, 0b101, 0b110] },
  // Only changed axioms allow these.
  { servers: 2, EpochQuorum: [0b01, 0b10], WriteQuorum: [0b11] },
  { servers: 2, EpochQuorum: [0b01], WriteQuorum: [0b10] },
]
const [phasesPerEpoch, triesPerPhase] = [2, 400]

/** A step, with the values of its parameters. */
interface Choice {
  readonly name: string
  readonly take: Move
  readonly values: readonly number[]
  readonly epoch: number
  readonly servers: readonly number[]
}

interface Run {
  readonly rows: Rows
  /** For each epoch, a bit for each write that it has ever committed. */
  readonly commits: Int32Array
  /** A bit for each epoch that has ever had a leader. */
  led: number
  readonly path: Choice[]
}

/** The world, the steps to a lost write, and the loss; undefined if no walk loses one. @param walks in each world */
export function findLostWrite(protocol: Protocol, seed: number, walks = 1000): readonly string[] | undefined {
  const random = new Random(seed)
  for (const world of worlds) {
    const compiler = new Compiler(protocol, world)
    if (!Object.values(protocol.axioms).every(({ holds }) => compiler.holdsAtStart(holds))) continue
    const steps = Object.entries(protocol.steps).map(([name, step]) =>
      listChoices(name, step, compiler.step(step), world),
    )
    // Epochs open one by one, so that each has time to commit. A phase may leave out the earlier epochs, and one server.
    const phases = range(epochs).map((latest) =>
      [0, latest].flatMap((earliest) =>
        range(world.servers + 1).map((asleep) =>
          steps.map((all) =>
            all.filter(
              ({ epoch, servers }) => earliest <= epoch && epoch <= latest && !servers.includes(asleep),
            ),
          ),
        ),
      ),
    )
    const validate = createOracle(protocol, world)
    let runs: readonly Run[] = [
      { rows: emptyRows(protocol), commits: new Int32Array(epochs), led: 0, path: [] },
    ]
    for (const [epoch, ofEpoch] of phases.entries()) {
      const kept = new Map<string, Run>()
      for (let count = 0; count < walks; count++) {
        const { rows, commits, led, path } = random.pick(runs)
        const run = { rows: rows.slice(), commits: commits.slice(), led, path: [...path] }
        const plan = range(phasesPerEpoch).map(() =>
          random.pick(count % 8 === 0 ? random.pick(phases) : ofEpoch),
        )
        const loss = walk(plan, run, validate, random)
        if (loss !== undefined)
          return [
            JSON.stringify(world),
            ...run.path.map(({ name, values }) => `${name}(${values.join(', ')})`),
            loss,
          ]
        // Most runs get stuck early. The next epoch continues mainly those with a leader and a write.
        const hasWrite = run.path.some(({ name }) => name === 'copy')
        if ((run.led >> epoch === 1 && hasWrite) || count % 32 === 0) kept.set(run.rows.join(), run)
      }
      runs = [...kept.values()]
    }
  }
  return undefined
}

const range = (size: number): readonly number[] => [...Array(size).keys()]

const listChoices = (name: string, { parameters }: Step, take: Move, world: World): readonly Choice[] =>
  parameters
    .reduce<number[][]>(
      (all, { sort }) => all.flatMap((first) => range(sizesOf(world)[sort]).map((last) => [...first, last])),
      [[]],
    )
    .map((values) => ({
      name,
      take,
      values,
      epoch: values[parameters.findIndex((each) => each.name === 'E')]!,
      servers: values.filter((_, at) => parameters[at]!.sort === 'Server'),
    }))

/** The choices of each step. */
type Phase = readonly (readonly Choice[])[]
type Oracle = (run: Run) => string | undefined

/** The loss, if there is one. */
function walk(plan: readonly Phase[], run: Run, validate: Oracle, random: Random): string | undefined {
  const { rows, path } = run
  for (const phase of plan) {
    // Each phase leaves out other steps. Steps that block or undo progress are left out more often.
    const steps = phase.filter(
      ([first]) => random.below(6) < (['accept', 'truncate'].includes(first!.name) ? 2 : 5),
    )
    for (let tries = 0, bits = random.word() | 0; tries < triesPerPhase && steps.length > 0; tries++) {
      // A call of Random takes longer than most steps, so it only seeds this linear congruential generator.
      bits = (Math.imul(bits, 1664525) + 1013904223) | 0
      const choices = steps[(bits >>> 24) % steps.length]!
      const choice = choices[((bits >>> 10) & 0x3fff) % choices.length]!
      if (!choice.take(rows, choice.values)) continue
      path.push(choice)
      const loss = validate(run)
      if (loss !== undefined) return loss
    }
  }
  return undefined
}

/** The oracle must see each state of one walk. */
function createOracle(protocol: Protocol, { servers, WriteQuorum }: World): Oracle {
  const row = (relation: string) => firstRowOf(protocol, relation)
  const [committed, started, history, disk] = [row('committed'), row('started'), row('history'), row('disk')]
  return (run) => {
    const { rows, commits } = run
    run.led |= rows[started]!
    let earlier = 0
    for (let epoch = 0; epoch < epochs; epoch++) {
      if ((run.led >> epoch) & 1 && earlier & ~rows[history + epoch]!)
        return `the leader of epoch ${epoch} lacks a committed write`
      commits[epoch]! |= rows[committed + epoch]!
      earlier |= commits[epoch]!
    }
    let durable = 0
    for (const quorum of WriteQuorum) {
      let shared = -1
      for (let server = 0; server < servers; server++)
        if ((quorum >> server) & 1) shared &= rows[disk + server]!
      durable |= shared
    }
    return earlier & ~durable ? 'no quorum has a committed write on disk' : undefined
  }
}
