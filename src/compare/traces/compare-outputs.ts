/** Deep equality of a server's output and the spec's, for trace validation and conformance tests. Unordered lists are sorted first. */
import {
  fieldOf,
  type MultiResult,
  type Result,
  resultFieldsOf,
  type ResultKind,
  type ResultValues,
} from '../../../spec/vocabulary/index.js'
import type { ServiceOutput } from '../../../spec/service/service-events.js'

/** Whether two plain values are equal: bytes by content, 64-bit numbers by their two's complement, absent fields as undefined. */
export function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (typeof a === 'bigint' && typeof b === 'bigint') return BigInt.asUintN(64, a) === BigInt.asUintN(64, b)
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (a instanceof Uint8Array || b instanceof Uint8Array) {
    if (!(a instanceof Uint8Array) || !(b instanceof Uint8Array) || a.length !== b.length) return false
    return a.every((byte, at) => byte === b[at])
  }
  if (Array.isArray(a) !== Array.isArray(b)) return false
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, at) => isSame(item, b[at]))
  const keys = new Set([...Object.keys(a), ...Object.keys(b)])
  for (const key of keys) {
    if (!isSame((a as Record<string, unknown>)[key], (b as Record<string, unknown>)[key])) return false
  }
  return true
}

/** Whether two outputs are the same. */
export function isSameOutput(a: ServiceOutput, b: ServiceOutput): boolean {
  return isSame(inOrder(a), inOrder(b))
}

/** The output with unordered lists sorted, and without results that contain only their name. */
export function inOrder(output: ServiceOutput): ServiceOutput {
  if (output.type !== 'reply' || output.reply.result === undefined) return output
  const { result, ...header } = output.reply
  if (Object.keys(result).length === 1) return { ...output, reply: header }
  return { ...output, reply: { ...header, result: resultInOrder(result) } }
}

function resultInOrder(result: Result): Result {
  return sortResult(result.op === 'multi' ? { ...result, results: result.results.map(asCreate2) } : result)
}

/** Sorts the lists that the table of operations calls unordered. */
export function sortResult<Sorted extends Result | MultiResult>(result: Sorted): Sorted {
  let sorted = result
  for (const [name, kind] of resultFieldsOf(result.op))
    if (kind in sorters)
      sorted = { ...sorted, [name]: sorters[kind as UnorderedKind](fieldOf<never>(result, name)) }
  return sorted
}

type UnorderedKind = Extract<ResultKind, `unordered${string}` | 'parts'>

const sorters: { readonly [Kind in UnorderedKind]: (list: ResultValues[Kind]) => ResultValues[Kind] } = {
  unorderedStrings: (strings) => [...strings].sort(),
  unorderedIdentities: (identities) => [...identities].sort(byIdentity), // SERVICE-38
  parts: (parts) => parts.map(sortResult),
}

type ClientInfo = Extract<Result, { op: 'whoAmI' }>['clientInfo'][number]

function byIdentity(a: ClientInfo, b: ClientInfo): number {
  const [one, other] = [`${a.authScheme}:${a.user}`, `${b.authScheme}:${b.user}`]
  return one < other ? -1 : one > other ? 1 : 0
}

/** TREE-82: in a multi's reply, the result of createContainer or createTTL has the type create2. */
function asCreate2(part: MultiResult): MultiResult {
  return part.op === 'createContainer' || part.op === 'createTTL'
    ? { ...(part as CreateResult), op: 'create2' }
    : part
}

type CreateResult = Extract<MultiResult, { op: 'create2' | 'createContainer' | 'createTTL' }>
