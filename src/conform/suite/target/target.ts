/** The "target" of `zoospec conform`, which is the server or ensemble under test: its addresses, features, settings and process control. */
import {
  extensions,
  type OperationWith,
  type Reply,
  type Request,
} from '../../../../spec/vocabulary/index.js'
import type { Settings } from '../../../../spec/tree/tree-types.js'
import type { Client } from '../../../client/recording-client.js'
import { openClient } from '../../../client/io/client-socket.js'
import type { DataFolder } from '../../io/data-folder.js'
import type { Measurements } from './behaviours.js'

/** The host and client port of a server. */
export interface Address {
  readonly host: string
  readonly port: number
}

/** The optional features of a target by their names in `--without`, with their operations. Some are no operations, but uses of them. */
export const features = {
  create: 'create',
  delete: 'delete',
  exists: 'exists',
  getData: 'getData',
  setData: 'setData',
  getChildren: 'getChildren',
  ping: 'ping',
  closeSession: 'closeSession',
  getChildren2: 'getChildren2',
  sync: 'sync',
  getACL: 'getACL',
  setACL: 'setACL',
  auth: 'auth',
  multi: 'multi, check',
  setWatches: 'setWatches',
  create2: 'create2',
  sasl: 'sasl',
  reconfig: 'reconfig',
  containers: 'createContainer, deleteContainer',
  ttl: 'createTTL',
  persistentWatches: 'addWatch, setWatches2',
  removeWatches: 'checkWatches, removeWatches',
  multiRead: 'multiRead',
  getEphemerals: 'getEphemerals',
  getAllChildrenNumber: 'getAllChildrenNumber',
  whoAmI: 'whoAmI',
  ...(Object.fromEntries(extensions.map((op) => [op, op])) as {
    [Op in OperationWith<{ isExtension: true }>]: Op
  }),
  watches: '',
  ephemerals: '',
  sequential: '',
  acls: '',
  quotas: '',
  resumption: '',
} as const

/** An optional feature of a server. The suite skips cases that need a missing one. */
export type Feature = keyof typeof features

/** What the suite has found out about the server under test. */
export interface Target {
  /** The address; for an ensemble, that of its first server. */
  readonly address: Address
  /** The addresses of all its servers. */
  readonly addresses: readonly Address[]
  /** Its configuration, as far as clients can see it. */
  readonly settings: Settings
  /** It handles watches like Apache's releases since 3.9.0 (WATCHER-12). */
  readonly keepsWatchesByMode: boolean
  /** The address that it knows this machine by. */
  readonly clientAddress: string
  readonly missing: ReadonlySet<Feature>
  /** Operations that are missing or faulty. */
  readonly faulty: ReadonlyMap<Feature, string>
  /** Its only fault in `closeSession` is the missing reply. */
  readonly closesSilently?: boolean
  /** @internal The reads whose zxids are always wrong by the same amount. */
  readonly zxidOffsets?: readonly ZxidOffset[]
  /** @internal The run must not harm it, so the behaviours that only destructive cases need were not detected. */
  readonly isGuarded?: boolean
  /** @internal */
  readonly measured: Measurements
  /** How many connections it accepts from this machine, as far as the suite has tried. */
  readonly connections: number
}

/** @internal */
export interface ZxidOffset {
  readonly op: Request['op']
  /** Whether it is that of the operation's errors. */
  readonly isError: boolean
  readonly offset: bigint
}

/** @internal The reply as it would be without its known offset. */
export function correctZxid(offsets: readonly ZxidOffset[], op: Request['op'], reply: Reply): Reply {
  const known = offsets.find((each) => each.op === op && each.isError === (reply.err !== 0))
  return known === undefined || reply.zxid <= 0n ? reply : { ...reply, zxid: reply.zxid - known.offset }
}

export function openTo({ host, port }: Address, admits?: (bytes: Uint8Array) => boolean): Promise<Client> {
  // Pipelined requests that arrive together find the earlier ones still pending.
  return openClient({ host, port, isBatching: true, admits })
}

/** The address as on a command line. */
export function nameOf(addresses: readonly Address[]): string {
  return addresses.map(({ host, port }) => `${host}:${port}`).join(',')
}

/**
 * Stops, starts and pauses a target's servers, for cases of crashes and pauses. Servers are numbered from 1, in the order of the target's
 * addresses.
 */
export interface ServerControl {
  /** The server that doesn't vote, if there is one. */
  readonly observer?: number | undefined
  /** Ends a server as a crash would. */
  kill(server: number): Promise<void>
  /** Starts the server on its existing data, without waiting until it serves. Rejects if it can't be started. */
  start(server: number): Promise<void>
  /** Pauses the whole server until `resume`. Absent if that is not possible. */
  readonly pause?: (server: number) => Promise<void>
  /** Continues a paused server. */
  readonly resume?: (server: number) => Promise<void>
  /** Whether the server has ended unexpectedly, as far as that is known. */
  readonly hasEnded?: (server: number) => boolean
  /** @internal Called when a server has created a session. */
  readonly noteAnswer?: (server: number) => void
  /** Ends all servers and starts them without data. Absent if the data must be kept. */
  readonly renew?: () => Promise<void>
  /** Adds lines to the zoo.cfg of all servers, for their later starts. They replace the lines of the previous call, and end with `renew`. */
  readonly configure?: ((lines: readonly string[]) => void) | undefined
  /** As `renew`, with further lines of zoo.cfg. Absent if the servers can't be configured. */
  readonly renewWith?: ((lines: readonly string[]) => Promise<void>) | undefined
  /** The further lines of zoo.cfg at the latest start. */
  readonly linesInEffect?: readonly string[]
  /** The server's snapshots and logs, if the suite may replace them. */
  readonly dataFolderOf?: (server: number) => DataFolder
  /** The end of what the server has printed. */
  readonly outputOf?: (server: number) => string
}

/** An action on a server's process, which needs a {@link ServerControl}. */
export type ServerAction = 'kill' | 'start' | 'pause' | 'resume'

export const serverActions: readonly ServerAction[] = ['kill', 'start', 'pause', 'resume']

/** Starts another target like the one under test, and stops it after the work. */
export type SpareTarget = (
  work: (addresses: readonly Address[], control: ServerControl) => Promise<void>,
) => Promise<void>

export const roles = ['leader', 'follower', 'observer'] as const
export type Role = (typeof roles)[number]
