/** PROOF-123: the vacuity check of the proof for changing members. It runs scripts of abstract steps with five servers. */
import type { Argument } from '../../../spec/proof/argument.js'
import { bitsOf, findAckers, findPromisers, isMember } from '../../../spec/proof/changing-refinement.js'
import { after, type AnyUniverse, type Arguments, type State } from '../../../spec/proof/evaluate.js'
import { Run, smallestQuorums, unmetAxiom } from '../../../spec/proof/mapping.js'
import { majority } from '../../../spec/quorum/quorum.js'

const servers = [1, 2, 3, 4, 5]
/** The quorums of the configurations 0, 1 and 2. Those of 1 need not meet those of the others. */
const quorums = [
  [1, 2, 3],
  [3, 4, 5],
  [1, 2, 3],
].map((voters) => smallestQuorums(servers, majority(voters)).map(bitsOf))

/** The zxid 10 is the opening of epoch 1, and 12 the second item after it. */
export const exampleWorld: AnyUniverse = {
  elements: {
    Server: servers,
    Epoch: [0, 1, 2, 3, 4],
    Zxid: [0, 10, 11, 12, 13, 20, 21, 30, 31, 32, 40, 41],
    Config: [...quorums.keys()],
    Offer: [0, 1, 2, 3],
    Quorum: [...new Set(quorums.flat())],
  },
  isMember,
  epochOf: (zxid) => Math.floor(zxid / 10),
}

/** A command is a step with the values of its parameters, or one of the `shorthands`. */
export const example = [
  // The leader 3 fails while configuration 1 is pending.
  'lead 1 3 2; sync 1 1 2 3 4 5; decide 10; propose 1 11; log 11 2 3; decide 11',
  'reconfigure 1 12 1; propose 1 13; log 12 2; log 13 3',
  // The leader 2 completes the change, without the write 13.
  'lead 2 2 1 4 5; sync 2 1 2 4 5; decide 20; accept 3 2; truncate 3 2 12; learn 20 1 2 4 5',
  // The leader 4 changes back. Server 1 crashes before it writes its currentEpoch.
  'lead 3 4 5; sync 3 4 5; decide 30; propose 3 31; log 31 4 5; decide 31',
  'accept 1 3; copy 1 3 31; recoverEpoch 1 31; sync 3 2',
  'reconfigure 3 32 2; log 32 1 2 4 5; decide 32; learn 32 1 2',
  // Server 3 has activated neither change, and returns under the leader 1.
  'lead 4 1 2; sync 4 1 2; decide 40; accept 3 4; skip 3 40; copy 3 4 40',
  'recoverOpening 3 4 30; writeCurrentEpoch 3 4; learn 40 3',
  'propose 4 41; log 41 1 3; decide 41',
].join('; ')

/** Describes how the example fails; undefined if it meets the axioms, takes each step, and commits to its end. */
export function findFlawInExample(argument: Argument): string | undefined {
  const { states, taken, refusal } = runScript(argument, example)
  const untaken = Object.keys(argument.steps).find((name) => !taken.has(name))
  const flaw =
    unmetAxiom(argument, exampleWorld, states[0])?.found ??
    refusal ??
    (untaken && `it never takes the step ${untaken}`)
  return flaw && `the example with changing members fails: ${flaw}`
}

interface ScriptRun {
  readonly states: readonly State[]
  readonly taken: ReadonlySet<string>
  /** The step that ended the run early, and its false guard. */
  readonly refusal?: string
}

export function runScript({ start, steps }: Argument, script: string): ScriptRun {
  const fixed = Object.fromEntries(quorums.map((each, config) => [`quorumOf ${config}`, each]))
  const run = new Run(steps, { inWords: (says) => says }, exampleWorld, after(start, exampleWorld, fixed, {}))
  const [states, taken] = [[run.state], new Set<string>()]
  for (const command of script.split('; ')) {
    const [word = '', ...rest] = command.split(' ')
    const values = rest.map(Number)
    const moves: Iterable<Move> = shorthands[word]?.(run, ...values) ?? [
      [word, Object.fromEntries(steps[word]!.parameters.map(({ name }, at) => [name, values[at]!]))],
    ]
    for (const [name, given] of moves) {
      const departure = run.takes(name, given)
      if (departure !== undefined) return { states, taken, refusal: `${command}: ${departure.found}` }
      states.push(run.state)
      taken.add(name)
    }
  }
  return { states, taken }
}

type Move = readonly [step: string, given: Arguments]

const seeing = (run: Run, N: number, E: number, C: number): readonly Move[] =>
  run.value('seen', N) === C ? [] : [['see', { N, E, C }]]

/** Each takes an epoch or a zxid, and then servers. A move is taken before the next one is computed. */
const shorthands: Readonly<Record<string, (run: Run, ...values: number[]) => Iterable<Move>>> = {
  *lead(run, E, leader, ...others) {
    const O = run.facts('offered').length
    yield ['offer', { N: leader, O, E, Z: run.facts('disk', leader).at(-1) ?? 0 }]
    for (const N of [leader, ...others]) yield ['promise', { N, O }]
    yield ['endDiscovery', { O, E, Z: E * 10, ...findPromisers(run, O) }]
  },
  *sync(run, E, ...sids) {
    for (const N of sids) {
      yield ['accept', { N, E }]
      yield* seeing(run, N, E, run.value('startSeen', E))
      for (const step of ['copy', 'writeCurrentEpoch', 'acknowledge']) yield [step, { N, E, Z: E * 10 }]
    }
  },
  *log(run, Z, ...sids) {
    const E = exampleWorld.epochOf(Z)
    for (const N of sids) {
      yield* seeing(run, N, E, run.value('newConfig', Z))
      for (const step of ['copy', 'acknowledge']) yield [step, { N, E, Z }]
    }
  },
  decide: (run, Z) => [['commit', { E: exampleWorld.epochOf(Z), Z, ...findAckers(run, Z) }]],
  learn: (_, Z, ...sids) => sids.map((N) => ['activate', { N, Z }]),
}
