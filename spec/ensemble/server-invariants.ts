/**
 * Lifts invariants over `Server` to models whose process state (`Local`) wraps one in a field `server`, by projecting to that
 * field. `composed-invariants.ts` and `answers/answers-network.ts` reuse the ensemble's invariants this way.
 */
import type { Invariant } from '../notation/invariant.js'
import type { Each, Known, Pair } from './ensemble-invariants.js'
import type { Server } from './ensemble-server.js'

interface ServerInvariants {
  readonly each: readonly Invariant<[Each]>[]
  readonly pair: readonly Invariant<[Pair]>[]
  readonly known: readonly Invariant<[Known]>[]
}

/** `each` has the invariants of one server, `pair` of two servers, and `known` of one server and the global history. */
export function ofTheirServers<Local extends { readonly server: Server }>({
  each,
  pair,
  known,
}: ServerInvariants) {
  return {
    each: lift(each, (of: Each<Local>) => ({ ...of, local: of.local.server })),
    pair: lift(pair, (of: Pair<Local>) => ({ ...of, first: of.first.server, second: of.second.server })),
    known: lift(known, (of: Known<Local>) => ({ ...of, local: of.local.server })),
  }
}

function lift<Part, Whole>(
  invariants: readonly Invariant<[Part]>[],
  project: (whole: Whole) => Part,
): readonly Invariant<[Whole]>[] {
  return invariants.map(({ rule, name, broken }) => ({
    rule,
    name,
    broken: (whole) => broken(project(whole)),
  }))
}
