/** The options of one conformance run against a server or an ensemble (the "target"). */
import type { Coverage } from '../../../compare/traces/rule-coverage.js'
import type { SuiteCriteria } from '../confirm-failures.js'
import type { Result } from '../result.js'
import type { Case } from '../case.js'
import type { FirstSession } from '../first-session.js'
import type { VariantSpec } from '../oracle/variant-spec.js'
import type { RunningCases } from '../running-cases.js'
import type { StatedSettings } from '../target/configured.js'
import type { Outage } from './supervisor.js'
import type { Release } from '../target/releases.js'
import type { ServerControl, Feature, SpareTarget } from '../target/target.js'
import type { Measurements } from '../target/behaviours.js'

/** How the suite treats the server under test. */
export interface TargetOptions {
  /** The cases to run, if they are known: only the operations that they need are tried before. */
  readonly cases?: readonly Case[]
  /** Features that the target lacks. */
  readonly without?: readonly Feature[]
  /** The Apache release whose behaviour the target follows; detected by default. */
  readonly release?: Release
  /** The target's configuration, where clients can't distinguish it from a mistake. */
  readonly configured?: StatedSettings
  /** Time limit for answers, in milliseconds. */
  readonly replyTimeout?: number
  /** Interrupts the run: the suite cleans up and rejects with `Interrupted`. */
  readonly signal?: AbortSignal
  /** Whether to run cases that may stop the target, spoil its data, or write outside the suite's znode. */
  readonly destructive?: boolean
  /** Counts the spec's transitions and rules. */
  readonly coverage?: Coverage
  /** Stops and starts the servers; without it, cases of crashes and pauses are skipped. */
  readonly control?: ServerControl
  /** @internal A session that is already open, on the first address. */
  readonly firstSession?: FirstSession
  /** @internal Starts a like ensemble that also has an observer. */
  readonly withObserver?: SpareTarget
  /** @internal Called when the target has stopped serving, after the attempt to restart it. */
  readonly onOutage?: (outage: Outage) => void
  /** @internal Collects what the probes measure, on this target and its spares. */
  readonly measured?: Measurements
  /** @internal Notes the cases that are running. */
  readonly running?: RunningCases
  /** @internal Computes the expected answers in place of the spec. */
  readonly variantSpec?: VariantSpec
}

/** The options of a run of the suite. */
export interface SuiteOptions extends TargetOptions {
  /** Number of cases at the same time. Each has up to three connections, and servers allow 60 from one address. */
  readonly atOnce?: number
  /** Called after each case. */
  readonly ended?: (result: Result) => void
  /** @internal How often a hand-written race runs, unless it fails. */
  readonly races?: number
  /** @internal How often all cases run. */
  readonly repeat?: number
  /** @internal Its baseline decides which cases run last, and whether a new failure has to recur. */
  readonly criteria?: SuiteCriteria
  /** @internal Whether to measure the limits of frames and connections, even if no case needs them. */
  readonly measuresLimits?: boolean
}

export const defaultAtOnce = 12

/** The features that can't be tried or tested without a write outside the suite's znode. */
export const outsideFeatures: readonly Feature[] = ['reconfig', 'quotas']

/** A server that the suite has launched has no data of anybody else. */
export const allowsHarm = ({ destructive, control }: TargetOptions): boolean =>
  destructive ?? control?.renew !== undefined
