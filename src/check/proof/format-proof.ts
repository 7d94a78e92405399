/** Formats the result of `zoospec prove` for the terminal. */
import { changingZab } from '../../../spec/proof/changing-proof.js'
import type { AnySort } from '../../../spec/proof/logic.js'
import { listChanges, type Protocol } from '../../../spec/proof/protocol.js'
import { zab } from '../../../spec/proof/zab-lemmas.js'
import { changingPrefix } from './argued-obligations.js'
import { exampleLength } from './long-runs.js'
import type { Obligation } from './obligations.js'
import type { Proof } from './prove.js'

/** What is wrong, or open, in one line. */
export function headlineOf(proof: Proof): string {
  switch (proof.verdict) {
    case 'proved':
      return proof.hasOwnAxioms
        ? 'the abstract protocol has its guarantees, for any number of epochs and writes, in ensembles that meet its own axioms'
        : 'the abstract protocol has its guarantees, for any number of servers, epochs and writes'
    case 'vacuous':
      return proof.found
    case 'unknown':
      return `the solver reached its limit of work before it showed that ${claimOf(proof.obligation, true)}`
    case 'refuted':
      return claimOf(proof.obligation, false)
  }
}

function claimOf({ kind, step, goal }: Obligation<AnySort>, isTrue: boolean): string {
  const named = `${goal.rule}: ${goal.says}`
  if (kind === 'start') return `the start ${isTrue ? 'has' : 'lacks'} ${named}`
  if (step !== undefined) return `the step ${step.rule} ${isTrue ? 'keeps' : 'breaks'} ${named}`
  return `the lemmas ${isTrue ? '' : "don't "}imply ${named}`
}

/** The lines below the headline. */
export const detailsOf = (proof: Proof, protocol: Protocol): readonly string[] => [
  ...rows('the variant', listChanges(zab, protocol)), // PROOF-68
  ...explain(proof, protocol),
]

const rows = (title: string, lines: readonly string[]) =>
  lines.map((line, at) => `  ${(at === 0 ? title : '').padEnd(12)}${line}`)

const count = (all: object) => Object.keys(all).length

const explainChanging = (
  obligations: number,
  { axioms, steps, lemmas, guarantees } = changingZab,
): readonly string[] => [
  'with changing members, for any number of configurations:',
  ...rows(
    'guarantees',
    Object.values(guarantees).map(({ rule, says }) => `${rule} ${says}`),
  ),
  ...rows('assumed', [
    ...Object.values(axioms).map(({ says }) => says),
    'synced disks keep their data and configurations, and members change only by reconfig',
  ]),
  ...rows('shown', [
    `${obligations} obligations, for ${count(lemmas)} lemmas and ${count(steps)} steps`,
    'no contradiction: an example meets the axioms, takes each step, and commits reconfigs under changing leaders',
  ]),
  ...notProved,
]

const notProved = rows('not proved', [
  'liveness, and that the machines follow this protocol: check --proof explores that within bounds',
])

function explain(proof: Proof, { axioms, steps, lemmas, guarantees }: Protocol): readonly string[] {
  switch (proof.verdict) {
    case 'proved':
      return [
        ...rows(
          'guarantees',
          Object.values(guarantees).map(({ rule, says }) => `${rule} ${says}`),
        ),
        ...rows('assumed', [
          ...Object.values(axioms).map(({ says }) => says),
          'synced disks keep their data, and the members stay the same',
        ]),
        ...rows('shown', [
          `${proof.obligations - (proof.changing ?? 0)} obligations: the start has ${count(lemmas)} lemmas, ${count(steps)} steps keep them, and they imply the guarantees`,
          `no contradiction: examples meet the axioms, take each step, and commit in ${exampleLength} epochs under changing leaders`,
        ]),
        ...notProved,
        ...(proof.changing === undefined ? [] : explainChanging(proof.changing)),
      ]
    case 'vacuous':
      return [
        'Each obligation holds, but of a protocol that does too little (PROOF-64). Look for axioms, guards or effects that stop it.',
      ]
    case 'unknown':
      return [
        'Try another --solver. A formula with "for all … there is" from a sort back to itself may have no answer.',
      ]
    case 'refuted':
      if (proof.obligation.name.startsWith(changingPrefix))
        return [
          `${proof.obligation.name} doesn't follow from the premises that it names (PROOF-120). A guard or a premise is missing; --out writes the obligation.`,
        ]
      return [
        '',
        ...(proof.counterexample.length > 0
          ? proof.counterexample
          : ['Each counterexample has more than 3 servers, epochs or writes, or more than 2 quorums.']),
        '',
        'The state has all lemmas. If the protocol reaches it, a guard is missing; if not, a lemma that excludes it is missing.',
      ]
  }
}
