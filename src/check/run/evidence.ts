/** What the stages of a check find, and the report that adds the verdict to it. */
import type { OptionalRepair } from '../../../spec/broadcast/repairs.js'
import type { CoverageSummary } from '../coverage/coverage.js'
import type { Verdict } from '../engine/verdict.js'
import type { ModelRequest } from '../model/counterexample.js'
import type { CheckPlan } from '../plan/check-plan.js'
import type { ModelRun } from '../report/format-brief.js'
import type { ReportedViolation } from '../report/report-page.js'
import type { UpgradeAdvice } from '../upgrade/upgrade-advice.js'

export interface Evidence {
  /** In the order of the plan: its requests, and then the remaining ones. */
  readonly models: readonly ModelResult[]
  readonly replaces?: MissingReplaces | undefined
  readonly apache?: ApacheResult | undefined
  readonly upgrade?: UpgradeResult | undefined
}

export interface Decision {
  readonly verdict: Verdict
  readonly exitCode: number
  /** The evidence that has had the last word. */
  readonly decidedBy: 'models' | 'apache' | 'upgrade' | 'proof'
  /** The models that were due, and have no result. */
  readonly missing: readonly string[]
}

export interface CheckReport extends Evidence, Decision {}

/** A run with all that a printer needs. */
export interface ModelResult extends ModelRun {
  /** The replayed counterexamples: the variant's own, then those that the spec has too, and last a departure from the proof. */
  readonly violations: readonly ReportedViolation[]
  /** Their scenario files. */
  readonly kept: readonly string[]
  /** Why the files could not be written. */
  readonly lost?: string
  /** For a violation on Apache's protocol, the repairs that prevent it. Empty if zoospec's protocol has it too. */
  readonly preventedBy?: readonly OptionalRepair[]
  /** The coverage at larger bounds. */
  readonly searched?: CoverageSummary | undefined
}

/** What a variant's `replaces` should list, if every difference from the spec is meant. */
export interface MissingReplaces {
  readonly rules: readonly string[]
  /** The rules that the variant violates even then. */
  readonly stillViolated: readonly string[]
  /** The models whose search ended at `maxStates`. */
  readonly unfinished: readonly string[]
  readonly maxStates: number
}

/** The second pass of a check, on Apache's protocol. */
export interface ApacheResult {
  readonly plan: Pick<CheckPlan, 'requests' | 'remaining' | 'changedMachines'>
  readonly models: readonly ModelResult[]
  /** For a change that has an effect only on Apache's protocol, the repairs that hide it on zoospec's. */
  readonly hiddenBy?: readonly OptionalRepair[]
}

export interface UpgradeResult {
  readonly verdict: Verdict
  readonly advice: UpgradeAdvice
  /** The runs of every mix, with the decisive one last. Empty if no model can mix the versions. */
  readonly runs: readonly ModelResult[]
}

export const hasViolation = ({ result }: Pick<ModelResult, 'result'>): boolean => result.violations.length > 0

/** The request at whose bounds a model's verdict was reached. They are larger than its own if the search has found a violation. */
export const decisiveRequest = ({ request, additions }: ModelResult): ModelRequest =>
  additions.ahead?.broken?.request ?? request

/** The results without old servers, on all protocols. */
export const onAllProtocols = ({ models, apache }: Evidence): readonly ModelResult[] => [
  ...models,
  ...(apache?.models ?? []),
]

/** Whether some run has taken a step that the proof doesn't allow. */
export const leavesProof = ({ models }: Evidence): boolean =>
  models.some(({ additions }) => additions.proof?.verdict === 'leaves')
