/** Derives the server features that a conformance case needs from its commands, so that it can be skipped if one is missing. */
import { type AskedAcl, CreateMode, OpCode } from '../../../../spec/vocabulary/index.js'
import type { Asked } from '../../../../spec/service/service-events.js'
import type { Exchange } from '../bytes/exchange.js'
import type { Case, CaseCommand } from '../case.js'
import { quotas } from '../case-paths.js'
import { interleaved } from '../interleaved.js'
import { optionalFeatures } from '../replication/workload.js'
import { parseRequest } from '../../../compare/scenario/scenario-command.js'
import { type Feature, features } from './target.js'

const byOperation = new Map<string, Feature>(
  Object.entries(features).flatMap(([feature, operations]) =>
    operations.split(', ').map((op): [string, Feature] => [op, feature as Feature]),
  ),
)

const names = new Map<number, string>(Object.entries(OpCode).map(([name, code]) => [code, name]))

/** The needs of a case that gives the server generated data files: the writes in those files, and the reads that verify them. */
const featuresOfFiles: readonly Feature[] = [
  ...(['create2', 'containers', 'ephemerals', 'delete', 'setData', 'setACL', 'acls', 'multi'] as const),
  ...(['closeSession', 'getData', 'getChildren', 'getACL'] as const),
]

export async function findNeededFeatures(cases: readonly Case[]): Promise<ReadonlySet<Feature>> {
  const needed = new Set<Feature>()
  for await (const each of interleaved(cases)) for (const feature of featuresOf(each)) needed.add(feature)
  if (cases.some(({ kind }) => kind === 'replication'))
    for (const feature of optionalFeatures) needed.add(feature)
  return needed
}

/** A run asks many times, and some cases have thousands of requests. */
const bySteps = new WeakMap<Case['steps'], ReadonlySet<Feature>>()

export function featuresOf(each: Case): ReadonlySet<Feature> {
  switch (each.kind) {
    case 'steps': {
      const { steps } = each
      if (!bySteps.has(steps)) bySteps.set(steps, featuresOfSteps(steps))
      return bySteps.get(steps)!
    }
    case 'bytes':
      return new Set(featuresOfBytes(each.exchange('')))
    case 'files':
      return new Set(featuresOfFiles)
    // It omits the requests that need more.
    case 'replication':
      return new Set(['create', 'delete', 'setData', 'getData', 'getChildren'])
    case 'crashes': {
      const ofWrites = each.crashes.writes('a', 1).flatMap((text) => featuresOfRequest(parseRequest(text)))
      // The suite reads all znodes after a crash.
      return new Set([...ofWrites, 'getData', 'getChildren', 'closeSession', 'resumption'])
    }
  }
}

function featuresOfSteps(steps: Case['steps']): ReadonlySet<Feature> {
  const found = new Set<Feature>()
  if (steps.some(({ text }) => text.some((line) => line.includes(`${quotas}/`)))) found.add('quotas')
  for (const { commands } of steps)
    for (const command of commands) for (const feature of featuresOfCommand(command)) found.add(feature)
  if (resumesSession(steps)) found.add('resumption')
  return found
}

/** Whether a client asks for a session that has not ended. */
function resumesSession(steps: Case['steps']): boolean {
  const isAlive = new Map<string, boolean>()
  for (const command of steps.flatMap(({ commands }) => commands)) {
    if (!('client' in command)) continue
    const { client } = command
    if (command.type === 'connect') {
      if (command.session === undefined) isAlive.set(client, true)
      else if (isAlive.get(command.session) === true) return true
    } else if (
      command.type === 'expire' ||
      (command.type === 'request' && command.request.op === 'closeSession')
    )
      isAlive.set(client, false)
    else if (!isAlive.has(client)) isAlive.set(client, true)
  }
  return false
}

/** Commands other than `request` are routines of the suite. Each needs the operations that its routine sends. */
function featuresOfCommand(command: CaseCommand): readonly Feature[] {
  switch (command.type) {
    case 'request':
      return featuresOfRequest(command.request)
    // The suite checks whether a znode still exists.
    case 'expire':
    case 'reaping':
      return ['exists']
    case 'surveying':
      return ['getData', 'getChildren']
    case 'snapshotting':
      return ['create', 'delete']
    case 'keeping':
      return command.requests.flatMap(featuresOfRequest)
    case 'readingSlowly':
      return ['setData', 'getData', 'ping']
    case 'timing':
      return command.witness === 'notification' ? [command.op, 'exists', 'watches'] : [command.op, 'exists']
    case 'racing':
      return ['setData', 'sync', 'exists']
    case 'replacing':
      return ['containers', 'create', 'delete', 'exists', 'getChildren', 'multi']
    case 'refilling':
      return ['containers', 'create', 'delete']
    default:
      return []
  }
}

/** The features that one request and its parts need. */
export function featuresOfRequest(request: Asked): readonly Feature[] {
  if (request.op === 'malformed') return featuresOfAll([names.get(request.opcode) ?? ''])
  const parts = request.op === 'multi' ? request.ops : []
  const found = featuresOfAll([request.op, ...parts.map(({ op }) => op)])
  return [...found, ...[request, ...parts].flatMap(featuresOfFields)]
}

/** Features that a request needs besides its operation. */
function featuresOfFields(request: Exclude<Asked, { op: 'malformed' }>): readonly Feature[] {
  const found: Feature[] = []
  if ('watch' in request && request.watch) found.push('watches')
  if (request.op.startsWith('setWatches') || request.op === 'addWatch') found.push('watches')
  if (request.op === 'create' || request.op === 'create2') {
    // Only the modes 0 to 3 are bit masks. From 4 on they mean containers and TTLs.
    if ((request.flags & CreateMode.ephemeral) !== 0 && request.flags < 4) found.push('ephemerals')
    if ((request.flags & CreateMode.persistentSequential) !== 0 && request.flags < 4) found.push('sequential')
  }
  if ('acl' in request && !isOpen(request.acl)) found.push('acls')
  return found
}

/** Whether an ACL grants all five permissions (31) to everybody. */
function isOpen(acl: readonly AskedAcl[] | null): boolean {
  return acl?.length === 1 && acl.every(({ id, perms }) => id.scheme === 'world' && perms === 31)
}

/** The features of raw frames. After the handshake, each begins with 4 bytes of xid and 4 of opcode. */
function featuresOfBytes({ hello = Buffer.alloc(0), sent = [], type }: Exchange): readonly Feature[] {
  const types = [...framesOf(hello).slice(1), ...sent.flatMap(framesOf)]
    .filter((frame) => frame.length >= 8)
    .map((frame) => frame.readInt32BE(4))
  const operations = [...types, ...(type === undefined ? [] : [type])].map((each) => names.get(each) ?? '')
  return featuresOfAll(operations)
}

/** The readable requests, without their lengths. */
export function framesOf(bytes: Buffer): readonly Buffer[] {
  const length = bytes.length < 4 ? -1 : bytes.readInt32BE(0)
  if (length < 0 || bytes.length < 4 + length) return []
  return [bytes.subarray(4, 4 + length), ...framesOf(bytes.subarray(4 + length))]
}

function featuresOfAll(operations: readonly string[]): readonly Feature[] {
  return operations.flatMap((op) => (op === '' ? [] : (byOperation.get(op) ?? [])))
}
