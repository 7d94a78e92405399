/** Sorts conformance cases by rarity, from ordinary to unusual requests, so that a server that crashes on odd input has run the others first. */
import { isPath } from '../../../spec/tree/paths.js'
import type { Asked } from '../../../spec/service/service-events.js'
import { CreateMode } from '../../../spec/vocabulary/index.js'
import type { Case, CaseCommand, Step } from './case.js'
import { featuresOf, framesOf } from './target/features-of.js'
import { type Feature, features } from './target/target.js'
import { JuteReader, MarshallingError, readRequest, requestNames } from '../../core/wire/index.js'
import { hello } from './bytes/by-hand.js'
import type { Exchange } from './bytes/exchange.js'

/** What nearly every application uses. */
const ordinaryFeatures: ReadonlySet<Feature> = new Set([
  ...(['create', 'delete', 'exists', 'getData', 'setData', 'getChildren', 'getChildren2', 'ping'] as const),
  ...(['closeSession', 'sync', 'getACL', 'multi', 'setWatches'] as const),
  ...(['watches', 'ephemerals', 'sequential', 'acls', 'resumption'] as const),
])

export const rarerFeatures = (Object.keys(features) as Feature[]).filter(
  (each) => !ordinaryFeatures.has(each),
)

/** `rarer` cases send valid requests too. `unusual` ones send what no client library would, and `malformed` ones what can't be decoded. */
export type CaseRarity = 'ordinary' | 'rarer' | 'unusual' | 'malformed'

export const isValid = (each: Case): boolean => ['ordinary', 'rarer'].includes(rarityOf(each))

/** A run asks many times, and some cases have large frames. */
const rarities = new WeakMap<Case, CaseRarity>()

export function rarityOf(each: Case): CaseRarity {
  if (!rarities.has(each)) rarities.set(each, findRarity(each))
  return rarities.get(each)!
}

function findRarity(each: Case): CaseRarity {
  const requests = requestsOf(each)
  if (requests.some((request) => request === undefined || request.op === 'malformed')) return 'malformed'
  if (each.destructive !== undefined || each.steps.some(hasOddInput)) return 'unusual'
  if (each.kind === 'bytes')
    return hasOddFrames(each.exchange('/a'), requests as Asked[]) ? 'unusual' : 'rarer'
  // For an ACL of the scheme `ip`, the suite asks for its own address by `whoAmI`, which is a rarer operation.
  const needsAddress = each.steps.some(({ text }) => text.some((line) => /\bip:/.test(line)))
  const isOrdinary = !needsAddress && [...featuresOf(each)].every((feature) => ordinaryFeatures.has(feature))
  return isOrdinary ? 'ordinary' : 'rarer'
}

/** Undefined stands for bytes that are no request. */
function requestsOf(each: Case): readonly (Asked | undefined)[] {
  if (each.kind !== 'bytes')
    return each.steps.flatMap(({ commands }) =>
      commands.flatMap((one) => (one.type === 'request' ? one.request : [])),
    )
  const { hello: greeting = hello(), sent = [], otherwise = [] } = each.exchange('/a')
  const bytes = Buffer.concat([greeting, ...sent, ...otherwise.flatMap((other) => other.sent ?? [])])
  const [handshake, ...frames] = framesOf(bytes)
  const length = [handshake, ...frames].reduce((sum, frame) => sum + 4 + (frame?.length ?? Infinity), 0)
  // A handshake has 44 bytes, and one more with the field readOnly.
  return length === bytes.length && [44, 45].includes(handshake!.length) ? frames.map(decode) : [undefined]
}

function decode(frame: Buffer): Asked | undefined {
  const op = frame.length < 8 ? undefined : requestNames.get(frame.readInt32BE(4))
  try {
    const reader = new JuteReader(frame.subarray(8))
    const request = op && readRequest(op, reader)
    return reader.remaining === 0 ? request : undefined
  } catch (error) {
    if (error instanceof MarshallingError) return undefined
    throw error
  }
}

const hasOddFrames = ({ closes, replies = [] }: Exchange, requests: readonly Asked[]): boolean =>
  (closes === true && replies.length === 0) ||
  requests.some((each) => each.op === 'check' || isOddRequest(each))

const isOdd = new WeakMap<Step, boolean>()

export function hasOddInput(step: Step): boolean {
  if (!isOdd.has(step)) isOdd.set(step, step.commands.some(isOddCommand))
  return isOdd.get(step)!
}

function isOddCommand(command: CaseCommand): boolean {
  if (command.type === 'connect') return command.timeOut <= 0
  if (command.type === 'keeping') return command.requests.some(isOddRequest)
  // Libraries send `check` only inside a multi.
  return command.type === 'request' && (command.request.op === 'check' || isOddRequest(command.request))
}

function isOddRequest(request: Asked): boolean {
  if (request.op === 'malformed' || request.op === 'deleteContainer') return true
  if ('ops' in request) return request.ops.some(isOddRequest)
  if ('dataWatches' in request)
    return ![...request.dataWatches, ...request.existWatches, ...request.childWatches].every(isPath)
  if ('acl' in request && request.acl === null) return true
  if (request.op !== 'create' && request.op !== 'create2') return 'path' in request && !isPath(request.path)
  const { path, flags } = request
  // The server appends digits to a sequential path, so `/a/` is valid there.
  const suffix = flags >= CreateMode.persistentSequential ? '0' : ''
  return flags < 0 || flags > CreateMode.ephemeralSequential || !isPath(path + suffix)
}
