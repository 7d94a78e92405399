/** Loads a variant (a user's change of the spec) from its file, and validates its fields, rule ids and changed machines. */
import { readFileSync } from 'node:fs'
import { StateMachine, type AnyStateMachine } from 'xstate'
import { withAfterEvents } from '../../../spec/notation/after-events.js'
import { changedProtocol } from '../../../spec/proof/protocol.js'
import { zab } from '../../../spec/proof/zab-lemmas.js'
import { type Change, type Variant, VariantError } from '../../../spec/variants/variant.js'
import { isFields } from '../values/canonical.js'
import { rules } from '../../base/io/read-rules.js'
import { describeValue } from '../../base/text/check-shape.js'
import { decodeText } from '../../base/text/decode-text.js'
import { formatErrorPlace } from '../model/error-place.js'
import { didYouMean, InputError } from '../model/input-error.js'
import { checkVariant } from './variant-shape.js'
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
  const variant = checkVariant(exported['variant'], path)
  for (const [id, change] of Object.entries(variant.machines)) tryChange(id, change, machines, path)
  if (variant.from !== undefined)
    for (const [id, change] of Object.entries(checkVariant(variant.from, `${path}: from`).machines))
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
    throw new InputError(`${path}: machines.${id} must return a machine, found ${describeValue(made)}`)
  if (made.id !== id)
    throw new InputError(`${path}: machines.${id} must keep the machine's id ${id}, found ${made.id}`)
  const fixed = refusalOf(withAfterEvents(made), machine)
  if (fixed !== null) throw new InputError(`${path}: ${fixed}`)
}

// A file may import another copy of xstate, whose machines have another class.
function isMachine(value: unknown): value is AnyStateMachine {
  return value instanceof StateMachine || (isFields(value) && 'root' in value && 'implementations' in value)
}
