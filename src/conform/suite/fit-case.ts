/** WIRE-16: keeps a case within a server's `jute.maxbuffer`, as a client library must (CLIENT-28, CLIENT-38). */
import { CreateMode, type Request } from '../../../spec/vocabulary/index.js'
import { parseRequest } from '../../compare/scenario/scenario-command.js'
import { defaultMaxBuffer } from '../../core/wire/index.js'
import { placedRequest } from './case-paths.js'
import type { Case, CaseCommand } from './case.js'
import { listAllWrites } from './crashes/writers.js'
import { measureFrame } from './fill-frame.js'
import { shrinkCase } from './generated/generated-cases.js'
import { slowDataLength } from './oracle/slow-reader.js'
import { raceDataLength } from './oracle/sync-race.js'

export interface FittedCase {
  /** Undefined if not even a smaller version fits. */
  readonly fitted: Case | undefined
  /** A length that the server accepts. It is the limit, unless the case needs less. */
  readonly maxBuffer: number
  /** Whether the case is smaller than on a server with the default limit. */
  readonly isShrunk: boolean
}

/** More than the other fields of a write or a transaction need, in bytes. */
const overhead = 128

/**
 * @param root a path that is as long as the case's znode, or longer
 * @param findLimit returns the server's limit; it need not look beyond its argument
 */
export async function fitCase(
  each: Case,
  root: string,
  findLimit: (wanted: number) => Promise<number> | number,
): Promise<FittedCase> {
  let needed = measureCase(each, root)
  const wanted = commandsOf(each).reduce((max, command) => Math.max(max, paddingOf(command)), needed)
  const maxBuffer = await findLimit(wanted)
  let fitted: Case | undefined = each
  for (let share = 1; fitted !== undefined && needed > maxBuffer;) {
    share *= Math.min(maxBuffer / needed, 0.95)
    fitted = shrinkCase(each, share)
    if (fitted !== undefined) needed = measureCase(fitted, root)
  }
  return { fitted, maxBuffer, isShrunk: maxBuffer < wanted }
}

const commandsOf = ({ steps }: Case): readonly CaseCommand[] => steps.flatMap(({ commands }) => commands)

/** The length that a command would like. It adapts its data to a lower limit by itself. */
function paddingOf(command: CaseCommand): number {
  if (command.type === 'racing') return raceDataLength + overhead
  return command.type === 'request' && command.belowLimit !== undefined ? defaultMaxBuffer : 0
}

/** The lowest limit with which a case can run. */
function measureCase(each: Case, root: string): number {
  if (each.kind === 'crashes')
    return measureSession(
      listAllWrites(each.crashes).map((text) => parseRequest(text)),
      root,
    )
  const commands = commandsOf(each)
  const byClient = Map.groupBy(
    commands.filter((command) => command.type === 'request'),
    ({ client }) => client,
  )
  return Math.max(
    commands.some(({ type }) => type === 'readingSlowly') ? slowDataLength + overhead : 0,
    ...[...byClient.values()].map((own) =>
      measureSession(
        own.flatMap(({ request }) => (request.op === 'malformed' ? [] : request)),
        root,
      ),
    ),
  )
}

/** The longest request, or the paths of all ephemerals together. */
function measureSession(requests: readonly Request[], root: string): number {
  const placed = requests.map((request) => placedRequest(request, root))
  const ephemerals = placed.reduce((sum, request) => sum + measureEphemerals(request), overhead)
  return placed.reduce((max, request) => Math.max(max, measureFrame(request)), ephemerals)
}

/** Each path has four bytes for its length, and a sequential one ten digits more. */
function measureEphemerals(request: Request): number {
  if (request.op === 'multi') return request.ops.reduce((sum, part) => sum + measureEphemerals(part), 0)
  if (!('flags' in request)) return 0
  const length = 4 + Buffer.byteLength(request.path)
  if (request.flags === CreateMode.ephemeralSequential) return length + 10
  return request.flags === CreateMode.ephemeral ? length : 0
}
