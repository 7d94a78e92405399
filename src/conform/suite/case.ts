/** The type of a test case of `zoospec conform`: the clients' commands, and the rules that it tests. The spec computes the expected results. */
import { equalBytes } from '../../base/collections/copy-bytes.js'
import type { Request } from '../../../spec/vocabulary/index.js'
import type { Asked } from '../../../spec/service/service-events.js'
import type { Command } from '../../compare/scenario/scenario-command.js'
import { type Feature, type Role, type ServerAction, serverActions } from './target/target.js'
import type { Exchange } from './bytes/exchange.js'
import type { Combination } from './combinations/dimensions.js'
import type { Crashes } from './crashes/crashes.js'
import { hasPause, type Replication } from './replication/replication.js'
import type { Files } from './storage/files.js'

/** A line of a case: a scenario's command, or one that only cases have. */
export type CaseCommand =
  | Exclude<Command, { type: 'connect' | 'request' }>
  | ConnectCommand
  | RequestCommand
  /** Waits until the session of a silent client has expired. The client may repeat one request meanwhile. */
  | { readonly type: 'expire'; readonly client: string; readonly asking?: Asked }
  /** To wait until the target has reaped a znode. */
  | { readonly type: 'reaping'; readonly path: string }
  /** Fills and empties a container while the target looks for empty ones. */
  | { readonly type: 'refilling' | 'replacing'; readonly client: string; readonly path: string }
  /** One client changes a znode many times, and another reads it after a `sync`. */
  | { readonly type: 'racing'; readonly client: string; readonly reader: string; readonly path: string }
  /** The client fills a znode, requests it many times, and reads the replies slowly for longer than its timeout. */
  | { readonly type: 'readingSlowly'; readonly client: string; readonly path: string }
  /** For each request, a new session sends only that one for longer than its timeout. */
  | { readonly type: 'keeping'; readonly requests: readonly Request[] }
  /** Reads a znode and all below it on every server. */
  | { readonly type: 'surveying'; readonly path: string }
  /** Waits until every server has a snapshot of all writes so far. */
  | { readonly type: 'snapshotting' }
  /** Gives the servers, which are down, a last log without a transaction. */
  | { readonly type: 'beginningLog'; readonly hasHeader: boolean }
  | ServerCommand
  | TimingCommand

export type RequestCommand = Extract<Command, { type: 'request' }> & {
  /** Its data is padded until its frame is so many bytes shorter than the target's limit. */
  readonly belowLimit?: number
}

/** Sends writes to a server whose fsyncs take `delay` milliseconds, and measures when the `witness` shows them. */
export interface TimingCommand {
  readonly type: 'timing'
  readonly op: 'create' | 'setData' | 'delete' | 'multi'
  readonly witness: 'reply' | 'notification' | 'read'
  readonly delay: number
}

/** Stops or starts a server by its number in the case, from 1; without a number, all servers. */
export interface ServerCommand {
  readonly type: 'server'
  readonly action: ServerAction
  readonly server: number | undefined
  /** Instead of the number: the servers that have these roles at that moment. */
  readonly roles?: readonly Role[]
}

/** Connects to a server of an ensemble by its number in the case, from 1, or by its role; without either, to any. */
export type ConnectCommand = Extract<Command, { type: 'connect' }> & {
  readonly server?: number
  readonly role?: Role
}

/** A step of a case, and its place in the file. */
export interface Step {
  /** Commands that are sent without waiting for replies between them. */
  readonly commands: readonly CaseCommand[]
  /** The text of the commands in the file. */
  readonly text: readonly string[]
  readonly line: number
}

/** A conformance test. */
export type Case = StepsCase | BytesCase | CrashCase | ReplicationCase | FilesCase

/** Clients run its steps. */
interface StepsCase extends CaseBase {
  readonly kind: 'steps'
}

/** Sends bytes, with their paths below a znode. */
export interface BytesCase extends CaseBase {
  readonly kind: 'bytes'
  readonly exchange: (root: string) => Exchange
}

/** Crashes servers while clients write. */
export interface CrashCase extends CaseBase {
  readonly kind: 'crashes'
  readonly crashes: Crashes
}

/** Separates one member of an ensemble from the others, and compares all afterwards. */
export interface ReplicationCase extends CaseBase {
  readonly kind: 'replication'
  readonly replication: Replication
}

/** Starts the server on snapshots and logs. */
interface FilesCase extends CaseBase {
  readonly kind: 'files'
  readonly files: () => Files
}

interface CaseBase {
  /** Unique, for example `TREE-34: a delete of another version is refused`. */
  readonly name: string
  readonly rules: readonly string[]
  /** Link to the bug report that the case comes from, if there is one. */
  readonly source: string | undefined
  /** Defined if the case may crash or damage the server: the reason, which may be empty. */
  readonly destructive: string | undefined
  /** The file, from the project's root. */
  readonly file: string
  /** Empty in a case of bytes, crashes, replication or files. */
  readonly steps: readonly Step[]
  /** A generator wrote its steps. */
  readonly isGenerated?: boolean
  /** @internal Only a failure that ends the case counts. So it guards one guarantee even on a server whose wrong details fail all others. */
  readonly ignoresDetails?: true
  /** @internal The values that the steps were generated from. */
  readonly combination?: Combination
  /** @internal The feature that a probe tries. */
  readonly feature?: Feature
}

/** False for a user's own case. */
export const isBuiltIn = ({ file }: Case): boolean => /^(spec|src.conform|docs.findings)[/\\]/.test(file)

/** How many servers of an ensemble a case is about; 1 for most. */
export function serversOf(of: Case): number {
  if (of.kind === 'replication') return minWithQuorum
  if (of.kind === 'crashes' && of.crashes.leavesOne === true) return minWithQuorum
  const commands = of.steps.flatMap((each) => each.commands)
  if (commands.some((each) => 'role' in each || 'roles' in each)) return minWithQuorum
  const named = commands.map((each) =>
    each.type === 'connect' || each.type === 'server' ? (each.server ?? 1) : 1,
  )
  const servers = Math.max(1, ...named)
  const stopsOne = commands.some((each) => each.type === 'server' && each.server !== undefined)
  return servers > 1 && stopsOne ? Math.max(servers, minWithQuorum) : servers
}

/** An ensemble of fewer servers has no quorum when one is down. */
const minWithQuorum = 3

/** How the case stops and starts servers; most cases don't. */
export function serverActionsOf(each: Case): readonly ServerAction[] {
  const { kind, steps } = each
  if (kind === 'replication') return hasPause(each.replication) ? serverActions : ['kill', 'start']
  if (kind === 'crashes' || kind === 'files' || hasCommand(each, 'snapshotting')) return ['kill', 'start']
  return steps.flatMap(({ commands }) =>
    commands.flatMap((each) => (each.type === 'server' ? [each.action] : [])),
  )
}

export const hasCommand = ({ steps }: Case, ...types: readonly CaseCommand['type'][]): boolean =>
  steps.some(({ commands }) => commands.some(({ type }) => types.includes(type)))

/** Several clients send requests at once, or members elect and take snapshots, so the case can take another course in each run. */
export const hasRace = ({ kind, steps }: Case): boolean =>
  kind === 'replication' ||
  steps.some(
    ({ commands }) =>
      new Set(commands.flatMap((each) => (each.type === 'request' ? each.client : []))).size > 1,
  )

/** Whether a deterministic server gives the case the same answers in each run. */
export const hasFixedCourse = (each: Case): boolean =>
  each.kind === 'steps' && each.isGenerated !== true && !hasRace(each)

/** Whether the case takes seconds, in which the server has little to do. */
export const waits = (each: Case): boolean =>
  hasCommand(each, 'expire', 'wait', 'keeping', 'readingSlowly', 'reaping', 'refilling', 'replacing')

/** Whether the case needs its own znode. A test of raw bytes doesn't if it sends the same bytes for any root. */
export function needsZnode(each: Case): boolean {
  if (each.kind !== 'bytes') return true
  const sentBelow = (root: string) => Buffer.concat(each.exchange(root).sent ?? [])
  return !equalBytes(sentBelow('/a'), sentBelow('/b'))
}
