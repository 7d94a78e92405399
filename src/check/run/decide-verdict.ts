/** Decides the verdict and the exit code of a check. The verdicts of single models and of the upgrade are only evidence. */
import { exitCodeOf, jointVerdicts, type Verdict } from '../engine/verdict.js'
import type { CheckPlan } from '../plan/check-plan.js'
import { type Decision, type Evidence, hasViolation } from './evidence.js'

type Demands = Pick<CheckPlan, 'requests' | 'remaining' | 'changedMachines' | 'variant' | 'proof'>

/** Stages also call it with the evidence so far, to learn whether they are due. */
export function decideVerdict(plan: Demands, evidence: Evidence, isInterrupted: boolean): Decision {
  const { models, apache, upgrade } = evidence
  // The remaining models aren't due after a violation.
  const due = models.some(hasViolation) ? plan.requests : [...plan.requests, ...plan.remaining]
  const missing = due.slice(models.length).map(({ model }) => model)
  const decided = (decidedBy: Decision['decidedBy'], verdict: Verdict, exitCode = exitCodeOf([verdict])) => ({
    verdict,
    exitCode,
    decidedBy,
    missing,
  })

  if (upgrade) return decided('upgrade', upgrade.verdict)
  if (apache?.kind === 'needs repairs') return decided('apache', apache.broken.result.verdict)
  const verdicts = [
    ...jointVerdicts(models.map(({ result }) => result)),
    ...missing.map((): Verdict => 'unfinished'),
  ]
  const exitCode = exitCodeOf(verdicts, plan.changedMachines)
  const verdict = verdicts.find((each) => exitCodeOf([each]) === exitCode)!
  if (exitCode !== 0) return decided('models', verdict)
  if (apache && isInterrupted) return decided('apache', 'unfinished')
  return plan.proof && !staysWithinProof(plan, evidence)
    ? decided('proof', verdict, 3)
    : decided('models', verdict)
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
