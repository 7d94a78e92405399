/** First-order formulas as plain data. The prover prints them for a solver, and `evaluate.ts` computes them on finite states. */

export const [Server, Epoch, Zxid] = ['Server', 'Epoch', 'Zxid'] as const
/** Enough servers to end discovery, and enough to commit a write. Usually both are the majorities. */
export const [EpochQuorum, WriteQuorum] = ['EpochQuorum', 'WriteQuorum'] as const
export const sorts = [Server, Epoch, Zxid, EpochQuorum, WriteQuorum] as const
export type Sort = (typeof sorts)[number]

/** Only the proof for changing members has these sorts. Its quorums belong to a configuration, and serve for epochs and writes alike. */
export const [Config, Offer, Quorum] = ['Config', 'Offer', 'Quorum'] as const
export type AnySort = Sort | typeof Config | typeof Offer | typeof Quorum
/** These sorts stand for natural numbers. A configuration is its version. */
export const orderedSorts = [Epoch, Zxid, Config] as const
export type OrderedSort = (typeof orderedSorts)[number]

/** A variable, a step's parameter, the epoch of a zxid, a field's value, or 0. */
export interface Term<Of extends AnySort = Sort> {
  readonly sort: Of
  readonly name: string
  readonly epochOf?: Term<'Zxid'>
  /** The element whose field `name` this term reads. */
  readonly owner?: AnyTerm
  readonly isZero?: true
}
export type AnyTerm = Term<AnySort>
type Terms<Of extends readonly AnySort[]> = { readonly [At in keyof Of]: Term<Of[At]> }

export type Formula =
  | { readonly is: 'fact'; readonly relation: string; readonly terms: readonly AnyTerm[] }
  | { readonly is: 'same' | 'upTo' | 'member'; readonly terms: readonly [AnyTerm, AnyTerm] }
  | { readonly is: 'not' | 'and' | 'or'; readonly parts: readonly Formula[] }
  | {
      readonly is: 'all' | 'some'
      readonly sorts: readonly AnySort[]
      body(this: void, ...terms: readonly AnyTerm[]): Formula
    }
type Body = (...terms: readonly AnyTerm[]) => Formula

export const parameter = <Of extends AnySort>(name: string, sort: Of): Term<Of> => ({ name, sort })

/** Later zxids are of the same epoch or a later one. */
export const epochOf = (zxid: Term<'Zxid'>): Term<'Epoch'> => ({ name: '', sort: Epoch, epochOf: zxid })

export const zero = <Of extends OrderedSort>(sort: Of): Term<Of> => ({
  name: `zero${sort}`,
  sort,
  isZero: true,
})

export const same = <Of extends AnySort>(a: Term<Of>, b: Term<NoInfer<Of>>): Formula => ({
  is: 'same',
  terms: [a, b],
})
/** Epochs, zxids and configurations are totally ordered. */
export const upTo = <Of extends OrderedSort>(a: Term<Of>, b: Term<NoInfer<Of>>): Formula => ({
  is: 'upTo',
  terms: [a, b],
})
export const before: typeof upTo = (a, b) => not(upTo(b, a))
export const member = (
  server: Term<'Server'>,
  quorum: Term<'EpochQuorum' | 'WriteQuorum' | 'Quorum'>,
): Formula => ({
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
  <const Of extends readonly AnySort[]>(over: Of, body: (...terms: Terms<Of>) => Formula): Formula => ({
    is,
    sorts: over,
    body: body as unknown as Body,
  })
export const [all, some] = [quantifier('all'), quantifier('some')]

/** A part of the state. At the start it holds of nothing, unless the protocol's `start` assigns it. */
export interface Relation<Of extends readonly AnySort[] = readonly Sort[]> {
  (...terms: Terms<Of>): Formula
  readonly id: string
  readonly sorts: Of
  /** A fact in words; `$1` stands for the first argument. */
  readonly says: string
}

export const relation = <const Of extends readonly AnySort[]>(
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
  readonly first: readonly AnyTerm[]
  readonly sort: AnySort
  /** The sort of one more argument, before the last. The effect assigns the relation for each of its values. */
  readonly each?: AnySort
  holds(this: void, last: AnyTerm, each?: AnyTerm): Formula
}

export const assign = <First extends readonly AnySort[], Last extends AnySort>(
  { id, sorts: over }: Relation<readonly [...First, Last]>,
  first: NoInfer<Terms<First>>,
  holds: (last: Term<Last>) => Formula,
): Assignment => ({ relation: id, first, sort: over.at(-1)!, holds: holds as Assignment['holds'] })

/** Assigns a relation of two arguments as a whole. */
export const assignAll = <Each extends AnySort, Last extends AnySort>(
  { id, sorts: [each, sort] }: Relation<readonly [Each, Last]>,
  holds: (each: Term<Each>, last: Term<Last>) => Formula,
): Assignment => ({
  relation: id,
  first: [],
  sort,
  each,
  holds: (last, other) => holds(other as Term<Each>, last as Term<Last>),
})

/** Makes one more fact true. */
export function add<Of extends readonly AnySort[]>(
  { id, sorts: over }: Relation<Of>,
  ...terms: NoInfer<Terms<Of>>
): Assignment {
  const first = terms.slice(0, -1)
  const holds = (last: AnyTerm) =>
    or(same(last, terms.at(-1)!), { is: 'fact', relation: id, terms: [...first, last] })
  return { relation: id, first, sort: over.at(-1)!, holds }
}

/** A part of the state with one value for each element of a sort, such as a server's currentEpoch. At the start it is 0. */
export interface Field<Owner extends AnySort, Of extends OrderedSort> {
  (owner: Term<Owner>): Term<Of>
  readonly id: string
  readonly owner: Owner
  readonly sort: Of
}

export const field = <Owner extends AnySort, Of extends OrderedSort>(
  id: string,
  owner: Owner,
  sort: Of,
): Field<Owner, Of> =>
  Object.assign((of: Term<Owner>): Term<Of> => ({ name: id, sort, owner: of }), { id, owner, sort })

/** A step's effect on a field. */
export interface Update {
  readonly field: string
  readonly owner: AnyTerm
  readonly value: AnyTerm
  readonly when: Formula
}

export const set = <Owner extends AnySort, Of extends OrderedSort>(
  { id }: Field<Owner, Of>,
  owner: Term<NoInfer<Owner>>,
  value: Term<NoInfer<Of>>,
  when = yes,
): Update => ({ field: id, owner, value, when })

/** Whether a formula reads a relation or a field. */
export function reads(formula: Formula, id: string): boolean {
  const isIn = (term?: AnyTerm): boolean =>
    term !== undefined && ((term.owner !== undefined && term.name === id) || isIn(term.owner ?? term.epochOf))
  if ('terms' in formula)
    return (formula.is === 'fact' && formula.relation === id) || formula.terms.some(isIn)
  if ('parts' in formula) return formula.parts.some((part) => reads(part, id))
  return reads(formula.body(...formula.sorts.map((sort) => ({ sort, name: '' }))), id)
}
