/** The type of a post-mortem's finding: an anomaly that the files show. `kinds.ts` has its message, and `../causes` finds its root cause. */
import type { SessionId, Zxid } from '../../../spec/vocabulary/index.js'
import type { ServerScan } from '../files/scan-server.js'
import type { Range } from '../ranges.js'
import { inOrder } from '../server-names.js'

/** The fields of each kind, beside the common ones. */
interface Details {
  overwritten: { former: readonly ServerScan[] }
  conflict: { sides: readonly (readonly string[])[] }
  lost: { epoch: number; isOnQuorum: boolean }
  repetition: object
  hole: { isBetweenFiles: boolean }
  missed: { isLogged: boolean }
  extra: { isLogged: boolean; epoch: number }
  unexplained: object
  forgotten: { has: Zxid; log: Zxid | undefined }
  cut: object
  'missing log': object
  'beyond files': object
  unproven: object
  unshown: { path: string | undefined }
  minority: { holders: readonly string[] }
  digest: object
  'no logs': object
  'epoch twice': object
  'epoch without history': { epoch: number }
  'epoch ahead': { epoch: number }
  'accepted ahead': { accepted: number; epoch: number }
  'bad number': { file: string; right: string; flaw: 'empty' | 'blank' | 'low' }
  'lone check': object
  'long closeSession': { size: number }
  'too long': { size: number }
  'failed truncation': object
  unreadable: { file: string }
  'last record': { file: string }
  'old damage': { file: string }
  'empty log': { file: string }
  'no snapshot': object
  compressed: { file: string; logs: string }
  'logs in dataDir': { from: string; to: string }
  swapped: { snapshots: string; logs: string }
  'stray snapshot': { logs: string }
  'same myid': { sid: string; unused: readonly string[] }
  'two dataDirs': { sid: string }
  'no myid': object
  unlisted: object
  standalone: object
  lists: { lists: readonly { servers: readonly string[]; voters: readonly string[] }[] }
  setting: { key: string; own: string | undefined; usual: string }
  fatal: { text: string; mayServe: boolean }
  empty: object
  orphan: { path: string; session: SessionId }
}

export type Kind = keyof Details

interface FindingBase {
  readonly servers: readonly string[]
  readonly range: Range
  /** False if healthy servers, or the way in which their files were copied, can leave the same evidence. */
  readonly isCertain: boolean
}

export type Finding<K extends Kind = Kind> = { [Each in K]: { kind: Each } & FindingBase & Details[Each] }[K]

/** A finding without its common fields. */
export type Trace = { [K in Kind]: { kind: K; isCertain?: boolean } & Details[K] }[Kind]

/** A finding is uncertain unless its trace says otherwise. */
export function finding(servers: readonly string[], at: Zxid | Range, trace: Trace): Finding {
  const { first, last } = typeof at === 'bigint' ? { first: at, last: at } : at
  return { isCertain: false, ...trace, servers: inOrder(servers), range: { first, last } }
}

export const fault: typeof finding = (servers, at, trace) =>
  finding(servers, at, { ...trace, isCertain: true })
