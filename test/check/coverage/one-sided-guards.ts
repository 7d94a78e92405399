/** Runs the checker's models, and lists the guards of the spec that were never true, or never false. */
import type { AnyStateMachine } from 'xstate'
import type { Variant } from '../../../spec/variants/variant.js'
import { Random } from '../../../src/base/random/random.js'
import { type DefinedTransition, transitionsOf } from '../../../src/check/coverage/transitions-of.js'
import { exploreAlone } from '../../../src/check/engine/explore-alone.js'
import { type BoundValues, defaultsOf } from '../../../src/check/model/model-options.js'
import type { AnyModel, Space } from '../../../src/check/model/space.js'
import { subsystems } from '../../../src/check/models/subsystems.js'
import { findModel } from '../../../src/check/models/built-in-models.js'
import { specMachines } from '../../../src/check/variants/spec-machines.js'
import { withOneState } from '../../../src/core/machine/compile-steady.js'
import { TransitionCoverage } from '../../model/support/transition-coverage.js'

export interface Run {
  readonly model: string
  readonly bounds?: BoundValues
  /** Machines that the model runs only if a variant names them. */
  readonly machines?: readonly string[]
  /** The number of states to explore, breadth first. */
  readonly states?: number
  readonly walks?: number
}

/** The seed is fixed, because the list of reasons is exact. */
const seed = 1
const maxSteps = 200

/** The outcomes of guards in a run, such as `client/waiting.TIMED_OUT#1 hasSession: true`. */
export async function observeGuards(run: Run): Promise<readonly string[]> {
  const recorder = new TransitionCoverage()
  const { transitions } = await recorder.during(() => execute(run))
  // A model may run a copy of a machine, so transitions are compared by name.
  const copies = new Set([...recorder.declined].map(({ source }) => source.machine))
  const passed = transitions.filter(({ taken }) => taken > 0)
  // xstate doesn't report the guards that failed before the one that passed.
  const skipped = transitions.filter(({ machine, source, event, turn }) =>
    passed.some(
      (later) =>
        later.machine === machine && later.source === source && later.event === event && later.turn > turn,
    ),
  )
  return [
    ...skipped.map((each) => `${formatGuard(each.machine, each)}: false`),
    ...passed.map((each) => `${formatGuard(each.machine, each)}: true`),
    ...[...copies].flatMap((copy) =>
      transitionsOf(copy)
        .filter(({ definition }) => recorder.declined.has(definition))
        .map((each) => `${formatGuard(copy.id, each)}: false`),
    ),
  ]
}

/** Lines such as `client/waiting.TIMED_OUT#1 hasSession: never false`. */
export function findOneSided(outcomes: ReadonlySet<string>): readonly string[] {
  return specMachines.flatMap((machine) =>
    transitionsOf(withOneState(machine) ?? machine).flatMap((each) => {
      const guard = formatGuard(machine.id, each)
      const missed = [true, false].filter((outcome) => !outcomes.has(`${guard}: ${outcome}`))
      if (each.guard === undefined || missed.length === 0) return []
      return `${guard}: never ${missed.length === 1 ? missed[0] : 'evaluated'}`
    }),
  )
}

type Place = Pick<DefinedTransition, 'source' | 'event' | 'turn'> & { readonly guard?: string | undefined }

const formatGuard = (machine: string, { source, event, turn, guard }: Place): string =>
  `${machine}/${source && `${source}.`}${event || 'always'}#${turn} ${guard}`

const naming = (machines: readonly string[]): Variant => ({
  id: 'unchanged',
  title: 'the spec',
  forbidden: [],
  bounds: {},
  machines: Object.fromEntries(machines.map((id) => [id, (same: AnyStateMachine) => same])),
})

async function execute({ model, bounds: given, machines, states, walks = 0 }: Run) {
  const builtIn = findModel(model)!
  const bounds = { ...defaultsOf(builtIn), ...given }
  const space = builtIn.make(bounds, machines && naming(machines))
  if (states !== undefined)
    await exploreAlone(space, {
      request: { model, bounds },
      maxStates: states,
      now: () => 0,
      onProgress() {},
    })
  const isPlain = subsystems.some(({ name }) => name === model)
  for (let number = 0; number < walks; number++) {
    const random = new Random(seed, number)
    if (isPlain) walkModel(space.plain, random)
    else walkSpace(space, random)
  }
  return space.coverage()
}

/** Builds only the chosen successor, since a state of a plain model can have hundreds. */
function walkModel(model: AnyModel, random: Random): void {
  const choose = chooser(random)
  let state = choose(model.initial(), () => '')
  for (let steps = 0; steps < maxSteps; steps++) {
    const actions = model.actions(state) as readonly { kind?: string; type?: string }[]
    if (actions.length === 0) return
    state = model.next(
      state,
      choose(actions, ({ kind, type }) => kind ?? type),
    )
  }
}

/** A network's space remembers the steps of its servers, so all successors are cheap. */
function walkSpace(space: Space, random: Random): void {
  const choose = chooser(random)
  const successors: { row: Int32Array; kind: number }[] = []
  const collect = () => void successors.push({ row: space.next.slice(), kind: space.kind })
  space.initial(collect)
  for (let steps = 0; steps < maxSteps && successors.length > 0; steps++) {
    space.load(choose(successors.splice(0), ({ kind }) => kind).row, 0)
    space.expand(collect)
  }
}

/** Each walk makes some kinds of steps rare. Otherwise it would spend its faults, or close its session, at once. */
function chooser(random: Random) {
  const weights = new Map<unknown, number>()
  return <Step>(steps: readonly Step[], kindOf: (step: Step) => unknown): Step => {
    const kinds = [...new Set(steps.map(kindOf))]
    for (const kind of kinds) if (!weights.has(kind)) weights.set(kind, random.below(2) === 0 ? 1 : 30)
    let left = random.below(kinds.reduce<number>((sum, kind) => sum + weights.get(kind)!, 0))
    const chosen = kinds.find((kind) => (left -= weights.get(kind)!) < 0)
    const alike = steps.filter((step) => kindOf(step) === chosen)
    return alike[random.below(alike.length)]!
  }
}
