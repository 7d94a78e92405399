/** Invariants of all quorum systems, checked over all subsets of small ensembles. */
import type { Invariant } from '../notation/invariant.js'
import type { Sid } from './quorum.js'
import { subsets } from '../notation/subsets.js'

/** A quorum system as its verdict on each set, so that wrong systems can be tested too. */
export type Verifier = (servers: readonly Sid[]) => boolean

/** An invariant of a quorum system over some voters. */
export type QuorumInvariant = Invariant<[verifier: Verifier, voters: readonly Sid[]]>

const named = (servers: readonly Sid[]): string => `{${servers.join(', ')}}`

export const quorumInvariants: readonly QuorumInvariant[] = [
  {
    rule: 'QUORUM-40',
    name: 'any two quorums have a server in common',
    broken(verifier, voters) {
      const quorums = subsets(voters).filter(verifier)
      for (const one of quorums) {
        const apart = quorums.find((other) => !other.some((sid) => one.includes(sid)))
        if (apart !== undefined) return `${named(one)} and ${named(apart)} are quorums`
      }
      return null
    },
  },
  {
    rule: 'QUORUM-41',
    name: 'a set that contains a quorum is one',
    broken(verifier, voters) {
      for (const quorum of subsets(voters).filter(verifier)) {
        const more = voters.map((sid) => [...quorum, sid]).find((set) => !verifier(set))
        if (more !== undefined) return `${named(quorum)} is a quorum, ${named(more)} is not`
      }
      return null
    },
  },
  {
    rule: 'QUORUM-42',
    name: 'all voters together are a quorum, nobody is none',
    broken(verifier, voters) {
      if (!verifier(voters)) return `${named(voters)} is no quorum`
      return verifier([]) ? 'the empty set is a quorum' : null
    },
  },
]
