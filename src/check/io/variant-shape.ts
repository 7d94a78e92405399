/** Validates the fields of a variant (a user's change of the spec), for `variant-file.ts`. */
import * as v from 'valibot'
import { isPath } from '../../../spec/tree/paths.js'
import { modelsWithInvariants } from '../../../spec/variants/own-invariants.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { OpCode } from '../../../spec/vocabulary/index.js'
import { anyObject, checkShape, exactFields, someFields } from '../../base/text/check-shape.js'
import { InputError, rejectMisspelt } from '../model/input-error.js'

const filled = (expected: string) => v.pipe(v.string(expected), v.nonEmpty(expected))
const listOf = <Item extends v.GenericSchema>(item: Item) => v.optional(v.array(item), [])
const oneOf = (...names: string[]) => v.optional(v.picklist(names))
const absent = (expected: string) => v.optional(v.never(expected))
const recordOf = <Value extends v.GenericSchema>(value: Value, key: v.GenericSchema<string> = v.string()) =>
  v.pipe(anyObject(), v.record(key, value))

const ruleIds = v.array(v.string('a rule id'), 'a list of rule ids')
const predicate = v.optional(v.function('a function that returns true or false'))
const identity = someFields({ scheme: v.string(), id: v.string() })

const propertyFields = (models: readonly string[]) => ({
  model: v.picklist(models),
  rule: filled('an id, of a rule of the spec or of your own'),
  name: filled('a short description of what must hold'),
})

const invariant = (models: readonly string[]) =>
  someFields({
    ...propertyFields(models),
    broken: v.function('a function that returns a description of the violation, or null'),
  })

const goal = someFields({
  ...propertyFields(modelsWithInvariants),
  holds: v.function('a function that returns true for goal states'),
  from: v.optional(v.function('a function that returns true for states that need a path to the goal')),
  repairs: v.optional(v.boolean()),
})

const someArguments = "a list of one or more arguments without op, such as [{ path: '/a' }]"

const newRequest = (hasOwnService: boolean) =>
  v.lazy((request) => {
    const { kind } = Object(request) as { readonly kind?: unknown }
    return exactFields({
      kind: v.picklist(['read', 'write']),
      samples: v.pipe(
        v.array(someFields({ op: absent('absent') }), someArguments),
        v.nonEmpty(someArguments),
      ),
      watchesLike:
        kind === 'write' ? absent('absent for a write') : oneOf('exists', 'getData', 'getChildren'),
      evaluate: hasOwnService
        ? v.optional(v.function())
        : v.function('a function, unless a changed machine service serves the request'),
      transaction: kind === 'read' ? absent('absent for a read') : oneOf('new', 'existing'),
    })
  })

const newName = (taken: readonly string[]) =>
  v.pipe(v.string(), v.notValues(taken, "a name that the spec doesn't have"))
const specOps = Object.keys(OpCode)

const variantShape = (newOps: readonly string[], hasOwnService: boolean) =>
  exactFields({
    id: v.message(
      v.pipe(v.string(), v.regex(/^[a-z0-9]+(-[a-z0-9]+)*$/)),
      'lower-case words joined by dashes, such as fewer-acks',
    ),
    title: filled('a line of text'),
    forbidden: ruleIds,
    bounds: recordOf(v.union([v.number(), v.boolean(), v.string()], 'a number, a boolean or a string')),
    machines: recordOf(v.function('a function from machine to machine, such as patch({ … })')),
    from: v.optional(v.unknown()),
    keeps: listOf(v.string('the name of a field')),
    quorums: v.optional(exactFields({ epoch: predicate, write: predicate, mayLead: predicate })),
    invariants: listOf(invariant(modelsWithInvariants)),
    stepInvariants: listOf(invariant(['tree', 'service'])),
    // `reap` and `malformed` have no opcode, but the spec uses them internally.
    requests: v.optional(recordOf(newRequest(hasOwnService), newName([...specOps, 'reap', 'malformed']))),
    samples: v.optional(
      exactFields({
        paths: listOf(
          v.custom((path) => typeof path === 'string' && isPath(path), "a valid path, such as '/a/z'"),
        ),
        acls: listOf(
          v.array(someFields({ perms: v.pipe(v.number(), v.integer('an integer')), id: identity })),
        ),
        identities: listOf(identity),
        data: listOf(v.instance(Uint8Array, 'a Uint8Array')),
        requests: listOf(someFields({ op: v.picklist([...specOps, ...newOps], 'a known op') })),
      }),
    ),
    goals: listOf(goal),
    proof: v.optional(v.unknown()),
    replaces: v.optional(ruleIds),
    transactions: v.optional(
      recordOf(
        v.union(
          [v.literal(false), v.function()],
          "false, or a function such as ({ op }) => op === 'setData'",
        ),
        newName(specOps),
      ),
    ),
    unknown: v.optional(
      exactFields({
        request: oneOf('refuse', 'forward', 'ignore'),
        forwarded: oneOf('ignore', 'refuse'),
        transaction: oneOf('fail', 'skip'),
      }),
    ),
  })

/** Returns the value itself. Throws an {@link InputError} that names the wrong field. */
export function checkVariant(value: unknown, path: string): Variant {
  const { requests, machines } = Object(value) as Partial<Variant>
  const shape = variantShape(Object.keys(requests ?? {}), machines?.['service'] !== undefined)
  checkShape(shape, value, 'variant', (message) => new InputError(`${path}: ${message}`))
  const variant = value as Variant
  variant.goals?.forEach((each, at) => rejectMisspelt(each, ['from', 'repairs'], `${path}: goals[${at}]`))
  return variant
}
