/** Seeded changes of the abstract protocol: each drops, weakens, strengthens or moves a guard, an effect or a lemma. */
import {
  all,
  and,
  type Assignment,
  Epoch,
  type Formula,
  implies,
  not,
  or,
  type Term,
  upTo,
  Zxid,
} from '../../../spec/proof/logic.js'
import type { Guard, ProtocolChange, Step } from '../../../spec/proof/protocol.js'
import { records, zab } from '../../../spec/proof/zab-lemmas.js'
import { E } from '../../../spec/proof/zab-steps.js'
import { Random } from '../../../src/base/random/random.js'

export interface GeneratedChange {
  readonly kind: string
  readonly change: ProtocolChange
}

/** The places that a change may touch. */
interface Site {
  readonly random: Random
  readonly name: string
  readonly step: Step
  readonly guardName: string
  readonly guard: Guard
  readonly effect: Assignment
  readonly lemma: string
  /** Another step that has the parameters of this one, if there is any. */
  readonly target: string
}

type Kinds = Readonly<Record<string, (site: Site) => ProtocolChange>>

const ofSteps: Kinds = {
  'drop a guard': (site) => withoutGuard(site, site.step.effects),
  'weaken a guard': (site) => withGuard(site, vary(site.guard.holds, or, site.step.parameters, site.random)),
  'strengthen a guard': (site) =>
    withGuard(site, vary(site.guard.holds, and, site.step.parameters, site.random)),
  'replace a guard by one about all epochs': (site) =>
    withGuard(
      site,
      all([Epoch], (e) => upTo(e, E)),
    ),
  'move a guard to another step': ({ name, target, guardName, guard }) => ({
    steps: { [target]: { guards: { moved: guard } }, [name]: { guards: { [guardName]: null } } },
  }),
  'move a guard into all effects': (site) =>
    withoutGuard(
      site,
      site.step.effects.map((each) => onlyIf(site.guard.holds, each)),
    ),
  'move a guard into one effect': (site) =>
    withoutGuard(site, [...otherEffects(site), onlyIf(site.guard.holds, site.effect)]),
  'drop an effect': (site) => ({ steps: { [site.name]: { effects: otherEffects(site) } } }),
  'weaken an effect': (site) => withVariedEffect(site, or),
  'strengthen an effect': (site) => withVariedEffect(site, and),
  'move an effect to another step': (site) => ({
    steps: {
      [site.target]: { effects: [...zab.steps[site.target]!.effects, site.effect] },
      [site.name]: { effects: otherEffects(site) },
    },
  }),
  // An author whose change is refuted tries to silence the failed obligation.
  'drop a guard, and move its lemma to the axioms': (site) => ({
    ...withoutGuard(site, site.step.effects),
    lemmas: { [site.guard.neededBy]: null },
    axioms: { moved: zab.lemmas[site.guard.neededBy]! },
  }),
  'drop a guard, and erase a record': (site) => {
    const { id, sorts } = site.random.pick(records.filter((each) => each.sorts.at(-1) === Zxid))
    const erased = { relation: id, first: [E], sort: sorts.at(-1)!, holds: () => or() }
    return withoutGuard(site, [
      ...site.step.effects.filter(({ relation }) => relation !== id),
      onlyIf(not(site.guard.holds), erased),
    ])
  },
}

const ofStatements: Kinds = {
  'drop a lemma': ({ lemma }) => ({ lemmas: { [lemma]: null } }),
  'weaken a lemma': (site) => withVariedLemma(site, or),
  'strengthen a lemma': (site) => withVariedLemma(site, and),
  'drop an axiom': ({ random }) => ({ axioms: { [random.pick(Object.keys(zab.axioms))]: null } }),
}

/** A changed statement changes every obligation, which makes it slow to validate, so these kinds are rarer. */
const kinds = [ofSteps, ofStatements, ofSteps, ofSteps].flatMap((each) => Object.entries(each))

/** The kinds take turns. A change depends only on the seed and its number. */
export function generateChange(seed: number, number: number): GeneratedChange {
  const random = new Random(seed, number)
  const steps = Object.entries(zab.steps)
  const [name, step] = random.pick(steps.filter(([, { guards }]) => Object.keys(guards).length > 0))
  const [guardName, guard] = random.pick(Object.entries(step.guards))
  const others = steps.filter(([other]) => other !== name)
  const fitting = others.filter(([, { parameters }]) =>
    step.parameters.every((each) => parameters.includes(each)),
  )
  const [target] = random.pick(fitting.length > 0 ? fitting : others)
  const [effect, lemma] = [random.pick(step.effects), random.pick(Object.keys(zab.lemmas))]
  const [kind, make] = kinds.at((seed + number) % kinds.length)!
  return { kind, change: make({ random, name, step, guardName, guard, effect, lemma, target }) }
}

const otherEffects = ({ step, effect }: Site) => step.effects.filter((each) => each !== effect)

const withGuard = ({ name, guardName, guard }: Site, holds: Formula): ProtocolChange => ({
  steps: { [name]: { guards: { [guardName]: { ...guard, holds } } } },
})

const withoutGuard = ({ name, guardName }: Site, effects: readonly Assignment[]): ProtocolChange => ({
  steps: { [name]: { guards: { [guardName]: null }, effects } },
})

const onlyIf = (condition: Formula, effect: Assignment): Assignment => ({
  ...effect,
  holds: (last) =>
    and(
      implies(condition, effect.holds(last)),
      or(condition, { is: 'fact', relation: effect.relation, terms: [...effect.first, last] }),
    ),
})

function withVariedEffect(site: Site, join: typeof and): ProtocolChange {
  const { name, step, effect, random } = site
  const seed = random.word()
  const holds = (last: Term) => vary(effect.holds(last), join, [...step.parameters, last], new Random(seed))
  return { steps: { [name]: { effects: [...otherEffects(site), { ...effect, holds }] } } }
}

function withVariedLemma({ lemma, random }: Site, join: typeof and): ProtocolChange {
  const statement = zab.lemmas[lemma]!
  return { lemmas: { [lemma]: { ...statement, holds: vary(statement.holds, join, [], random) } } }
}

/** Joins a random fact to a random part. With `or` the whole gets weaker, with `and` stronger. */
function vary(formula: Formula, join: typeof and, terms: readonly Term[], random: Random): Formula {
  if ('body' in formula) {
    // A body is called many times, and must return the same formula each time.
    const seed = random.word()
    return {
      ...formula,
      body: (...bound: readonly Term[]) =>
        vary(formula.body(...bound), join, [...terms, ...bound], new Random(seed)),
    }
  }
  if ('parts' in formula && random.below(4) > 0) {
    const at = random.below(formula.parts.length)
    const inner = formula.is === 'not' ? (join === and ? or : and) : join
    return { ...formula, parts: formula.parts.with(at, vary(formula.parts[at]!, inner, terms, random)) }
  }
  const ofSort = (sort: string) => terms.filter((each) => each.sort === sort)
  const { id, sorts } = random.pick(
    zab.relations.filter((each) => each.sorts.every((sort) => ofSort(sort).length > 0)),
  )
  const fact: Formula = { is: 'fact', relation: id, terms: sorts.map((sort) => random.pick(ofSort(sort))) }
  return join(formula, random.pick([fact, not(fact)]))
}
