/** A network's invariants, as invariants of whole states. */
import type { Invariant } from '../model/model.js'
import type { Network, NetworkState } from '../model/network.js'

/** Checks each invariant for every process or pair. The first violation is reported. */
export function allInvariants<Local, Event, Message, World, Note, View>({
  invariants,
  view,
}: Network<Local, Event, Message, World, Note, View>): Invariant<NetworkState<Local, Message, World>>[] {
  type State = NetworkState<Local, Message, World>
  const whole = <Subject>(
    kind: readonly Invariant<Subject>[],
    subjects: (state: State) => Subject[],
  ): Invariant<State>[] =>
    kind.map((invariant) => ({
      rule: invariant.rule,
      name: invariant.name,
      broken: (state) => firstBroken(invariant, subjects(state)),
    }))
  return [
    ...whole(invariants.world, ({ world }) => [world]),
    ...whole(invariants.each, ({ locals }) => locals.map((local, process) => ({ process, local }))),
    ...whole(invariants.pair, ({ locals }) => pairsOf(locals)),
    ...whole(invariants.known, ({ locals, world }) =>
      locals.map((local, process) => ({ process, local, world })),
    ),
    ...whole(invariants.views, ({ locals, world }) => [
      { views: locals.map((local, process) => view(process, local)), world },
    ]),
    ...whole(invariants.all, (state) => [state]),
  ]
}

function firstBroken<Subject>(invariant: Invariant<Subject>, subjects: readonly Subject[]): string | null {
  for (const subject of subjects) {
    const found = invariant.broken(subject)
    if (found !== null) return found
  }
  return null
}

function pairsOf<Local>(locals: readonly Local[]) {
  return locals.flatMap((second, b) => locals.slice(0, b).map((first, a) => ({ a, b, first, second })))
}
