/**
 * For the client suite's test oracle: maps an API call to its expected request (CLIENT-29), and a reply to the expected result
 * (CLIENT-44).
 *
 * An adapter is the small program that drives the library under test, and prints each call's result (an `Answer`).
 */
import { toApplication, toServer } from '../../../../spec/client/chroot-model.js'
import {
  changingOperations,
  ErrorCode,
  errorName,
  type MultiOp,
  openAcl,
  type Reply,
  type Request,
  type Stat,
  WatcherType,
} from '../../../../spec/vocabulary/index.js'
import { formatError, formatValue } from '../../../compare/traces/format-event.js'
import { type Answer, isLost, type MultiPart, type RequestCall } from '../calls.js'

const ofConnections = new Set(['ping', 'auth', 'sasl', 'setWatches', 'setWatches2', 'closeSession'])

/** Whether an API call can cause this request. The others only maintain the connection and the session. */
export const isForCall = ({ op }: Request): boolean => !ofConnections.has(op)

export const isWrite = ({ op }: Request): boolean => changingOperations.includes(op)

export function requestFor(call: RequestCall, chroot: string): Request {
  if (call.op === 'multi') return { op: 'multi', ops: call.ops.map((part) => partFor(part, chroot)) }
  const path = toServer(chroot, call.path, call.op === 'createSequential')
  const version = 'version' in call ? call.version : -1
  switch (call.op) {
    case 'create':
    case 'createSequential': {
      // The create mode: 1 is ephemeral, and 2 is sequential.
      const flags = Number(call.ephemeral) + (call.op === 'create' ? 0 : 2)
      return { op: 'create', path, data: Buffer.from(call.data), acl: openAcl, flags }
    }
    case 'delete':
    case 'deleteIf':
      return { op: 'delete', path, version }
    case 'setData':
    case 'setDataIf':
      return { op: 'setData', path, data: Buffer.from(call.data), version }
    case 'stat':
      return { op: 'exists', path, watch: false }
    case 'addWatch':
      return { op: 'addWatch', path, mode: Number(call.recursive) }
    case 'removeWatches':
      return { op: 'removeWatches', path, type: WatcherType.any }
    default:
      return { op: call.op, path, watch: call.watch }
  }
}

function partFor(part: MultiPart, chroot: string): MultiOp {
  const path = toServer(chroot, part.path)
  if (part.op === 'create')
    return { op: 'create', path, data: Buffer.from(part.data), acl: openAcl, flags: 0 }
  return part.op === 'setData' ? { ...part, path, data: Buffer.from(part.data) } : { ...part, path }
}

/** Writes are equal if their keys are. Reads share the key of their path, and {@link canServe} tells them apart. */
export function keyOf(request: Request): string {
  if (request.op === 'multi') return JSON.stringify(request.ops.map(keyOf))
  if ('watch' in request) return `read ${request.path}`
  const { path, data, acl, flags, version, mode } = request as Partial<Record<string, unknown>>
  const bytes = data instanceof Uint8Array ? Buffer.from(data).toString('base64') : data
  return JSON.stringify([request.op.replace('create2', 'create'), path, bytes, acl, flags, version, mode])
}

/** Whether a request with the key of the needed one can replace it: `getChildren2` for `getChildren`, or `getData` for `exists`. */
export const canServe = (sent: Request, needed: Request): boolean =>
  sent.op.startsWith(needed.op) || (needed.op === 'exists' && sent.op === 'getData')

/** The expected result of a call: its text for reports, and a test of the actual answer. */
interface Outcome {
  readonly text: string
  readonly allows: (answer: Answer) => boolean
}

export function outcomeOf(call: RequestCall, { err, result }: Reply, chroot: string): Outcome {
  if (err === ErrorCode.NoNode && call.op === 'exists') return value(false)
  if (err === ErrorCode.NoNode && call.op === 'stat') return value(null)
  if (result === undefined) return failure(err)
  if (call.op === 'exists') return value(true)
  if (call.op === 'stat' && 'stat' in result) return value(result.stat, (given) => isStat(given, result.stat))
  if (call.op === 'setDataIf' && 'stat' in result) return value(result.stat.version)
  if (result.op === 'getData') return result.data ? value(Buffer.from(result.data).toString()) : noData
  if ('children' in result) {
    const names = JSON.stringify(result.children.toSorted())
    return value(
      result.children,
      (given) => Array.isArray(given) && JSON.stringify((given as string[]).toSorted()) === names,
    )
  }
  if ('path' in result) {
    const path = toApplication(chroot, result.path!)
    // Some adapters print no path for a plain creation.
    return value(path, (given) => given === path || (given === null && call.op === 'create'))
  }
  if (!('results' in result)) return value('any result', () => true)
  // WIRE-62: the parts before the failed one have error 0.
  const failed = result.results.find((part) => part.op === 'error' && part.err !== ErrorCode.Ok)
  if (failed?.op === 'error') return failure(failed.err)
  const paths = result.results.map((part) => ('path' in part ? toApplication(chroot, part.path) : null))
  const arePaths = (given: unknown): boolean =>
    Array.isArray(given) &&
    given.length === paths.length &&
    paths.every((path, at) => path === null || given[at] === path)
  return value(paths, arePaths)
}

const value = (expected: unknown, is = (given: unknown): boolean => given === expected): Outcome => ({
  get text() {
    return formatValue(expected)
  },
  allows: (answer) => answer.type === 'result' && is(answer.result),
})

/** The errors that every application tells apart. An adapter can print any other as text. */
const { NoNode, NoAuth, BadVersion, NodeExists, NotEmpty } = ErrorCode
const everydayErrors = new Set<number>([NoNode, NoAuth, BadVersion, NodeExists, NotEmpty])

/** An error code that ZooKeeper doesn't define may be reported as any error but a lost connection. */
const failure = (err: number): Outcome => ({
  text: formatError(err),
  allows: (answer) =>
    answer.type === 'error' &&
    (answer.error === err ||
      (typeof answer.error === 'string' && !everydayErrors.has(err)) ||
      (errorName(err) === undefined && !isLost(answer))),
})

/** Whether the adapter, not the library, has stumbled over null data: it has thrown, or printed its language's word for null. */
export const isAdapterAtNull = (answer: Answer): boolean =>
  answer.type === 'error'
    ? typeof answer.error === 'string'
    : /^(null|undefined|None|nil)$/.test(typeof answer.result === 'string' ? answer.result : '')

const noData: Outcome = {
  text: 'null, or ""',
  allows: (answer) =>
    isAdapterAtNull(answer) || (answer.type === 'result' && (answer.result === null || answer.result === '')),
}

/** An adapter leaves out the fields that its library lacks. */
function isStat(given: unknown, stat: Stat): boolean {
  const fields = Object(given) as Partial<Record<string, string | number>>
  return (
    'version' in fields &&
    Object.entries(stat).every(([name, field]) => !(name in fields) || `${fields[name]}` === `${field}`)
  )
}
