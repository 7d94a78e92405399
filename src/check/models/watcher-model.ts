/**
 * The model of `zoospec check --model watcher`: the watches of several connections on several paths. Each step of the machine
 * `watchLife` is compared with the spec's watch tables, and the invariants of spec/watcher are checked.
 */
import type { Variant } from '../../../spec/variants/variant.js'
import { returnInvariants, watcherInvariants } from '../../../spec/watcher/watcher-invariants.js'
import { modesOf, noModes, setIn, type Modes, type Watches } from '../../../spec/watcher/watch-tables.js'
import type { EffectOf } from '../../../spec/watcher/watch-events.js'
import type { Fired } from '../../../spec/watcher/watcher-model.js'
import {
  type BoundOptions,
  type BoundValues,
  clientSymmetry,
  furtherSamples,
  withDefaults,
} from '../model/model-options.js'
import { canonical, byKey } from '../values/canonical.js'
import { Coverage } from '../coverage/coverage.js'
import type { Model } from '../model/model.js'
import { brokenOf, rulesOf, type StepViolation, type Statement, violationsOf } from './statements.js'
import { awaitedAfter, isAway, missedBy, setAgain } from './watcher/away-client.js'
import { effectStatements } from './watcher/effect-checks.js'
import { variedLife } from './watcher/varied-life.js'
import { changeOracle, tablesOf } from './watcher/validate-change.js'
import type { PlainWatch } from './watcher/plain-watch.js'
import { watchRelease } from './watcher/watch-release.js'
import { sameTold, sameWatches } from './watcher/watch-differences.js'
import { effectsOf } from './watcher/watch-effects.js'
import {
  changes,
  furtherWatchActions,
  happen,
  watchActions,
  watchActionsOf38,
  nameOf,
  paths,
  formatAction,
  tracedEvent,
} from './watcher/watcher-steps.js'
import type { WatcherAction, WatcherStep } from './watcher/watcher-steps.js'

export const watcherBounds = {
  connections: { default: 2, min: 1, about: 'connections' },
  paths: { default: 2, min: 1, max: 4, about: 'paths, each the child of the one before' },
  // In Apache 3.8's machine a persistent one is in two tables, and counts twice.
  watches: { default: 3, about: 'watches set at the same time' },
  'two-tables': {
    default: false,
    about: "Apache 3.8's watches: only a data and a child table (WATCHER-90)",
    demands: true,
    onlyIfGiven: true,
  },
  'further-samples': furtherSamples,
  symmetry: clientSymmetry,
} satisfies BoundOptions

/** Watches by connection, then by path. With symmetry, connections are sorted. */
interface WatcherState {
  readonly watches: readonly (readonly PlainWatch[])[]
  readonly broken: readonly StepViolation[]
}

interface Outcome {
  readonly tables: Watches
  readonly watches: readonly (readonly PlainWatch[])[]
  readonly told: readonly Fired[]
  readonly rules: readonly string[]
  readonly different: readonly StepViolation[]
}

const statements: readonly Statement[] = [sameWatches, sameTold, ...watcherInvariants, ...effectStatements]

/** The model within bounds, with the spec's machine or a variant's. */
export function watcher(
  bounds: Partial<BoundValues<typeof watcherBounds>> = {},
  variant?: Variant,
): Model<WatcherState, WatcherAction> {
  const size = withDefaults(watcherBounds, bounds)
  const places = Array.from({ length: size.paths }, (_, at) => at)
  const coverage = new Coverage()
  const release = watchRelease(variant, size['two-tables'])
  const requests = [
    ...(size['two-tables'] ? watchActionsOf38 : watchActions),
    ...(size['further-samples'] ? furtherWatchActions : []),
  ]
  const effects = effectsOf(release, variedLife(variant, coverage), coverage)
  const validateChange = changeOracle(effects.added, release.expected)
  const fresh = places.map(() => noModes)

  /** The outcome of an action, before connections are sorted. */
  function outcomeOf(state: WatcherState, action: WatcherAction, effectOf = effects.preview): Outcome {
    const rules = new Set<string>()
    const different: StepViolation[] = []
    const effect: EffectOf = (modes, event) => {
      const found = effectOf(modes, event)
      found.rules.forEach((rule) => rules.add(rule))
      different.push(...found.differences)
      // The model has no ACLs, so each step is also compared for a client without READ.
      if (
        effectOf === effects.take &&
        !release.isChanged &&
        ('at' in event || ('node' in event && event.node))
      )
        different.push(...effectOf(modes, { ...event, isReadable: false }).differences)
      return found
    }
    let tables = tablesOf(state.watches)
    const told: Fired[] = []
    for (const step of stepsOf(state, action)) {
      const after = happen(tables, step, effect)
      tables = after.watches
      told.push(...after.notifications)
    }
    const watches = state.watches.map((own, connection) =>
      own.map((before, path): PlainWatch => {
        const modes = modesOf(tables, paths[path]!, connection)
        const held = action.kind === 'lost' ? effects.added.inSpec(before, 'standard') : before
        const awaited = awaitedAfter(action, connection, path, held, modes)
        return awaited === undefined ? modes : { ...modes, awaited }
      }),
    )
    return { tables, watches, told, rules: [...rules], different }
  }

  return {
    name: 'watcher',
    coverage,
    processes: [],
    initial: () => [{ watches: Array.from({ length: size.connections }, () => fresh), broken: [] }],
    actions(state) {
      const { watches, broken } = state
      if (broken.length > 0) return []
      const max = Math.max(size.watches, countOf(watches))
      const isWithin = (action: WatcherAction): boolean => countOf(outcomeOf(state, action).watches) <= max
      const back = watches.flatMap((own, connection) =>
        isAway(own) ? [{ kind: 'back' as const, connection }] : [],
      )
      // Connections are independent, so while one client is away, the others make no requests. A path with a missed change
      // doesn't change again.
      const own = watches.flatMap((_, connection): WatcherAction[] => [
        ...places.flatMap((path) =>
          requests.map((request) => ({ kind: 'deed' as const, connection, path, deed: request })),
        ),
        { kind: 'lost', connection },
      ])
      const changeable = places.filter((path) => !watches.some((each) => each[path]!.awaited?.missed))
      return [
        ...(back.length > 0 ? back : own.filter(isWithin)),
        ...changeable.flatMap((path) => changes.map((type) => ({ kind: 'change' as const, type, path }))),
      ]
    },
    next(state, action) {
      const outcome = outcomeOf(state, action, effects.take)
      return {
        watches: size.symmetry ? sorted(outcome.watches) : outcome.watches,
        broken: [...outcome.different, ...validated(state, action, outcome, validateChange)],
      }
    },
    invariants: statements.map(brokenOf),
    mayEnd: ({ broken }) => broken.length > 0,
    tell(before, action) {
      const { told, rules } = outcomeOf(before, action)
      const isHeard = ({ connection }: Fired) =>
        action.kind === 'back' || !isAway(before.watches[connection]!)
      const texts = told.map((fired) => {
        const { connection, event } = fired
        const way = isHeard(fired) ? 'is told' : 'is gone, and its client is not told'
        return `connection ${connection + 1} ${way} ${nameOf(event.type)} ${event.path}`
      })
      const outputs = told.filter(isHeard).map(({ connection, event }) => {
        return { connection, type: nameOf(event.type), path: event.path }
      })
      const sets = action.kind === 'back' ? { sets: stepsOf(before, action).map(tracedEvent) } : {}
      const event = { ...tracedEvent(action), ...sets }
      const tracedText = [formatAction(action, (_, code) => String(code)), ...texts].join('; ')
      return { text: [formatAction(action), ...texts].join('; '), tracedText, rules, outputs, event }
    },
    ...(size.symmetry
      ? {
          unreduced: () => ({
            bounds: { symmetry: false },
            model: watcher({ ...size, symmetry: false }, variant),
            key: ({ watches, broken }) => canonical([sorted(watches), rulesOf(broken)]),
          }),
        }
      : {}),
    view: ({ watches }) => ({
      watches: watches.map((own) =>
        own.map((modes, path) => ({
          path: paths[path],
          ...Object.fromEntries(Object.entries(modes).filter(([key]) => key !== 'awaited')),
        })),
      ),
      away: watches.map((own) =>
        own.flatMap(({ awaited }, path) =>
          awaited === undefined ? [] : [{ path: paths[path], ...awaited }],
        ),
      ),
    }),
    show: ({ watches }) =>
      Object.fromEntries(
        watches.map((own, connection) => [
          `connection ${connection + 1}`,
          Object.fromEntries(own.map((watch, path) => [paths[path], formatWatch(watch)])),
        ]),
      ),
  }
}

/** The events of an action, one by one. */
const stepsOf = ({ watches }: WatcherState, action: WatcherAction): readonly WatcherStep[] =>
  action.kind === 'back' ? setAgain(watches[action.connection]!, action.connection) : [action]

/** What the spec's invariants see of a state. */
export const watchesSeen = ({ watches }: WatcherState): [Watches] => [tablesOf(watches)]

/** The invariants that a step violates. */
function validated(
  state: WatcherState,
  action: WatcherAction,
  { tables, watches, told }: Outcome,
  validateChange: ReturnType<typeof changeOracle>,
): readonly StepViolation[] {
  const found = () => formatAction(action)
  const alive = new Set(watches.flatMap((own, connection) => (isAway(own) ? [] : [connection])))
  if (action.kind === 'lost') alive.delete(action.connection)
  const violations = violationsOf(watcherInvariants, found, tables, alive)
  if (action.kind === 'change') {
    const change = { type: action.type, path: paths[action.path]! }
    return [...violations, ...validateChange(found, state.watches, change, watches, told)]
  }
  if (action.kind !== 'back') return violations
  const missed = missedBy(state.watches[action.connection]!)
  const untold = missed.map(({ type, path }) => `${path}: ${type}`).join(', ')
  return [
    ...violations,
    ...violationsOf(returnInvariants, () => `${found()}, and is not told of ${untold}`, missed, told),
  ]
}

/** Watches that are set, or will be when their clients are back. */
function countOf(watches: readonly (readonly PlainWatch[])[]): number {
  let count = 0
  for (const own of watches)
    for (const { awaited, ...modes } of own) {
      count += setIn(modes).length
      if (awaited?.isKept !== false) continue
      if (awaited.data) count++
      if (awaited.child) count++
    }
  return count
}

function formatModes({ data, child, ...lasting }: Modes): string {
  const others = setIn({ ...noModes, ...lasting }).map(([, mode]) => mode)
  return [`data ${data}`, `child ${child}`, ...others].join(', ')
}

function formatWatch({ awaited, ...modes }: PlainWatch): string {
  const watched = formatModes(modes)
  if (awaited === undefined) return watched
  const tables = (['data', 'child'] as const).filter((table) => awaited[table]).join(' and ')
  return `${watched}, its client waits for ${tables}${awaited.missed === null ? '' : ` and has missed: ${awaited.missed}`}`
}

/** Symmetry reduction: connections are interchangeable, so they are sorted by their watches. */
function sorted(watches: readonly (readonly PlainWatch[])[]): readonly (readonly PlainWatch[])[] {
  const keyed = watches.map((own) => ({ own, key: canonical(own) }))
  return keyed.sort(byKey).map(({ own }) => own)
}
