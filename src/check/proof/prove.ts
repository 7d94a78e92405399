/** The core of `zoospec prove`: checks an inductive invariant with an SMT solver. A proof needs `unsat` for all obligations, and no vacuity. */
import type { Argument } from '../../../spec/proof/argument.js'
import { changingZab } from '../../../spec/proof/changing-proof.js'
import type { AnySort } from '../../../spec/proof/logic.js'
import type { Protocol } from '../../../spec/proof/protocol.js'
import { zab } from '../../../spec/proof/zab-lemmas.js'
import { arguedObligations } from './argued-obligations.js'
import { findFlawInExample } from './changing-example.js'
import { checkCompleteness } from './check-argument.js'
import { contradictionIn } from './example-run.js'
import { type Obligation, obligationsOf } from './obligations.js'
import { formatSmallState, smallCounterexample } from './small-state.js'
import { scriptOf, type Solver } from './smt-lib.js'

export type Proof =
  | {
      readonly verdict: 'proved'
      readonly obligations: number
      readonly hasOwnAxioms?: true
      /** How many of the obligations are about changing members. */
      readonly changing?: number
    }
  /** The lemmas hold only because the axioms contradict each other, or the protocol does too little. */
  | { readonly verdict: 'vacuous'; readonly found: string }
  | { readonly verdict: 'unknown'; readonly obligation: Obligation<AnySort> }
  /** The counterexample is empty if all are too large to print, and in the proof for changing members. */
  | {
      readonly verdict: 'refuted'
      readonly obligation: Obligation<AnySort>
      readonly counterexample: readonly string[]
    }

const attempts = 4

/**
 * Solves the obligations in parallel. Reports the failure with the lowest index, so timing doesn't affect the result.
 * @param changing the proof for changing members, if the verdict is to cover it too
 */
export async function prove(
  protocol: Protocol,
  solver: Solver,
  onProgress: (done: number, all: number) => void = () => {},
  changing?: Argument,
): Promise<Proof> {
  if (changing) checkCompleteness(changing)
  const argued = changing
    ? arguedObligations(changing).map((each) => () => decide(changing, each, solver))
    : []
  const obligations = [
    ...obligationsOf(protocol).map((each) => () => discharge(protocol, each, solver)),
    ...argued,
  ]
  const failuresByIndex: Proof[] = []
  let [begun, done] = [0, 0]
  const work = async (): Promise<void> => {
    while (begun < obligations.length && failuresByIndex.length === 0) {
      const at = begun++
      const failure = await obligations[at]!()
      if (failure !== undefined) failuresByIndex[at] = failure
      onProgress(++done, obligations.length)
    }
  }
  await Promise.all(Array.from({ length: solver.width }, work))
  const [first] = Object.values(failuresByIndex)
  if (first !== undefined) return first
  const found = contradictionIn(protocol) ?? (changing && findFlawInExample(changing))
  const hasOwnAxioms = addsAxioms(protocol, zab) || addsAxioms(changing ?? changingZab, changingZab)
  return found === undefined
    ? {
        verdict: 'proved',
        obligations: obligations.length,
        ...(hasOwnAxioms && { hasOwnAxioms }),
        ...(changing && { changing: argued.length }),
      }
    : { verdict: 'vacuous', found }
}

const addsAxioms = ({ axioms }: Protocol<AnySort>, spec: Protocol<AnySort>): boolean =>
  Object.entries(axioms).some(([name, axiom]) => axiom !== spec.axioms[name])

/** Undefined if the obligation holds. */
export const discharge = (
  protocol: Protocol,
  obligation: Obligation,
  solver: Solver,
): Promise<Proof | undefined> =>
  decide(protocol, obligation, solver, async () => {
    const small = await smallCounterexample(protocol, obligation, solver)
    return small && formatSmallState(protocol, obligation, small)
  })

/** Like `discharge`, for any sorts. It shows a counterexample only if `findSmall` returns one. */
async function decide(
  protocol: Protocol<AnySort>,
  obligation: Obligation<AnySort>,
  solver: Solver,
  findSmall?: () => Promise<readonly string[] | undefined>,
): Promise<Proof | undefined> {
  for (let attempt = 0; attempt < attempts; attempt++) {
    const answer = answerIn(await solver.solve(scriptOf(protocol, obligation), attempt), obligation, solver)
    if (answer === 'unsat') return undefined
    // A counterexample of bounded size is much faster to find, so look for one before retrying with a higher limit.
    const small = attempt === 0 ? await findSmall?.() : undefined
    if (small !== undefined || answer === 'sat')
      return { verdict: 'refuted', obligation, counterexample: small ?? [] }
  }
  return { verdict: 'unknown', obligation }
}

/** A solver continues after an error in a script, and may answer `unsat` for the rest. So anything but one word is refused. */
function answerIn(output: string, { name }: Obligation<AnySort>, solver: Solver): string {
  const answer = output.trim()
  if (['sat', 'unsat', 'unknown'].includes(answer)) return answer
  throw new Error(
    `${solver.name} can't solve the obligation ${name}: ${answer.split('\n')[0] || 'it printed nothing'}`,
  )
}
