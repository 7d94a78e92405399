/** The effects of the watcher's machine, the spec's or a variant's. Each is computed once, and compared with the spec's. */
import { isSameValue } from '../../../core/machine/same-value.js'
import { type AnyStateMachine, initialTransition } from 'xstate'
import { type Effect, notifications, type WatcherEvents } from '../../../../spec/watcher/watch-events.js'
import { type Modes, noModes, setIn, type TableName } from '../../../../spec/watcher/watch-tables.js'
import { stepByXstate } from '../../../core/machine/by-xstate.js'
import { refuseLostVariables } from '../../coverage/kept-variables.js'
import type { Transition } from '../../../core/machine/structure.js'
import { impure, MachineFailure } from '../../coverage/pure-steps.js'
import type { Coverage } from '../../coverage/coverage.js'
import type { WatchRelease } from './watch-release.js'

/** An effect, with the spec's if that is another. */
interface ComparedEffect extends Effect {
  readonly expected?: Effect
}

type ComparedEffectOf = (modes: Modes, event: WatcherEvents) => ComparedEffect

interface Effects {
  /** The effect of a step of the model. It counts as taken, and as a difference if the spec's effect is another. */
  readonly take: ComparedEffectOf
  /** The effect of a step that the model only considers, and that may be beyond its bounds. Nothing counts. */
  readonly preview: ComparedEffectOf
}

interface Computed {
  readonly effect: ComparedEffect
  /** The transitions that the machine takes. */
  readonly own: readonly Transition[]
  /** For a variant's machine, the transitions that the spec's takes. */
  readonly usual: readonly Transition[]
}

/** The machine as functions with a cache: it has few states, and its context never changes. */
export function effectsOf(release: WatchRelease, coverage: Coverage): Effects {
  coverage.add(release.usual, release.machine)
  const known = new Map<string, Computed>()
  const computed = (modes: Modes, event: WatcherEvents): Computed => {
    const key = `${modes.data} ${modes.child} ${modes.persistent} ${modes.recursive} ${keyOf(event)}`
    let kept = known.get(key)
    if (kept === undefined) known.set(key, (kept = compute(release, modes, event)))
    return kept
  }
  return {
    preview: (modes, event) => computed(modes, event).effect,
    take(modes, event) {
      const { effect, own, usual } = computed(modes, event)
      for (const taken of own) coverage.take(taken)
      if (release.machine !== release.usual && effect.expected !== undefined)
        coverage.differ([...own, ...usual])
      return effect
    },
  }
}

function keyOf(event: WatcherEvents): string {
  if (!('node' in event)) return Object.values(event).join(' ')
  const { type, relativeZxid, node } = event
  return `${type} ${relativeZxid} ${node?.mzxid} ${node?.pzxid}`
}

const tablesIn = (machine: AnyStateMachine) => machine.root.states['watching']!.states

function compute(release: WatchRelease, modes: Modes, event: WatcherEvents): Computed {
  const { machine } = release
  const own: Transition[] = []
  const usual: Transition[] = []
  const effect = effectBy(machine, modes, event, (taken) => void own.push(taken))
  // In a mode that a variant adds, nothing happens by the spec.
  const isOfSpec = setIn(modes).every(([table, mode]) => mode in tablesIn(release.usual)[table]!.states)
  const expected = isOfSpec ? release.expected(modes, event) : { modes, tells: [], rules: [] }
  if (machine !== release.usual) {
    // The effect is cached, so a random one would go unnoticed later.
    for (let left = 10; left > 0; left--)
      if (!isSameValue(effect, effectBy(machine, modes, event)))
        throw new MachineFailure(`machine ${machine.id}, ${event.type}: ${impure}`)
    if (isOfSpec) effectBy(release.usual, modes, event, (taken) => void usual.push(taken))
  }
  const found = effect.rules.length > 0 ? effect : { ...effect, rules: expected.rules }
  return { effect: behavesAlike(found, expected) ? found : { ...found, expected }, own, usual }
}

/** Rules only explain an effect: the spec also names a rule whose guard fails, and xstate doesn't. */
const behavesAlike = (one: Effect, other: Effect): boolean =>
  isSameValue(setIn(one.modes), setIn(other.modes)) && isSameValue(new Set(one.tells), new Set(other.tells))

function effectBy(
  machine: AnyStateMachine,
  modes: Modes,
  event: WatcherEvents,
  see: (taken: Transition) => void = () => {},
): Effect {
  const [start] = initialTransition(machine)
  if (start.status === 'error') throw start.error
  const tables = Object.keys(tablesIn(machine)) as TableName[]
  const watching = Object.fromEntries(tables.map((table) => [table, modes[table] ?? 'none']))
  const before = machine.resolveState({ ...start, value: { watching } })
  const taken = machine.getTransitionData(before, event)
  taken.forEach(see)
  const rules = taken.flatMap(
    ({ meta }) => (meta as { rule?: string | readonly string[] } | undefined)?.rule ?? [],
  )
  const { after, called } = stepByXstate(machine, before, event)
  refuseLostVariables(machine.id, before.context, after.context)
  const { value } = after
  return {
    modes: value === 'ended' ? noModes : (value as { watching: Modes }).watching,
    tells: [...new Set(called.flatMap((type) => notifications[type as keyof typeof notifications] ?? []))],
    rules,
  }
}
