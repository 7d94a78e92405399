/** Loads a variant (a user's change of the spec) from its file, and validates its fields, rule ids and changed machines. */
import { readFileSync } from 'node:fs'
import { StateMachine, type AnyStateMachine } from 'xstate'
import { changedProtocol } from '../../../spec/proof/protocol.js'
import { zab } from '../../../spec/proof/zab-lemmas.js'
import { type Change, type Variant, VariantError } from '../../../spec/variants/variant.js'
import { modelsWithInvariants } from '../../../spec/variants/own-invariants.js'
import { isFields } from '../values/canonical.js'
import { rules } from '../../base/io/read-rules.js'
import { decodeText } from '../../base/text/decode-text.js'
import { formatErrorPlace } from '../model/error-place.js'
import { didYouMean, InputError, rejectMisspelt } from '../model/input-error.js'
import { checkAdditions, type FieldErrorThrower } from './variant-additions.js'
import { importFile } from './source-file.js'
import { refusalOf } from '../variants/refused-changes.js'
import { specMachines } from '../variants/spec-machines.js'

/** Throws an {@link InputError} for an invalid file. */
export async function loadVariant(
  path: string,
  machines: readonly AnyStateMachine[] = specMachines,
  { recordsBlocks = false } = {},
): Promise<Variant> {
  const exported = await importFile(path, 'variant', { recordsBlocks })
  if (!Object.hasOwn(exported, 'variant')) {
    const names = Object.keys(exported)
    throw new InputError(
      `${path}: expected export const variant = defineVariant({ … })` +
        (names.length === 0 ? '' : `; found exports ${names.join(', ')}`),
    )
  }
  const variant = readVariant(exported['variant'], path)
  for (const [id, change] of Object.entries(variant.machines)) tryChange(id, change, machines, path)
  if (variant.from !== undefined)
    for (const [id, change] of Object.entries(readVariant(variant.from, `${path}: from`).machines))
      tryChange(id, change, machines, `${path}: from`)
  try {
    changedProtocol(zab, variant.proof)
  } catch (error) {
    throw new InputError(`${path}: ${(error as Error).message}`, { cause: error })
  }
  checkRules('forbidden', variant.forbidden, path)
  checkRules(
    'replaces',
    variant.replaces?.filter((rule) => !rules().has(rule) && !isOwnRule(rule, path)) ?? [],
    path,
  )
  return variant
}

/** A variant's own rule has a prefix of its own, or its file uses it outside `replaces` too. Any other unknown id is a typo. */
function isOwnRule(rule: string, path: string): boolean {
  const prefix = rule.replace(/\d+[a-z]?$/, '').toUpperCase()
  const hasOwnPrefix = ![...rules().keys()].some((id) => id.startsWith(prefix))
  return hasOwnPrefix || decodeText(readFileSync(path)).split(rule).length > 2
}

function checkRules(field: string, named: readonly string[], path: string): void {
  const known = [...rules().keys()]
  const wrong = named.find((rule) => !known.includes(rule))
  if (wrong !== undefined)
    throw new InputError(
      `${path}: ${field} names ${wrong}, but the spec has no such rule${didYouMean(wrong, known)}`,
    )
}

/** Checks a value's shape, field by field. */
function readVariant(value: unknown, path: string): Variant {
  const wrong = (field: string, expected: string, found: unknown): never => {
    throw new InputError(`${path}: ${field} must be ${expected}, found ${describe(found)}`)
  }
  if (!isFields(value)) return wrong('variant', 'an object made by defineVariant', value)
  const known = [
    'id',
    'title',
    'forbidden',
    'bounds',
    'machines',
    'from',
    'keeps',
    'quorums',
    'invariants',
    'stepInvariants',
    'requests',
    'samples',
    'goals',
    'proof',
    'replaces',
    'transactions',
    'unknown',
  ]
  for (const key of Object.keys(value))
    if (!known.includes(key))
      throw new InputError(
        `${path}: a variant has no field ${key}; its fields are ${known.join(', ')}${didYouMean(key, known)}`,
      )
  const {
    id,
    title,
    forbidden,
    bounds,
    machines,
    quorums = {},
    invariants = [],
    stepInvariants = [],
    goals = [],
    replaces = [],
    keeps = [],
  } = value
  if (typeof id !== 'string' || !/^[a-z0-9]+(-[a-z0-9]+)*$/.test(id))
    return wrong('id', 'lower-case words joined by dashes, such as fewer-acks', id)
  if (typeof title !== 'string' || title === '') return wrong('title', 'a line of text', title)
  if (!Array.isArray(forbidden) || !forbidden.every((rule) => typeof rule === 'string'))
    return wrong('forbidden', 'a list of rule ids', forbidden)
  if (!Array.isArray(replaces) || !replaces.every((rule) => typeof rule === 'string'))
    return wrong('replaces', 'a list of rule ids', replaces)
  if (!Array.isArray(keeps) || !keeps.every((name) => typeof name === 'string'))
    return wrong('keeps', 'a list of field names', keeps)
  if (!Array.isArray(invariants)) return wrong('invariants', 'a list of invariants', invariants)
  invariants.forEach((invariant: unknown, at) => checkInvariant(invariant, `invariants[${at}]`, wrong))
  if (!Array.isArray(stepInvariants)) return wrong('stepInvariants', 'a list of invariants', stepInvariants)
  stepInvariants.forEach((invariant: unknown, at) =>
    checkInvariant(invariant, `stepInvariants[${at}]`, wrong, ['tree', 'service']),
  )
  checkAdditions(value, wrong)
  if (!Array.isArray(goals)) return wrong('goals', 'a list of goals', goals)
  for (const [at, goal] of goals.entries()) {
    checkGoal(goal, `goals[${at}]`, wrong)
    rejectMisspelt(goal as object, ['from', 'repairs'], `${path}: goals[${at}]`)
  }
  if (!isFields(bounds)) return wrong('bounds', 'an object, such as { servers: 3 }', bounds)
  for (const [name, bound] of Object.entries(bounds))
    if (!['number', 'boolean', 'string'].includes(typeof bound))
      return wrong(`bounds.${name}`, 'a number, a boolean or a string', bound)
  if (!isFields(machines)) return wrong('machines', 'an object of changes by machine id', machines)
  for (const [name, change] of Object.entries(machines))
    if (typeof change !== 'function')
      return wrong(`machines.${name}`, 'a function from machine to machine, such as patch({ … })', change)
  if (!isFields(quorums)) return wrong('quorums', 'an object with epoch, write or mayLead', quorums)
  for (const [name, rule] of Object.entries(quorums)) {
    if (!quorumRules.includes(name))
      throw new InputError(
        `${path}: quorums has no field ${name}; its fields are ${quorumRules.join(', ')}${didYouMean(name, quorumRules)}`,
      )
    if (typeof rule !== 'function')
      return wrong(`quorums.${name}`, 'a function that returns true or false', rule)
  }
  return value as unknown as Variant
}

const quorumRules = ['epoch', 'write', 'mayLead']

function checkInvariant(
  invariant: unknown,
  at: string,
  wrong: FieldErrorThrower,
  models?: readonly string[],
): void {
  if (!isFields(invariant)) return wrong(at, 'an object with model, rule, name and broken', invariant)
  checkName(invariant, at, wrong, models)
  if (typeof invariant['broken'] !== 'function')
    wrong(
      `${at}.broken`,
      'a function that returns a description of the violation, or null',
      invariant['broken'],
    )
}

function checkGoal(goal: unknown, at: string, wrong: FieldErrorThrower): void {
  if (!isFields(goal)) return wrong(at, 'an object with model, rule, name and holds', goal)
  checkName(goal, at, wrong)
  const { holds, from, repairs } = goal
  if (typeof holds !== 'function') wrong(`${at}.holds`, 'a function that returns true for goal states', holds)
  if (from !== undefined && typeof from !== 'function')
    wrong(`${at}.from`, 'a function that returns true for states that need a path to the goal', from)
  if (repairs !== undefined && typeof repairs !== 'boolean') wrong(`${at}.repairs`, 'true or false', repairs)
}

function checkName(
  { model, rule, name }: Record<string, unknown>,
  at: string,
  wrong: FieldErrorThrower,
  models: readonly string[] = modelsWithInvariants,
): void {
  if (!models.some((each) => each === model)) wrong(`${at}.model`, `one of ${models.join(', ')}`, model)
  if (typeof rule !== 'string' || rule === '')
    wrong(`${at}.rule`, 'an id, of a rule of the spec or of your own', rule)
  if (typeof name !== 'string' || name === '')
    wrong(`${at}.name`, 'a short description of what must hold', name)
}

/** Applies a change once, to report wrong names before the check starts. */
function tryChange(id: string, change: Change, machines: readonly AnyStateMachine[], path: string): void {
  const machine = machines.find((each) => each.id === id)
  if (machine === undefined) {
    const ids = machines.map((each) => each.id)
    throw new InputError(
      `${path}: the spec has no machine ${id}; there are ${ids.join(', ')}${didYouMean(id, ids)}`,
    )
  }
  let made: unknown
  try {
    made = change(machine)
  } catch (error) {
    const hint =
      error instanceof VariantError ? didYouMean(error.wrong, error.known) : formatErrorPlace(error)
    throw new InputError(`${path}: ${error instanceof Error ? error.message : String(error)}${hint}`, {
      cause: error,
    })
  }
  if (!isMachine(made))
    throw new InputError(`${path}: machines.${id} must return a machine, found ${describe(made)}`)
  if (made.id !== id)
    throw new InputError(`${path}: machines.${id} must keep the machine's id ${id}, found ${made.id}`)
  const fixed = refusalOf(made, machine)
  if (fixed !== null) throw new InputError(`${path}: ${fixed}`)
}

// A file may import another copy of xstate, whose machines have another class.
function isMachine(value: unknown): value is AnyStateMachine {
  return value instanceof StateMachine || (isFields(value) && 'root' in value && 'implementations' in value)
}

function describe(value: unknown): string {
  if (value === undefined) return 'nothing'
  if (typeof value === 'function') return 'a function'
  return (
    JSON.stringify(value, (_, each: unknown) => (typeof each === 'bigint' ? `${each}n` : each)) ??
    String(value)
  )
}
