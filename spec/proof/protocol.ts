/** The types of a first-order transition system with its inductive invariant, for `zoospec prove`. Also applies a user's changes to one. */
import type { AnySort, Assignment, Formula, Sort, Term, Update } from './logic.js'
import { checkEffects, checkFormula, type Vocabulary } from './well-formed.js'

/** An axiom, a lemma or a guarantee. */
export interface Statement {
  readonly rule: string
  /** One plain sentence. */
  readonly says: string
  readonly holds: Formula
}

/** A condition of a step. */
export interface Guard {
  readonly says: string
  readonly holds: Formula
  /** The lemma that the step breaks without it. */
  readonly neededBy: string
}

export interface Step<Of extends AnySort = Sort> {
  readonly rule: string
  /** In words, with the names of its parameters. */
  readonly says: string
  /** The rules of the machines that it stands for. */
  readonly abstracts: readonly string[]
  readonly parameters: readonly Term<Of>[]
  readonly guards: ByName<Guard>
  /** All read the state before the step. */
  readonly effects: readonly Assignment[]
  readonly updates?: readonly Update[]
}

type ByName<Value> = Readonly<Record<string, Value>>

export interface Protocol<Of extends AnySort = Sort> {
  readonly relations: readonly {
    readonly id: string
    readonly sorts: readonly Of[]
    readonly says: string
  }[]
  readonly fields?: readonly { readonly id: string; readonly owner: Of; readonly sort: Of }[]
  readonly axioms: ByName<Statement>
  readonly steps: ByName<Step<Of>>
  /** Together they are an inductive invariant. */
  readonly lemmas: ByName<Statement>
  /** They follow from the lemmas. No variant can change them. */
  readonly guarantees: ByName<Statement>
}

/** A new name adds a statement or a guard, a known one replaces it, and null removes it. */
export interface ProtocolChange {
  readonly axioms?: ByName<Statement | null>
  readonly steps?: ByName<{
    readonly guards?: ByName<Guard | null>
    readonly effects?: readonly Assignment[]
  }>
  readonly lemmas?: ByName<Statement | null>
}

/** Throws an Error that names a malformed part of the change (PROOF-60). */
export function changedProtocol(protocol: Protocol, change: ProtocolChange = {}): Protocol {
  const { relations } = protocol
  refuseOthers(change, ['axioms', 'steps', 'lemmas'], 'key')
  if (change.steps !== undefined) refuseOthers(change.steps, Object.keys(protocol.steps), 'step')
  const steps = Object.entries(protocol.steps).map(([name, step]): [string, Step] => {
    const changed = change.steps?.[name]
    if (changed === undefined) return [name, step]
    if (changed === null)
      throw new Error(`proof: the step ${name} can't be removed; change its guards or effects`)
    refuseOthers(changed, ['guards', 'effects'], `key of the step ${name}`)
    const vocabulary = { relations, terms: step.parameters }
    const guards = merged(step.guards, changed.guards, `guard of the step ${name}`, vocabulary)
    const { effects = step.effects } = changed
    checkPart(`effects of the step ${name}`, () => checkEffects(effects, vocabulary))
    return [name, { ...step, guards, effects }]
  })
  return {
    ...protocol,
    axioms: merged(protocol.axioms, change.axioms, 'axiom', { relations, terms: [] }),
    steps: Object.fromEntries(steps),
    lemmas: merged(protocol.lemmas, change.lemmas, 'lemma', { relations, terms: [] }),
  }
}

/** PROOF-68: phrases such as `removes the guard copy.isNew`. */
export function listChanges(from: Protocol, to: Protocol): readonly string[] {
  const compare = (what: string, old: ByName<object>, now: ByName<object>) =>
    Object.keys({ ...old, ...now })
      .filter((name) => old[name] !== now[name])
      .map((name) => `${name in old ? (name in now ? 'replaces' : 'removes') : 'adds'} the ${what}${name}`)
  const effectsOf = ({ effects }: Step) => Object.fromEntries(effects.map((each) => [each.relation, each]))
  return [
    ...compare('axiom ', from.axioms, to.axioms),
    ...Object.entries(from.steps).flatMap(([name, step]) => [
      ...compare(`guard ${name}.`, step.guards, to.steps[name]!.guards),
      ...compare(`effect of ${name} on `, effectsOf(step), effectsOf(to.steps[name]!)),
    ]),
    ...compare('lemma ', from.lemmas, to.lemmas),
  ]
}

function checkPart(part: string, check: () => void): void {
  try {
    check()
  } catch (error) {
    throw new Error(`proof: the ${part}: ${(error as Error).message}`, { cause: error })
  }
}

function merged<Value extends Guard | Statement>(
  known: ByName<Value>,
  change: ByName<Value | null> = {},
  what: string,
  vocabulary: Vocabulary,
): ByName<Value> {
  if (typeof change !== 'object' || change === null)
    throw new Error(`proof: expected an object that names each changed ${what}`)
  const made = { ...known }
  for (const [name, value] of Object.entries(change)) {
    if (value === null) {
      refuseOthers({ [name]: value }, Object.keys(known), what)
      delete made[name]
    } else if (!/^\w+$/.test(name)) {
      throw new Error(
        `proof: the name of the ${what} ${JSON.stringify(name)} may have only letters and digits`,
      )
    } else if (typeof value?.says !== 'string' || typeof value.holds?.is !== 'string') {
      throw new Error(`proof: the ${what} ${name} needs a sentence in says, and a formula in holds`)
    } else {
      checkPart(`formula of ${name} (${what})`, () => checkFormula(value.holds, vocabulary))
      made[name] = value
    }
  }
  return made
}

function refuseOthers(given: unknown, known: readonly string[], what: string): void {
  if (typeof given !== 'object' || given === null) throw new Error(`proof: expected an object with a ${what}`)
  const other = Object.keys(given).find((name) => !known.includes(name))
  if (other !== undefined) throw new Error(`proof: ${other} is no ${what}; there are ${known.join(', ')}`)
}
