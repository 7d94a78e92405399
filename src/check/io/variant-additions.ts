/** Validates the fields `requests`, `samples`, `transactions` and `unknown` of a variant (a user's change of the spec), for `variant-file.ts`. */
import { isPath } from '../../../spec/tree/paths.js'
import { OpCode } from '../../../spec/vocabulary/index.js'
import { isFields } from '../values/canonical.js'

export type FieldErrorThrower = (field: string, expected: string, found: unknown) => never

type Shape = readonly [expected: string, fits: (value: unknown) => boolean]

const listOf = (fits: Shape[1]) => (value: unknown) => Array.isArray(value) && value.every(fits)
const optional = (fits: Shape[1]) => (value: unknown) => value === undefined || fits(value)
const oneOf =
  (...values: readonly unknown[]) =>
  (value: unknown) =>
    values.includes(value)

const isId = (id: unknown) => isFields(id) && typeof id['scheme'] === 'string' && typeof id['id'] === 'string'
const isEntry = (entry: unknown) => isFields(entry) && Number.isInteger(entry['perms']) && isId(entry['id'])
const isArguments = (args: unknown) => isFields(args) && !('op' in args)

const requestFields: Readonly<Record<string, Shape>> = {
  kind: ["'read' or 'write'", oneOf('read', 'write')],
  samples: [
    "a list of one or more arguments without op, such as [{ path: '/a' }]",
    (list) => Array.isArray(list) && list.length > 0 && list.every(isArguments),
  ],
  watchesLike: ["'exists', 'getData' or 'getChildren'", optional(oneOf('exists', 'getData', 'getChildren'))],
  evaluate: [
    'a function of the tree, the request and a context',
    optional((value) => typeof value === 'function'),
  ],
  transaction: ["'new' or 'existing'", optional(oneOf('new', 'existing'))],
}

const reactionFields: Readonly<Record<string, Shape>> = {
  request: ["'refuse', 'forward' or 'ignore'", optional(oneOf('refuse', 'forward', 'ignore'))],
  forwarded: ["'ignore' or 'refuse'", optional(oneOf('ignore', 'refuse'))],
  transaction: ["'fail' or 'skip'", optional(oneOf('fail', 'skip'))],
}

const sampleFields = (ops: readonly string[]): Readonly<Record<string, Shape>> => ({
  paths: [
    "a list of valid paths, such as ['/a/z']",
    optional(listOf((path) => typeof path === 'string' && isPath(path))),
  ],
  acls: ['a list of ACLs, each a list of { perms, id: { scheme, id } }', optional(listOf(listOf(isEntry)))],
  identities: ['a list of { scheme, id }', optional(listOf(isId))],
  data: ['a list of Uint8Arrays', optional(listOf((data) => data instanceof Uint8Array))],
  requests: [
    'a list of requests, each with a known op',
    optional(listOf((request) => isFields(request) && oneOf(...ops)(request['op']))),
  ],
})

export function checkAdditions(
  {
    requests = {},
    samples = {},
    transactions = {},
    unknown = {},
    machines,
  }: Readonly<Record<string, unknown>>,
  wrong: FieldErrorThrower,
): void {
  if (!isFields(requests)) return wrong('requests', 'an object of new requests by their op', requests)
  for (const [op, request] of Object.entries(requests)) {
    // `reap` and `malformed` have no opcode, but the spec uses them internally.
    if (op in OpCode || op === 'reap' || op === 'malformed')
      wrong('each key of requests', "an op that the spec doesn't have", op)
    const { kind, evaluate, watchesLike, transaction } = checkFields(
      request,
      `requests.${op}`,
      requestFields,
      wrong,
    )
    if (kind === 'write' && watchesLike !== undefined)
      wrong(`requests.${op}.watchesLike`, 'absent for a write', watchesLike)
    if (kind === 'read' && transaction !== undefined)
      wrong(`requests.${op}.transaction`, 'absent for a read', transaction)
    if (evaluate === undefined && !('service' in Object(machines)))
      wrong(
        `requests.${op}.evaluate`,
        'a function, unless a changed machine service serves the request',
        evaluate,
      )
  }
  checkFields(samples, 'samples', sampleFields([...Object.keys(OpCode), ...Object.keys(requests)]), wrong)
  checkFields(unknown, 'unknown', reactionFields, wrong)
  if (!isFields(transactions))
    return wrong('transactions', 'an object of new types by their names', transactions)
  for (const [type, selects] of Object.entries(transactions)) {
    if (type in OpCode) wrong('each key of transactions', "a type that the spec doesn't have", type)
    if (selects !== false && typeof selects !== 'function')
      wrong(`transactions.${type}`, "false, or a function such as ({ op }) => op === 'setData'", selects)
  }
}

function checkFields(
  value: unknown,
  at: string,
  shapes: Readonly<Record<string, Shape>>,
  wrong: FieldErrorThrower,
) {
  const names = Object.keys(shapes).join(', ')
  if (!isFields(value)) return wrong(at, `an object with ${names}`, value)
  for (const name of Object.keys(value))
    if (!Object.hasOwn(shapes, name)) wrong(`each field of ${at}`, `one of ${names}`, name)
  for (const [name, [expected, fits]] of Object.entries(shapes))
    if (!fits(value[name])) wrong(`${at}.${name}`, expected, value[name])
  return value
}
