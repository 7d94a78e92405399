/** Samples of the operations that `catalogue.ts` doesn't name: a variant's new requests, and those that have landed in the spec's table. */
import { type NewRequests, sampleRequests } from '../../../../../spec/variants/new-requests.js'
import {
  type MultiOp,
  operationNames,
  operationOf,
  type Request,
} from '../../../../../spec/vocabulary/index.js'
import { sampleRequest } from '../../../../compare/scenario/sample-request.js'
import { type ExtensionSamples, handwrittenOps } from './catalogue.js'

/** Each landed operation gets a znode with descendants, and one without. */
const landed: readonly Request[] = operationNames
  .filter((op) => !handwrittenOps.has(op))
  .flatMap((op) => ['/a', '/a/b/c'].map((path) => sampleRequest(op, path)))

export function findAdded(own: NewRequests = {}): ExtensionSamples {
  const requests = [...sampleRequests(own), ...landed]
  const isPart = ({ op }: Request): boolean =>
    own[op] ? own[op].kind === 'write' && own[op].evaluate !== undefined : operationOf(op)?.partOf === 'multi'
  return { requests, parts: requests.filter(isPart) as MultiOp[] }
}
