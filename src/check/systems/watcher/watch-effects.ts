/** The effects of the watcher's machine, the spec's or a variant's. Each is computed once, and compared with the spec's. */
import { isSameValue } from '../../../core/machine/same-value.js'
import { type AnyStateMachine, initialTransition, pathToStateValue, type StateValue } from 'xstate'
import { type Effect, notifications, type WatcherEvents } from '../../../../spec/watcher/watch-events.js'
import { type Modes, noModes, setIn, type TableName } from '../../../../spec/watcher/watch-tables.js'
import { stepByXstate } from '../../../core/machine/by-xstate.js'
import { refuseLostVariables } from '../../coverage/kept-variables.js'
import { rulesOf, type Transition } from '../../../core/machine/structure.js'
import { impure, MachineFailure } from '../../coverage/pure-steps.js'
import type { Coverage } from '../../coverage/coverage.js'
import type { Broken } from '../statements.js'
import { AddedModes } from './added-modes.js'
import { type TakenEffect, watchDifferences } from './watch-differences.js'
import { tablesIn, type WatchRelease } from './watch-release.js'

interface ComparedEffect extends Effect {
  /** An added mode is compared as the watches that it stands for. */
  readonly differences: readonly Broken[]
}

type ComparedEffectOf = (modes: Modes, event: WatcherEvents) => ComparedEffect

interface Effects {
  /** The effect of a step of the model. It counts as taken, and as a difference if the spec's effect is another. */
  readonly take: ComparedEffectOf
  /** The effect of a step that the model only considers, and that may be beyond its bounds. Nothing counts. */
  readonly preview: ComparedEffectOf
  readonly added: AddedModes
}

interface Computed {
  readonly effect: ComparedEffect
  /** The transitions that the machine takes. */
  readonly own: readonly Transition[]
  /** The transitions of both machines, if a variant's step is not the spec's. */
  readonly differing?: readonly Transition[]
}

/** The machine as functions with a cache: it has few states, and its context never changes. */
export function effectsOf(release: WatchRelease, coverage: Coverage): Effects {
  coverage.add(release.usual, release.machine)
  refuseNewTables(release)
  const added = new AddedModes(release, (modes, event) => effectBy(release.machine, modes, event))
  const known = new Map<string, Computed>()
  const computed = (modes: Modes, event: WatcherEvents): Computed => {
    const key = `${modes.data} ${modes.child} ${modes.persistent} ${modes.recursive} ${keyOf(event)}`
    let kept = known.get(key)
    if (kept === undefined) known.set(key, (kept = compute(release, added, modes, event)))
    return kept
  }
  return {
    added,
    preview: (modes, event) => computed(modes, event).effect,
    take(modes, event) {
      const { effect, own, differing } = computed(modes, event)
      for (const taken of own) coverage.take(taken)
      if (differing !== undefined) coverage.differ(differing)
      return effect
    },
  }
}

function keyOf(event: WatcherEvents): string {
  if (!('node' in event)) return Object.values(event).join(' ')
  const { type, relativeZxid, node } = event
  return `${type} ${relativeZxid} ${node?.mzxid} ${node?.pzxid}`
}

/** The models would lose the state of another table. */
function refuseNewTables({ machine, usual }: WatchRelease): void {
  const known = Object.keys(tablesIn(usual))
  const table = Object.keys(tablesIn(machine)).find((name) => !known.includes(name))
  if (table !== undefined)
    throw new MachineFailure(
      `machine ${machine.id}: its model can't keep the table ${table}; add states to one of ${known.join(', ')}`,
    )
}

function compute(release: WatchRelease, added: AddedModes, before: Modes, event: WatcherEvents): Computed {
  const { machine, usual } = release
  const found = effectBy(machine, before, event)
  const isChanged = machine !== usual
  // The effect is cached, so a random one would go unnoticed later. Each transition occurs with one watch or none.
  const repetitions = setIn(before).length <= 1 ? 10 : 1
  for (let left = isChanged ? repetitions : 0; left > 0; left--)
    if (!isSameEffect(found, effectBy(machine, before, event)))
      throw new MachineFailure(`machine ${machine.id}, ${event.type}: ${impure}`)
  const inSpec = added.inSpec(before)
  const { taken } = isChanged ? effectBy(usual, inSpec, event) : found
  const expected = { ...release.expected(inSpec, event), taken }
  const differences = watchDifferences(usual, added, { before, event, found, expected })
  // The spec also names a rule whose guard fails, and xstate doesn't.
  const rules = found.rules.length > 0 ? found.rules : expected.rules
  const usesAdded = [before, found.modes].flatMap(setIn).some((watch) => added.has(...watch))
  const isOwnStep = differences.length > 0 || (usesAdded && !isSameValue(setIn(before), setIn(found.modes)))
  return {
    effect: {
      modes: found.modes,
      tells: found.tells,
      rules,
      differences,
    },
    own: found.taken,
    ...(isChanged && isOwnStep && { differing: [...found.taken, ...taken] }),
  }
}

const isSameEffect = (one: Effect, other: Effect): boolean =>
  isSameValue([one.modes, one.tells, one.rules], [other.modes, other.tells, other.rules])

function effectBy(machine: AnyStateMachine, modes: Modes, event: WatcherEvents): TakenEffect {
  const [start] = initialTransition(machine)
  if (start.status === 'error') throw start.error
  const tables = Object.keys(tablesIn(machine)) as TableName[]
  const watching = Object.fromEntries(
    tables.map((table) => [table, pathToStateValue((modes[table] ?? 'none').split('.'))]),
  )
  const before = machine.resolveState({ ...start, value: { watching } })
  const taken: readonly Transition[] = machine.getTransitionData(before, event)
  const { after, called } = stepByXstate(machine, before, event)
  refuseLostVariables(machine.id, before.context, after.context)
  return {
    modes: modesIn(machine.id, after.value),
    tells: [...new Set(called.flatMap((type) => notifications[type as keyof typeof notifications] ?? []))],
    rules: taken.flatMap(({ meta }) => rulesOf(meta)),
    taken,
  }
}

/** The mode in each table. That of a nested state is its dotted path. */
function modesIn(machine: string, value: StateValue): Modes {
  if (value === 'ended') return noModes
  const refuse = (state: StateValue): never => {
    throw new MachineFailure(
      `machine ${machine}: its model can't keep the state ${JSON.stringify(state)}; add plain or nested states within a table`,
    )
  }
  const pathOf = (state: StateValue): string => {
    if (typeof state === 'string') return state
    const [only, ...others] = Object.entries(state)
    return only === undefined || others.length > 0 ? refuse(state) : `${only[0]}.${pathOf(only[1]!)}`
  }
  const tables = (typeof value === 'string' ? undefined : value['watching']) ?? refuse(value)
  return {
    ...noModes,
    ...Object.fromEntries(Object.entries(tables).map(([table, state]) => [table, pathOf(state!)])),
  }
}
