/** The result of the refinement check: whether the spec's machines take only steps of the proved protocol. `--json` prints these fields. */
import { amount } from '../../base/text/format-numbers.js'
import type { Counterexample, ModelRequest } from '../model/counterexample.js'

export const refinementName = 'refinement'
export const changingRefinementName = 'changing-refinement'
/** The models that are compared with a proof, each with the model that does so. */
export const refinements: ReadonlyMap<string, string> = new Map([
  ['ensemble', refinementName],
  ['reconfiguration', changingRefinementName],
])
export const refinementRule = 'PROOF-55'

/** Whether a check of these models is compared with a proof. After another model, `reconfiguration` gets only a short run. */
export const hasComparedModel = (requests: readonly ModelRequest[]): boolean =>
  requests[0]?.model === 'reconfiguration' || requests.some(({ model }) => model === 'ensemble')

export interface ProofComparison {
  /** `open`: no departure was seen, and too little was explored to say more. */
  readonly verdict: 'within' | 'leaves' | 'open'
  /** What was explored, or where the departure is. */
  readonly says: string
  /** A path to a step that leaves the proof. */
  readonly departure?: Counterexample
  /** What the variant changes in the abstract protocol and its proof (PROOF-68). */
  readonly changes?: readonly string[]
}

/** The rows of the summary. */
export const formatWithinProof = ({ verdict, says, changes = [] }: ProofComparison): string =>
  `${{ within: 'stays within the proof', leaves: 'leaves the proof', open: 'not known' }[verdict]}: ${says}` +
  (changes.length === 0 ? '' : `. The variant ${changes.join(', ')}`)

export const formatStates = (distinct: number, isAll: boolean): string =>
  isAll
    ? `all ${amount(distinct)} states within the bounds`
    : `the first ${amount(distinct)} states within the bounds`
