/** The order of the cases, as plain data. These functions are pure, and `run-suite.ts` runs what they return. */
import { subjectOf } from '../baseline/observe.js'
import { classOfCase } from '../case-class.js'
import { type CaseRarity, isValid, rarityOf } from '../case-rarity.js'
import { type Case, hasFixedCourse, serverActionsOf, waits } from '../case.js'
import { isOfSizes } from '../generated/generated-cases.js'
import { linesFor, setsInterval } from '../target/case-settings.js'
import { featuresOf } from '../target/features-of.js'
import { type Feature, features } from '../target/target.js'
import type { SuiteOptions, TargetOptions } from './options.js'

/** Cases that share connections and probes. */
export interface Phase {
  readonly cases: readonly Case[]
  /** Features that the suite must not try yet, because that is known to stop the server. */
  readonly untried?: readonly Feature[]
  /** Whether the cases run one at a time, so that a crash can be attributed. */
  readonly isOneAtATime?: boolean
  /** Whether a crash is expected. Then all its cases are suspects for one that no single case is blamed for. */
  readonly mayCrash?: boolean
  readonly measuresLimits?: boolean
}

export type QueueEntry =
  | { readonly kind: 'measure limits' }
  | { readonly kind: 'probe'; readonly operations: 'ordinary' | 'all' }
  | {
      readonly kind: 'in turns' | 'together' | 'one by one' | 'combinations'
      readonly cases: readonly Case[]
    }
  | { readonly kind: 'start spares' | 'on any target'; readonly cases: CaseQueue<Case> }

/** Orders the cases so that a crash which the baseline expects can prevent no case that has to pass. */
export function planPhases(
  cases: readonly Case[],
  { criteria, repeat = 1, measuresLimits }: SuiteOptions,
): readonly Phase[] {
  const { baseline, suite = 'server' } = criteria ?? {}
  const isFatal = (kind: 'feature' | 'probe', name: string) =>
    baseline?.expects({ suite, kind, name }) === 'fatal'
  const untried = (Object.keys(features) as Feature[]).filter((name) => isFatal('feature', name))
  const { safe, untested, fatal } = Object.groupBy(cases, (each) => {
    const expected = untried.some((name) => featuresOf(each).has(name))
      ? 'fatal'
      : baseline?.expects(subjectOf(suite, each))
    return expected === 'fatal' || expected === 'untested' ? expected : 'safe'
  })
  // The probes run even without a case.
  const [first = { cases, untried }, ...later] = [
    { cases: safe ?? [], untried },
    { cases: untested ?? [], untried, mayCrash: true },
    { cases: fatal ?? [], mayCrash: true, isOneAtATime: true },
  ]
    .flatMap((phase) => (repeat === 1 ? [phase] : splitOffUnusual(phase)))
    .filter((phase) => phase.cases.length > 0)
  if (measuresLimits !== true) return [first, ...later]
  // A crash that no case was blamed for may be that of a long frame, or of many connections.
  return isFatal('probe', 'the server keeps serving')
    ? [first, ...later, { cases: [], untried, measuresLimits }]
    : [{ ...first, measuresLimits }, ...later]
}

/** Unusual requests are the most likely to stop a server, so they wait until all repeats of the other cases have ended. */
const splitOffUnusual = (phase: Phase): readonly Phase[] => [
  { ...phase, cases: phase.cases.filter(isValid) },
  { ...phase, cases: phase.cases.filter((each) => !isValid(each)) },
]

/** A case that is listed twice runs again only if it was skipped before all operations were probed. */
export function planQueue({ cases, measuresLimits }: Phase, options: TargetOptions): readonly QueueEntry[] {
  const groups = Object.groupBy(cases, (each) => groupOf(each, options))
  const { combinations = [], exclusive = [], sizes = [], shared = [] } = groups
  const isEssential = (each: Case) => Number(classOfCase(each) === 'Essential')
  const sharedOf = (...rarities: CaseRarity[]) =>
    rarities.flatMap((rarity) => withRarity(shared, rarity).sort((a, b) => isEssential(b) - isEssential(a)))
  const limits: QueueEntry[] = measuresLimits === true ? [{ kind: 'measure limits' }] : []
  const withRestarts = (): QueueEntry[] => {
    // The first stays on the main target, so that its restart has to recover the writes of all concurrent cases.
    const queue = new CaseQueue(exclusive.slice(1), (each) => linesFor(each, options))
    return [
      { kind: 'probe', operations: 'all' },
      { kind: 'start spares', cases: queue },
      ...share(sharedOf('ordinary', 'rarer', 'unusual', 'malformed')),
      { kind: 'one by one', cases: exclusive.slice(0, 1) },
      { kind: 'on any target', cases: queue },
      { kind: 'combinations', cases: combinations },
      { kind: 'one by one', cases: sizes },
      ...limits,
    ]
  }
  // A server that can't be restarted gets the riskiest requests last.
  const cautiously = (ordinary = sharedOf('ordinary')): QueueEntry[] => [
    ...(ordinary.length === 0
      ? []
      : [{ kind: 'probe', operations: 'ordinary' } as const, ...share(ordinary)]),
    { kind: 'probe', operations: 'all' },
    ...share([...ordinary, ...sharedOf('rarer')]),
    { kind: 'one by one', cases: exclusive.filter(isValid) },
    { kind: 'combinations', cases: combinations.filter(isValid) },
    { kind: 'one by one', cases: sizes },
    ...limits,
    ...(['unusual', 'malformed'] as const).flatMap((rarity): QueueEntry[] => [
      { kind: 'combinations', cases: withRarity(combinations, rarity) },
      ...share(sharedOf(rarity)),
      { kind: 'one by one', cases: withRarity(exclusive, rarity) },
    ]),
  ]
  return (options.control === undefined ? cautiously() : withRestarts()).filter(
    (entry) => !('cases' in entry) || entry.cases.length > 0,
  )
}

function groupOf(each: Case, options: TargetOptions): 'combinations' | 'exclusive' | 'sizes' | 'shared' {
  if (each.combination !== undefined) return 'combinations'
  if (needsTargetAlone(each, options)) return 'exclusive'
  // On a slow server the cases of sizes would delay the replies to any other case.
  return isOfSizes(each) ? 'sizes' : 'shared'
}

const withRarity = (cases: readonly Case[], rarity: CaseRarity): Case[] =>
  cases.filter((each) => rarityOf(each) === rarity)

/** Another case's write can make a reused zxid look new. So a case has the server to itself, except while it waits. */
function share(cases: readonly Case[]): readonly QueueEntry[] {
  const isExact = (each: Case) => hasFixedCourse(each) && !waits(each)
  return [
    { kind: 'in turns', cases: cases.filter(isExact) },
    { kind: 'together', cases: cases.filter((each) => !isExact(each)) },
  ]
}

/** Whether a case must run alone, even while it waits. */
export function needsTargetAlone(each: Case, options: TargetOptions): boolean {
  const exchange = each.kind === 'bytes' ? each.exchange('') : undefined
  if (exchange?.zxids !== undefined || exchange?.needsIdleServer === true || setsInterval(each, options))
    return true
  return (
    serverActionsOf(each).length > 0 ||
    (each.destructive !== undefined && options.control?.renew !== undefined)
  )
}

/** The cases that need a target alone, grouped by zoo.cfg, since each change costs a restart. */
export class CaseQueue<T> {
  /** Cases by their lines of zoo.cfg. A group moves to the end when a server switches to it, so the next server picks another. */
  private readonly groups: Map<string, T[]>

  constructor(cases: readonly T[], linesOf: (each: T) => readonly string[]) {
    this.groups = Map.groupBy(cases, (each) => linesOf(each).join())
  }

  /** The number of cases that no target has taken yet. */
  get length(): number {
    return [...this.groups.values()].flat().length
  }

  /**
   * Takes a case that needs no restart, or else one of another group. @param lines the server's current extra lines of zoo.cfg
   */
  take(lines: readonly string[] = []): T | undefined {
    const fitting = this.groups.get(lines.join())?.shift()
    if (fitting !== undefined) return fitting
    for (const [key, group] of this.groups) {
      if (group.length === 0) continue
      this.groups.delete(key)
      this.groups.set(key, group)
      return group.shift()
    }
    return undefined
  }
}
