/** Decides the verdict and the exit code of a check. The verdicts of single models and of the upgrade are only evidence. */
import { exitCodeOf, jointVerdicts, type Verdict } from '../engine/verdict.js'
import type { CheckPlan } from '../plan/check-plan.js'
import { type ApacheResult, type Decision, type Evidence, hasViolation } from './evidence.js'

type Demands = Pick<CheckPlan, 'requests' | 'remaining' | 'changedMachines' | 'variant' | 'proof'>

/** Stages also call it with the evidence so far, to learn whether they are due. */
export function decideVerdict(plan: Demands, evidence: Evidence): Decision {
  const { models, apache, upgrade } = evidence
  const first = { plan, models }
  const alone = weigh([first])
  const { missing, ...joint } = apache ? weigh([first, apache]) : alone
  if (upgrade)
    return {
      verdict: upgrade.verdict,
      exitCode: exitCodeOf([upgrade.verdict]),
      decidedBy: 'upgrade',
      missing,
    }
  if (joint.exitCode === 0 && plan.proof && !staysWithinProof(plan, evidence))
    return { ...joint, exitCode: 3, decidedBy: 'proof', missing }
  return { ...joint, decidedBy: joint.verdict === alone.verdict ? 'models' : 'apache', missing }
}

/** The results of all protocols count together, so a change needs an effect on only one of them. */
function weigh(passes: readonly Pick<ApacheResult, 'plan' | 'models'>[]): Omit<Decision, 'decidedBy'> {
  const missing = passes.flatMap(({ plan: { requests, remaining }, models }) => {
    // The remaining models aren't due after a violation.
    const due = models.some(hasViolation) ? requests : [...requests, ...remaining]
    return due.slice(models.length).map(({ model }) => model)
  })
  const runs = passes.flatMap(({ plan, models }, pass) =>
    models
      .map(({ result }, at) => ({ result, changed: plan.changedMachines[at] ?? [] }))
      // Where unchanged Apache violates a rule, the verdict is only about zoospec's protocol, and says so.
      .filter(({ result }) => pass === 0 || !result.inSpec || result.violations.length > 0),
  )
  const verdicts = [
    ...jointVerdicts(runs.map(({ result }) => result)),
    ...missing.map((): Verdict => 'unfinished'),
  ]
  const exitCode = exitCodeOf(
    verdicts,
    runs.map(({ changed }) => changed),
  )
  const fitting = verdicts.filter((each) => exitCodeOf([each]) === exitCode)
  // A run that has ended early might have exercised the change.
  return { verdict: fitting.includes('unfinished') ? 'unfinished' : fitting[0]!, exitCode, missing }
}

/** Whether nothing objects so far, apart from the demand of `--proof`. */
export const isPass = ({ verdict }: Decision): boolean => exitCodeOf([verdict]) === 0

/** A comparison with the proof says nothing about a variant that never differed from the spec. */
export const isTested = ({ variant }: Demands, { models }: Evidence): boolean =>
  variant === undefined || models.some(({ result }) => result.covered.exercised === true)

function staysWithinProof(plan: Demands, evidence: Evidence): boolean {
  const verdicts = evidence.models.flatMap(({ additions }) => additions.proof?.verdict ?? [])
  return isTested(plan, evidence) && verdicts.length > 0 && verdicts.every((each) => each === 'within')
}
