/** Plain types of the data model: the tree, clients, and the result of a request. */
import type { Acl, Bytes, Id, Request, Result, SessionId, Zxid } from '../vocabulary/index.js'

/** A znode. The tree is a map from path to znode, so a znode doesn't list its children. */
export interface Znode {
  readonly data: Bytes | null
  readonly acl: readonly Acl[]
  readonly czxid: Zxid
  readonly mzxid: Zxid
  readonly pzxid: Zxid
  readonly ctime: number
  readonly mtime: number
  readonly version: number
  readonly cversion: number
  readonly aversion: number
  readonly ephemeralOwner: bigint
}

/** The tree: every znode by its path; immutable. */
export type Tree = ReadonlyMap<string, Znode>

/** The client of a request: its session, and the identities that its connection has proved. */
export interface Requester {
  readonly sessionId: SessionId
  readonly identities: readonly Id[]
}

/** The configuration that the rules depend on (`zoo.cfg`). */
export interface Settings {
  /** `skipACL=yes`. */
  readonly skipAcl: boolean
  /** `extendedTypesEnabled`: whether TTL nodes exist. */
  readonly extendedTypes: boolean
  /** `enforceQuota`: whether hard quotas refuse. */
  readonly enforceQuota: boolean
  /** `znode.container.maxNeverUsedIntervalMs`: the age at which a container that never had a child can be reaped; 0 or absent: never. */
  readonly neverUsedInterval?: number
  /** `enforce.auth.schemes`, if `enforce.auth.enabled` is set: a client has to prove an identity of one of these schemes (WIRE-58). */
  readonly enforcedSchemes?: readonly string[]
  /** The schemes whose ids are users: `digest` by default (ACL-11). */
  readonly userSchemes?: readonly string[]
  /** `letAnySaslUserDoX` (ACL-24). */
  readonly anySaslUser?: string
  /** `ensembleAuthName`, if the scheme `ensemble` is offered; empty for any name (ACL-34). */
  readonly ensembleNames?: readonly string[]
  /** `allowSaslFailedClients` (AUTHENTICATION-41). */
  readonly allowsFailed?: boolean
  /** The values of `superUser` and `superUser.NAME` (AUTHENTICATION-23). */
  readonly superUsers?: readonly string[]
  /** The super user's digest (`user:base64(sha1(user:password))`), if there is one. */
  readonly superDigest: string | null
  readonly tickTime: number
  readonly minSessionTimeout: number
  readonly maxSessionTimeout: number
  /** Apache's releases before 3.8.4 and 3.9.2: watches fire for znodes that the client may not read (WATCHER-39). */
  readonly tellsUnreadable?: boolean
  /** From 3.9.0 on: a connection can have a watch of each mode on a path (WATCHER-12). */
  readonly keepsWatchesByMode?: boolean
  /** With `keepsWatchesByMode`: checking and removing watches still succeeds where it does in 3.8 (WATCHER-53). */
  readonly findsAnyWatch?: boolean
  /** With `findsAnyWatch`: the types 1 and 2 remove half of a persistent or recursive watch (WATCHER-54). */
  readonly removesHalves?: boolean
  /** From 3.9.0 on: a notification's header has the zxid of the write that fired it (WATCHER-37), not -1 (WATCHER-92). */
  readonly tellsZxid?: boolean
  /** From 3.8.4 and 3.9.2 on: `exists` needs READ too (TREE-72). */
  readonly existsNeedsRead?: boolean
  /** From 3.8.7 and 3.9.6 on: the notifications of `setWatches` need READ too (WATCHER-67). */
  readonly missedNeedsRead?: boolean
  /** From 3.8.2 on: a creation in a multi keeps its type unless its flags ask for another (TREE-82). */
  readonly multiKeepsTypes?: boolean
  /** From 3.9.4 on: an `ip` entry can have an IPv6 address (ACL-43). */
  readonly takesIpv6?: boolean
  /** From 3.8.5 and 3.9.3 on: a `check` outside a multi is an unknown operation (WIRE-54). */
  readonly refusesCheck?: boolean
  /** Whether `request_throttle_max_requests` and `throttled_op_wait_time` are both set (WIRE-80). */
  readonly throttlesRequests?: boolean
  /** `reconfigEnabled` (SERVICE-36). */
  readonly reconfigEnabled?: boolean
  /** `localSessionsEnabled`, of a member of an ensemble (SESSION-90). */
  readonly localSessions?: boolean
  /** `localSessionsUpgradingEnabled` (SESSION-96). */
  readonly localSessionsUpgrading?: boolean
}

/** The service's own deletion of a znode that may be reaped (SERVICE-60). Clients can't send it. */
export interface Reaping {
  readonly op: 'reap'
  readonly path: string
}

/** A request with everything that its checks need. */
export interface Asked {
  readonly tree: Tree
  readonly request: Request | Reaping
  readonly by: Requester
  readonly settings: Settings
  /** The tree whose counts decide about quotas, if it is another: for a part of a multi the one before the multi (TREE-92). */
  readonly counted?: Tree
  /** The decision of the machine `permission`; the spec's by default. */
  readonly isPermitted?: Check
}

export type Check = (asked: Asked) => boolean

/** A change that can fire watches. */
export interface Change {
  readonly type: 'created' | 'deleted' | 'dataChanged' | 'childrenChanged'
  readonly path: string
}

/** A change, and the ACL that decides who is notified. */
export interface ZnodeChange extends Change {
  /** The ACL of the changed znode; for a deleted one, its last (WATCHER-39). */
  readonly acl: readonly Acl[]
}

/** The result of a request: an error or an answer, the new tree, and the changes in order. */
export interface Evaluation {
  readonly tree: Tree
  readonly err: number
  readonly result?: Result
  readonly changes: readonly ZnodeChange[]
  /** The rule that decided. */
  readonly rule: string
}

/** The error of a request that fails a check, and the check's rule. */
export type Refusal = Pick<Evaluation, 'err' | 'rule'>

/** A place in the order of writes, and its time in milliseconds since 1970. */
export interface At {
  readonly zxid: Zxid
  readonly now: number
}

/** Evaluates a request that reads or writes the tree, at a zxid and a time. */
export type Evaluate = (
  tree: Tree,
  request: Request | Reaping,
  by: Requester,
  at: At,
  settings: Settings,
) => Evaluation
