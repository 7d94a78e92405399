/** The form of an abstract protocol with its proof, and of a variant's changes to it. */
import type { Assignment, Formula, Sort, Term } from './logic.js'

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

export interface Step {
  readonly rule: string
  /** In words, with the names of its parameters. */
  readonly says: string
  /** The rules of the machines that it stands for. */
  readonly abstracts: readonly string[]
  readonly parameters: readonly Term[]
  readonly guards: ByName<Guard>
  /** All read the state before the step. */
  readonly effects: readonly Assignment[]
}

type ByName<Value> = Readonly<Record<string, Value>>

export interface Protocol {
  readonly relations: readonly {
    readonly id: string
    readonly sorts: readonly Sort[]
    readonly says: string
  }[]
  readonly axioms: ByName<Statement>
  readonly steps: ByName<Step>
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

/** Throws an Error for a key or a name that the protocol lacks. */
export function changedProtocol(protocol: Protocol, change: ProtocolChange = {}): Protocol {
  refuseOthers(change, ['axioms', 'steps', 'lemmas'], 'key')
  refuseOthers(change.steps ?? {}, Object.keys(protocol.steps), 'step')
  const steps = Object.entries(protocol.steps).map(([name, step]): [string, Step] => {
    const changed = change.steps?.[name] ?? {}
    refuseOthers(changed, ['guards', 'effects'], `key of the step ${name}`)
    const guards = merged(step.guards, changed.guards, `guard of the step ${name}`)
    return [name, { ...step, guards, effects: changed.effects ?? step.effects }]
  })
  return {
    ...protocol,
    axioms: merged(protocol.axioms, change.axioms, 'axiom'),
    steps: Object.fromEntries(steps),
    lemmas: merged(protocol.lemmas, change.lemmas, 'lemma'),
  }
}

function merged<Value extends Guard | Statement>(
  known: ByName<Value>,
  change: ByName<Value | null> = {},
  what: string,
): ByName<Value> {
  const made = { ...known }
  for (const [name, value] of Object.entries(change)) {
    if (value === null) {
      refuseOthers({ [name]: value }, Object.keys(known), what)
      delete made[name]
    } else if (!/^\w+$/.test(name)) {
      throw new Error(
        `proof: the name of the ${what} ${JSON.stringify(name)} may have only letters and digits`,
      )
    } else if (typeof value.says !== 'string' || typeof value.holds?.is !== 'string') {
      throw new Error(`proof: the ${what} ${name} needs a sentence in says, and a formula in holds`)
    } else made[name] = value
  }
  return made
}

function refuseOthers(given: unknown, known: readonly string[], what: string): void {
  if (typeof given !== 'object' || given === null) throw new Error(`proof: expected an object with a ${what}`)
  const other = Object.keys(given).find((name) => !known.includes(name))
  if (other !== undefined) throw new Error(`proof: ${other} is no ${what}; there are ${known.join(', ')}`)
}
