/** The checker's memoized step function for watches: (watch modes, event) to new modes, notifications and differences from the spec. */
import { isSameValue } from '../../../core/machine/same-value.js'
import { type AnyStateMachine, initialTransition, pathToStateValue, type StateValue } from 'xstate'
import { type Effect, notifications, type WatcherEvents } from '../../../../spec/watcher/watch-events.js'
import { WatchLives } from '../../../../spec/watcher/watch-lives.js'
import { type Modes, noModes, setIn, type TableName } from '../../../../spec/watcher/watch-tables.js'
import { stepByXstate } from '../../../core/machine/by-xstate.js'
import { refuseLostVariables } from '../../coverage/kept-variables.js'
import { rulesOf, type Transition } from '../../../core/machine/structure.js'
import { impure, MachineFailure } from '../../coverage/pure-steps.js'
import type { Coverage } from '../../coverage/coverage.js'
import type { StepViolation } from '../statements.js'
import { AddedModes } from './added-modes.js'
import { checkEffect, checkEnd, checkRecord, checkUsedUp } from './effect-checks.js'
import type { LifeSteps, VariedLife } from './varied-life.js'
import { isUnreadable, type TakenEffect, watchDifferences } from './watch-differences.js'
import { tablesIn, type WatchRelease } from './watch-release.js'

interface ComparedEffect extends Effect {
  /** Differences from the spec's tables and from `watchLife`, the client's view. A user's new mode is translated first. */
  readonly differences: readonly StepViolation[]
  /** For a model that doesn't check the invariants of changes and reconnections on whole tables. */
  violations(): readonly StepViolation[]
}

type ComparedEffectOf = (modes: Modes, event: WatcherEvents) => ComparedEffect

interface Effects {
  /** The effect of a step of the model. It counts as taken, and as a difference if the spec's effect is another. */
  readonly take: ComparedEffectOf
  /** The effect of a step that the model only considers, and that may be beyond its bounds. Nothing counts. */
  readonly preview: ComparedEffectOf
  readonly added: AddedModes
}

interface EffectComparison {
  readonly effect: ComparedEffect
  /** The transitions that the variant's tables take, and the spec's. */
  readonly own: readonly Transition[]
  readonly usual: readonly Transition[]
  readonly lifeSteps: LifeSteps
  readonly differs: boolean
}

interface Machines {
  readonly release: WatchRelease
  readonly added: AddedModes
  readonly life: VariedLife
  readonly lives: WatchLives
}

/** The machines as functions with a cache, since they have few states. @param coverage counts the transitions of the tables */
export function effectsOf(release: WatchRelease, life: VariedLife, coverage: Coverage): Effects {
  coverage.add(release.usual, release.machine)
  refuseNewTables(release)
  const added = new AddedModes(release, (modes, event) => effectBy(release.machine, modes, event))
  // Created lazily, so that a faulty machine throws during a step, where the checker reports it.
  let lives: WatchLives | undefined
  const known = new Map<string, EffectComparison>()
  const computed = (modes: Modes, event: WatcherEvents): EffectComparison => {
    const key = keyOf(modes, event) + (isUnreadable(event) ? ' unreadable' : '')
    let kept = known.get(key)
    lives ??= new WatchLives(life, release.expected)
    if (kept === undefined) known.set(key, (kept = compute({ release, added, life, lives }, modes, event)))
    return kept
  }
  return {
    added,
    preview: (modes, event) => computed(modes, event).effect,
    take(modes, event) {
      const { effect, own, usual, lifeSteps, differs } = computed(modes, event)
      for (const taken of own) coverage.take(taken)
      if (differs && release.isChanged) coverage.differ([...own, ...usual])
      lifeSteps.count(differs)
      return effect
    },
  }
}

function keyOf({ data, child, persistent, recursive }: Modes, event: WatcherEvents): string {
  const modes = `${data} ${child} ${persistent} ${recursive}`
  if ('at' in event) return `${modes} ${event.type} ${event.at}`
  if (!('node' in event)) return `${modes} ${Object.values(event).join(' ')}`
  const { type, relativeZxid, node } = event
  return `${modes} ${type} ${relativeZxid} ${node?.mzxid} ${node?.pzxid}`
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

function compute(
  { release, added, life, lives }: Machines,
  before: Modes,
  event: WatcherEvents,
): EffectComparison {
  const { machine, usual, isChanged } = release
  const inSpec = added.inSpec(before)
  const expected = usualEffect(usual, inSpec, event)
  const byTables = isChanged ? pureEffectBy(machine, before, event) : expected
  const differences: StepViolation[] = []
  let record!: Effect
  const lifeSteps = life.observe(() => {
    const held = isChanged ? inSpec : before
    record = lives.effect(held, event)
    if (event.type === 'CONNECTION_LOST') differences.push(...checkEnd(lives, held))
  })
  const found = isChanged ? byTables : { ...record, taken: lifeSteps.changed }
  const step = { before, event, found, expected }
  // The tables ignore ACLs, so the same step with READ permission has already shown every difference.
  if (!isChanged || !isUnreadable(event)) differences.push(...watchDifferences(usual, added, step))
  if (isChanged) differences.push(...checkRecord(added, step, record, life.isChanged))
  differences.push(...checkUsedUp(step))
  const usesAdded = [before, found.modes].flatMap(setIn).some((watch) => added.has(...watch))
  let violations: readonly StepViolation[] | undefined
  return {
    effect: {
      modes: found.modes,
      tells: found.tells,
      // The spec also names a rule whose guard fails, and xstate doesn't.
      rules: byTables.rules.length > 0 ? byTables.rules : record.rules,
      differences,
      violations: () => (violations ??= checkEffect(added, release.expected, step)),
    },
    own: byTables.taken,
    usual: expected.taken,
    lifeSteps,
    differs: differences.length > 0 || (usesAdded && !isSameValue(setIn(before), setIn(found.modes))),
  }
}

const usualEffects = new Map<string, TakenEffect>()

/** xstate is slow, so all models share the steps of the spec's tables, with and without READ. */
function usualEffect(usual: AnyStateMachine, modes: Modes, event: WatcherEvents): TakenEffect {
  const key = `${usual.id} ${keyOf(modes, event)}`
  if (!usualEffects.has(key)) usualEffects.set(key, effectBy(usual, modes, event))
  return filterByAcl(usualEffects.get(key)!, event)
}

/** WATCHER-39, WATCHER-67: a client without READ permission gets no notifications. */
const filterByAcl = (effect: TakenEffect, event: WatcherEvents): TakenEffect =>
  isUnreadable(event) ? { ...effect, tells: [] } : effect

/** The effect is cached, so a random one would go unnoticed later. Each transition occurs with one watch or none. */
function pureEffectBy(machine: AnyStateMachine, before: Modes, event: WatcherEvents): TakenEffect {
  const found = effectBy(machine, before, event)
  for (let left = setIn(before).length <= 1 ? 10 : 1; left > 0; left--)
    if (!isSameEffect(found, effectBy(machine, before, event)))
      throw new MachineFailure(`machine ${machine.id}, ${event.type}: ${impure}`)
  return filterByAcl(found, event)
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
