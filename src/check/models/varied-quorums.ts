/** Passes a user's custom quorum system to the checker's ensemble models, and rejects it if it makes symmetry reduction unsound. */
import { quorumsBy } from '../../../spec/broadcast/ensemble-quorums.js'
import type { QuorumRules, QuorumSystem } from '../../../spec/quorum/quorum.js'
import type { Variant } from '../../../spec/variants/variant.js'
import type { Coverage } from '../coverage/coverage.js'
import { InputError } from '../model/input-error.js'
import { canonical } from '../values/canonical.js'

interface EnsembleSize {
  /** Participants: sids from 1 on. */
  readonly servers: number
  readonly symmetry?: boolean
}

/** Returns a variant's quorum rules for the model's setup. If they aren't majorities, the variant counts as exercised. */
export function variedQuorums(
  variant: Variant | undefined,
  { servers, symmetry = false }: EnsembleSize,
  coverage: Coverage,
): { readonly quorums?: QuorumRules } {
  if (variant?.quorums === undefined) return {}
  const { id, quorums: rules } = variant
  const voters = Array.from({ length: servers }, (_, at) => at + 1)
  const systems = quorumsBy(rules, voters)
  coverage.expectDifference()
  if (canonical(systems) !== canonical(quorumsBy({}, voters))) coverage.differ([])
  if (symmetry && !Object.values(systems).every(isSymmetric))
    throw new InputError(
      `the quorums of ${id} depend on the names of servers; check it with --no-symmetry, or symmetry: false among its bounds`,
    )
  return { quorums: rules }
}

/** Whether all servers are treated alike: all or none may lead, and the listed quorums are all subsets of one size. */
function isSymmetric(system: QuorumSystem): boolean {
  if (system.kind !== 'listed') return true
  const { voters, quorums, leaders } = system
  const size = quorums[0]?.length ?? 0
  // The binomial coefficient: the number of subsets of `size` voters.
  const ofThisSize = voters.reduce(
    (sets, _, at) => (at < size ? (sets * (voters.length - at)) / (at + 1) : sets),
    1,
  )
  return leaders.length % voters.length === 0 && (quorums.length === 0 || quorums.length === ofThisSize)
}
