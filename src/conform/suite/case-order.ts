/** Sorts conformance cases into stages from ordinary to unusual requests, so that a server that crashes on odd input has run the others first. */
import { isPath } from '../../../spec/tree/paths.js'
import type { Asked } from '../../../spec/service/service-events.js'
import { CreateMode } from '../../../spec/vocabulary/index.js'
import type { Case, CaseCommand, Step } from './case.js'
import { featuresOf } from './target/features-of.js'
import { type Feature, features } from './target/target.js'

/** What nearly every application uses. */
const ordinaryFeatures: ReadonlySet<Feature> = new Set([
  ...(['create', 'delete', 'exists', 'getData', 'setData', 'getChildren', 'getChildren2', 'ping'] as const),
  ...(['closeSession', 'sync', 'getACL', 'multi', 'setWatches'] as const),
  ...(['watches', 'ephemerals', 'sequential', 'acls', 'resumption'] as const),
])

export const rarerFeatures = (Object.keys(features) as Feature[]).filter(
  (each) => !ordinaryFeatures.has(each),
)

/** `rarer` cases send valid requests too. `unusual` ones send raw bytes, or what no client library would. */
export type CaseRarity = 'ordinary' | 'rarer' | 'unusual'

export function stageOf(each: Case): CaseRarity {
  if (each.kind === 'bytes' || each.destructive !== undefined || each.steps.some(hasOddInput))
    return 'unusual'
  // For an ACL of the scheme `ip`, the suite asks for its own address by `whoAmI`, which is a rarer operation.
  const needsAddress = each.steps.some(({ text }) => text.some((line) => /\bip:/.test(line)))
  const isOrdinary = !needsAddress && [...featuresOf(each)].every((feature) => ordinaryFeatures.has(feature))
  return isOrdinary ? 'ordinary' : 'rarer'
}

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
