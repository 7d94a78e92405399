/** First-order formulas as plain data. The prover prints them for a solver, and `evaluate.ts` computes them on finite states. */

export const [Server, Epoch, Zxid] = ['Server', 'Epoch', 'Zxid'] as const
/** Enough servers to end discovery, and enough to commit a write. Usually both are the majorities. */
export const [EpochQuorum, WriteQuorum] = ['EpochQuorum', 'WriteQuorum'] as const
export const sorts = [Server, Epoch, Zxid, EpochQuorum, WriteQuorum] as const
export type Sort = (typeof sorts)[number]

/** A variable, a step's parameter, or the epoch of a zxid. */
export interface Term<Of extends Sort = Sort> {
  readonly sort: Of
  readonly name: string
  readonly epochOf?: Term<'Zxid'>
}
type Terms<Of extends readonly Sort[]> = { readonly [At in keyof Of]: Term<Of[At]> }

export type Formula =
  | { readonly is: 'fact'; readonly relation: string; readonly terms: readonly Term[] }
  | { readonly is: 'same' | 'upTo' | 'member'; readonly terms: readonly [Term, Term] }
  | { readonly is: 'not' | 'and' | 'or'; readonly parts: readonly Formula[] }
  | { readonly is: 'all' | 'some'; readonly sorts: readonly Sort[]; readonly body: Body }
type Body = (...terms: readonly Term[]) => Formula

export const parameter = <Of extends Sort>(name: string, sort: Of): Term<Of> => ({ name, sort })

/** Later zxids are of the same epoch or a later one. */
export const epochOf = (zxid: Term<'Zxid'>): Term<'Epoch'> => ({ name: '', sort: Epoch, epochOf: zxid })

export const same = <Of extends Sort>(a: Term<Of>, b: Term<NoInfer<Of>>): Formula => ({
  is: 'same',
  terms: [a, b],
})
/** Epochs and zxids are totally ordered. */
export const upTo = <Of extends 'Epoch' | 'Zxid'>(a: Term<Of>, b: Term<NoInfer<Of>>): Formula => ({
  is: 'upTo',
  terms: [a, b],
})
export const before: typeof upTo = (a, b) => not(upTo(b, a))
export const member = (server: Term<'Server'>, quorum: Term<'EpochQuorum' | 'WriteQuorum'>): Formula => ({
  is: 'member',
  terms: [server, quorum],
})

export const not = (formula: Formula): Formula => ({ is: 'not', parts: [formula] })
export const and = (...parts: readonly Formula[]): Formula => ({ is: 'and', parts })
export const or = (...parts: readonly Formula[]): Formula => ({ is: 'or', parts })
export const [yes, no] = [and(), or()]
export const implies = (premise: Formula, conclusion: Formula): Formula => or(not(premise), conclusion)
export const iff = (a: Formula, b: Formula): Formula => and(implies(a, b), implies(b, a))

const quantifier =
  (is: 'all' | 'some') =>
  <const Of extends readonly Sort[]>(over: Of, body: (...terms: Terms<Of>) => Formula): Formula => ({
    is,
    sorts: over,
    body: body as unknown as Body,
  })
export const [all, some] = [quantifier('all'), quantifier('some')]

/** A part of the state. At the start it holds of nothing. */
export interface Relation<Of extends readonly Sort[] = readonly Sort[]> {
  (...terms: Terms<Of>): Formula
  readonly id: string
  readonly sorts: Of
  /** A fact in words; `$1` stands for the first argument. */
  readonly says: string
}

export const relation = <const Of extends readonly Sort[]>(
  id: string,
  over: Of,
  says: string,
): Relation<Of> =>
  Object.assign((...terms: Terms<Of>): Formula => ({ is: 'fact', relation: id, terms }), {
    id,
    sorts: over,
    says,
  })

/** A step's effect on a relation: for the given first arguments, and each last one, whether the relation holds afterwards. */
export interface Assignment {
  readonly relation: string
  readonly first: readonly Term[]
  readonly sort: Sort
  readonly holds: (last: Term) => Formula
}

export const assign = <First extends readonly Sort[], Last extends Sort>(
  { id, sorts: over }: Relation<readonly [...First, Last]>,
  first: NoInfer<Terms<First>>,
  holds: (last: Term<Last>) => Formula,
): Assignment => ({ relation: id, first, sort: over.at(-1)!, holds: holds as Assignment['holds'] })

/** Makes one more fact true. */
export function add<Of extends readonly Sort[]>(
  { id, sorts: over }: Relation<Of>,
  ...terms: NoInfer<Terms<Of>>
): Assignment {
  const first = terms.slice(0, -1)
  const holds = (last: Term) =>
    or(same(last, terms.at(-1)!), { is: 'fact', relation: id, terms: [...first, last] })
  return { relation: id, first, sort: over.at(-1)!, holds }
}
