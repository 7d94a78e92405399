/** Generates random requests of any operation from the kinds of its arguments. */
import * as fc from 'fast-check'
import {
  type ArgumentKind,
  argumentsOf,
  type ArgumentValues,
  fieldOf,
  type OperationName,
  type RequestOf,
} from '../../../../spec/vocabulary/index.js'
import { sampleRequest } from '../../../compare/scenario/sample-request.js'

export type ArgumentArbitraries = { readonly [Kind in ArgumentKind]: fc.Arbitrary<ArgumentValues[Kind]> }

/** Values near the sizes, zxids and names of a small tree. */
const small: Partial<ArgumentArbitraries> = {
  int: fc.constantFrom(-1, 0, 1, 2, 3, 100),
  long: fc.constantFrom(-1n, 0n, 1n, 2n, 30n, 1n << 40n),
  boolean: fc.boolean(),
  watch: fc.boolean(),
  string: fc.constantFrom('', 'a', 'b', 'x'),
  nullableString: fc.constantFrom(null, '', 'a', 'b', 'x'),
}

/**
 * @param values other kinds get small values, or those of `sampleRequest`
 * @param ops operations with the same arguments
 */
export function arbitraryRequest<Op extends OperationName>(
  values: Partial<ArgumentArbitraries>,
  ...ops: readonly [Op, ...Op[]]
): fc.Arbitrary<RequestOf<Op>> {
  const sample = sampleRequest(ops[0], '/a')
  const model: Record<string, fc.Arbitrary<unknown>> = { op: fc.constantFrom(...ops) }
  for (const [name, kind] of argumentsOf(ops[0]))
    model[name] = values[kind] ?? small[kind] ?? fc.constant(fieldOf(sample, name))
  return fc.record(model) as fc.Arbitrary<RequestOf<Op>>
}
