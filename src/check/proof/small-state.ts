/** Finds and minimizes a counterexample to induction for `prove.ts`: a small state that satisfies all lemmas, and a step that breaks one. */
import {
  after,
  type Arguments,
  factsOf,
  holds,
  type State,
  type Universe,
} from '../../../spec/proof/evaluate.js'
import type { Sort } from '../../../spec/proof/logic.js'
import type { Protocol } from '../../../spec/proof/protocol.js'
import type { Obligation } from './obligations.js'
import { elements, scriptOf, type Sizes, type Solver, tuplesOf } from './smt-lib.js'

interface SmallState {
  readonly universe: Universe
  readonly state: State
  readonly given: Arguments
}

const quorumSorts = ['EpochQuorum', 'WriteQuorum'] as const

/** Servers, epochs, zxids, and quorums of each kind. */
const sizesTried: readonly Sizes[] = (
  [
    [1, 1, 1, 1],
    [1, 2, 2, 1],
    [2, 2, 1, 1],
    [2, 2, 2, 2],
    [2, 3, 2, 2],
    [3, 3, 3, 2],
  ] as const
).map(([Server, Epoch, Zxid, quorums]) => ({
  Server,
  Epoch,
  Zxid,
  EpochQuorum: quorums,
  WriteQuorum: quorums,
}))

/** Tries growing sizes until the solver finds a state. Throws an Error if our own evaluation finds no violation in it. */
export async function smallCounterexample(
  protocol: Protocol,
  obligation: Obligation,
  solver: Solver,
): Promise<SmallState | undefined> {
  for (const sizes of sizesTried) {
    const script = scriptOf(protocol, obligation, sizes)
    if ((await solver.solve(script, 0)).trim() !== 'sat') continue
    const found = await readState(protocol, obligation, sizes, (terms) =>
      solver.solve(`(set-option :produce-models true)\n${script}(get-value (${terms.join(' ')}))\n`, 0),
    )
    if (!refutes(obligation, found))
      throw new Error(
        `${solver.name} and zoospec's evaluation disagree about a state for ${obligation.name}; please report it`,
      )
    return withFewestFacts(obligation, found)
  }
  return undefined
}

async function readState(
  { relations }: Protocol,
  { step }: Obligation,
  sizes: Sizes,
  ask: (terms: readonly string[]) => Promise<string>,
): Promise<SmallState> {
  const termsOf = (name: string, sorts: readonly Sort[]) =>
    tuplesOf(sorts, sizes).map((tuple) => `(${name} ${tuple.join(' ')})`)
  const parameters = (step?.parameters ?? []).map(({ name }) => name)
  const answer = await ask([
    ...relations.flatMap(({ id, sorts }) => termsOf(id, sorts)),
    ...quorumSorts.flatMap((sort) => termsOf(`member${sort}`, ['Server', sort])),
    ...termsOf('epochOf', ['Zxid']),
    ...parameters,
  ])
  // Parses the solver's pairs of term and value: `((acked 1 2) true)` gives `acked 1 2` and `true`.
  const values = new Map(
    [...answer.matchAll(/\(\(?(\w+(?: \d+)*)\)?\s+(true|false|\d+)\)/g)].map(([, term, value]) => [
      term!,
      value!,
    ]),
  )
  const rows = relations.flatMap(({ id, sorts }) =>
    tuplesOf(sorts.slice(0, -1), sizes).map((first) => {
      const key = [id, ...first].join(' ')
      return [
        key,
        elements(sizes[sorts.at(-1)!]).filter((last) => values.get(`${key} ${last}`) === 'true'),
      ] as const
    }),
  )
  return {
    state: Object.fromEntries(rows),
    given: Object.fromEntries(parameters.map((name) => [name, Number(values.get(name))])),
    universe: {
      elements: Object.fromEntries(
        Object.entries(sizes).map(([sort, size]) => [sort, elements(size)]),
      ) as Universe['elements'],
      isMember: (server, sort, quorum) => values.get(`member${sort} ${server} ${quorum}`) === 'true',
      epochOf: (zxid) => Number(values.get(`epochOf ${zxid}`)),
    },
  }
}

const refutes = ({ premises, step, goal }: Obligation, { universe, state, given }: SmallState): boolean =>
  premises.every((premise) => holds(premise, universe, state, given)) &&
  !holds(goal.holds, universe, step === undefined ? state : after(step, universe, state, given), given)

/** Leaves out each fact that the counterexample doesn't need. */
function withFewestFacts(obligation: Obligation, found: SmallState): SmallState {
  for (const [key, facts] of Object.entries(found.state))
    for (const fact of facts) {
      const fewer = { ...found, state: { ...found.state, [key]: facts.filter((other) => other !== fact) } }
      if (refutes(obligation, fewer)) return withFewestFacts(obligation, fewer)
    }
  return found
}

const nouns: Readonly<Record<Sort, string>> = {
  Server: 'server',
  Epoch: 'epoch',
  Zxid: 'write',
  EpochQuorum: 'quorum',
  WriteQuorum: 'quorum',
}

/** Describes the state, the step, and the facts that it adds and removes. `says` is a sentence with `$1`, `$2` for arguments. */
export function formatSmallState(
  { relations }: Protocol,
  { step }: Obligation,
  { universe, state, given }: SmallState,
): string[] {
  const { Server: servers, Zxid: zxids } = universe.elements
  const sizes = Object.fromEntries(
    Object.entries(universe.elements).map(([sort, all]) => [sort, all.length]),
  ) as Sizes
  const quorums = (sort: Sort) =>
    [
      ...new Set(
        universe.elements[sort].map(
          (quorum) => `{${servers.filter((sid) => universe.isMember(sid, sort, quorum)).join(', ')}}`,
        ),
      ),
    ].join(' and ')
  const factsIn = (of: State): string[] =>
    relations.flatMap(({ id, sorts, says }) =>
      tuplesOf(sorts, sizes)
        .filter((tuple) => factsOf(of, id, ...tuple.slice(0, -1)).includes(tuple.at(-1)!))
        .map((tuple) =>
          says.replaceAll(
            /\$(\d)/g,
            (_, at: string) => `${nouns[sorts[Number(at) - 1]!]} ${tuple[Number(at) - 1]}`,
          ),
        ),
    )
  const before = factsIn(state)
  const lines = [
    'in this state',
    `  the quorums for an epoch are ${quorums('EpochQuorum')}, and those for a write ${quorums('WriteQuorum')}`,
    `  ${zxids.map((zxid) => `write ${zxid} has a zxid of epoch ${universe.epochOf(zxid)}`).join(', ')}`,
    ...before.map((fact) => `  ${fact}`),
  ]
  if (step === undefined) return lines
  const next = factsIn(after(step, universe, state, given))
  const says = step.parameters.reduce(
    (text, { name, sort }) =>
      text.replaceAll(new RegExp(`\\b${name}\\b`, 'g'), `${nouns[sort]} ${given[name]}`),
    step.says,
  )
  return [
    ...lines,
    `${says} (${step.rule})`,
    ...next.filter((fact) => !before.includes(fact)).map((fact) => `  + ${fact}`),
    ...before.filter((fact) => !next.includes(fact)).map((fact) => `  - ${fact}`),
  ]
}
