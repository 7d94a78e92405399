/**
 * A smoke test before the conformance cases: tries each operation once, on its own connection. A missing or broken operation is reported once,
 * and the cases that need it are skipped.
 */
import {
  ErrorCode,
  extensions,
  openAcl,
  type Reply,
  type Request,
} from '../../../../spec/vocabulary/index.js'
import { isWriteRequest } from '../../../../spec/service/serve-requests.js'
import { formatError } from '../../../compare/traces/format-event.js'
import { askWithin, failing, missingOperation, NoAnswer, noAnswerOf } from '../ask-within.js'
import { purpose } from '../suite-root.js'
import { UnusableTarget } from '../../io/unusable-target.js'
import type { Supervisor } from '../run/supervisor.js'
import type { Result } from '../result.js'
import { connect, disconnect } from '../suite-sessions.js'
import { type Address, type Feature, features } from './target.js'
import { withLimit } from '../with-limit.js'
import type { Failure } from './target-servers.js'
import { codeOf } from '../oracle/failure-code.js'
import type { Client } from '../../../client/recording-client.js'
import { featuresOfRequest } from './features-of.js'
import { findLocalZxids } from './local-zxids.js'
import { failedProbe } from './failed-probe.js'
import { tryResumption } from './try-sessions.js'
import { sampleRequest } from '../../../compare/scenario/sample-request.js'

const data = new Uint8Array()
const watches = { relativeZxid: 0n, dataWatches: [], existWatches: [], childWatches: [] }

/** No server accepts these as addresses of an ensemble's members. */
const members = { joiningServers: null, leavingServers: null, newMembers: 'x' }

/**
 * The request that tests whether a feature exists. Only `reconfig` could change something outside the suite's znode.
 * @param path a znode of the suite's own
 */
const probes: Partial<Record<Feature, (path: string) => Request>> = {
  ping: () => ({ op: 'ping' }),
  exists: (path) => ({ op: 'exists', path, watch: false }),
  getData: (path) => ({ op: 'getData', path, watch: false }),
  // The znode keeps its data, by which a later run recognizes what a killed one has left.
  setData: (path) => ({ op: 'setData', path, data: purpose, version: -1 }),
  getChildren: (path) => ({ op: 'getChildren', path, watch: false }),
  getChildren2: (path) => ({ op: 'getChildren2', path, watch: false }),
  delete: (path) => ({ op: 'delete', path: `${path}/none`, version: -1 }),
  sync: (path) => ({ op: 'sync', path }),
  getACL: (path) => ({ op: 'getACL', path }),
  setACL: (path) => ({ op: 'setACL', path, acl: openAcl, version: -1 }),
  auth: () => ({ op: 'auth', authType: 0, scheme: 'digest', auth: Buffer.from('zoospec:conform') }),
  multi: (path) => ({
    op: 'multi',
    ops: [{ op: 'create', path: `${path}/multi`, data, acl: openAcl, flags: 0 }],
  }),
  setWatches: () => ({ op: 'setWatches', ...watches }),
  closeSession: () => ({ op: 'closeSession' }),
  create2: (path) => ({ op: 'create2', path: `${path}/create2`, data, acl: openAcl, flags: 0 }),
  sasl: () => ({ op: 'sasl', token: Buffer.from('token') }),
  reconfig: () => ({ op: 'reconfig', ...members, curConfigId: -1n }),
  containers: (path) => ({ op: 'createContainer', path: `${path}/container`, data, acl: openAcl, flags: 4 }),
  ttl: (path) => ({ op: 'createTTL', path: `${path}/ttl`, data, acl: openAcl, flags: 5, ttl: 3_600_000n }),
  persistentWatches: (path) => ({ op: 'addWatch', path, mode: 0 }),
  removeWatches: (path) => ({ op: 'removeWatches', path, type: 3 }),
  multiRead: (path) => ({ op: 'multiRead', ops: [{ op: 'getData', path, watch: false }] }),
  getEphemerals: (prefixPath) => ({ op: 'getEphemerals', prefixPath }),
  getAllChildrenNumber: (path) => ({ op: 'getAllChildrenNumber', path }),
  whoAmI: () => ({ op: 'whoAmI' }),
  // An extension may be a write, so it gets a path of its own.
  ...Object.fromEntries(extensions.map((op) => [op, (path: string) => sampleRequest(op, `${path}/${op}`)])),
}

/** Features of all servers since ZooKeeper 3.4, whose absence is an error. Others are optional. */
const expected: readonly Feature[] = [
  ...(['create', 'delete', 'exists', 'getData', 'setData', 'getChildren', 'ping', 'closeSession'] as const),
  ...(['getChildren2', 'sync', 'getACL', 'setACL', 'auth', 'multi', 'setWatches'] as const),
]

/** Features that the suite itself needs, or by which it detects behaviours. They are tried whichever cases are selected. */
const own: readonly Feature[] = [
  ...(['ping', 'exists', 'getData', 'getChildren', 'delete', 'setACL'] as const),
  ...(['ttl', 'persistentWatches', 'whoAmI'] as const),
  ...(['setData', 'removeWatches', 'setWatches', 'multi', 'create2'] as const),
]

export interface OperationTrials {
  /** Optional features that the target lacks. */
  readonly missing: ReadonlySet<Feature>
  /** Required features that are missing, and others that are faulty. */
  readonly faults: ReadonlyMap<Feature, Result>
  readonly replies: ReadonlyMap<Feature, Reply>
  readonly failures: ReadonlyMap<Feature, NoAnswer>
}

/** A request of each kind that has been answered with the zxid of the last write (SERVICE-30). */
export const listAnsweredReads = ({ replies }: OperationTrials, path: string): readonly Request[] =>
  [...replies.keys()]
    .map((feature) => probes[feature]!(path))
    .filter((request) => !isWriteRequest(request) && request.op !== 'auth' && request.op !== 'sasl')

export const causesByFeature = ({ faults }: OperationTrials): ReadonlyMap<Feature, string> =>
  new Map([...faults].map(([name, { deviation }]) => [name, deviation!.cause!]))

export interface TryOptions {
  readonly address: Address
  /** The suite's znode. */
  readonly root: string
  /** Known errors of `create`. */
  readonly creation: NoAnswer | undefined
  readonly without: readonly Feature[]
  /** Features that must not be tried. */
  readonly untried: readonly Feature[]
  /** The features that the chosen cases need; all by default. */
  readonly needed: ReadonlySet<Feature> | undefined
  /** Time limit for answers, in milliseconds. */
  readonly replyTimeout: number
}

/** @param earlier its operations are not tried again */
export async function tryOperations(
  supervisor: Supervisor,
  options: TryOptions,
  earlier?: OperationTrials,
): Promise<OperationTrials> {
  const { needed, root, without, creation } = options
  const missing = new Set(earlier?.missing ?? without)
  const failures = new Map<Feature, NoAnswer>(earlier?.failures)
  const replies = new Map<Feature, Reply>(earlier?.replies)
  /** The operations that were unanswered when the server was lost. */
  const suspects = new Map<Feature, string>()
  if (creation !== undefined && !missing.has('create')) failures.set('create', creation)
  const isFine = (tried: Reply | NoAnswer) => !(tried instanceof NoAnswer)
  const attempt = async (feature: Feature, finish: () => void): Promise<void> => {
    const request = probes[feature]!(root)
    const { value, failure } = await supervisor.runProbe(
      () => askOnNewConnection(options, request).finally(finish),
      isFine,
    )
    if (failure?.isPermanent === true) suspects.set(feature, request.op)
    const found = failure === undefined ? value! : endedBy(request.op, failure)
    const wrong = wrongOf(found, request.op, expected.includes(feature))
    if (wrong !== undefined) failures.set(feature, wrong)
    else if (found instanceof NoAnswer || isUnknown(found) || isByMechanism(feature, found))
      missing.add(feature)
    else replies.set(feature, found)
  }
  const trying: Promise<void>[] = []
  for (const feature of Object.keys(probes) as Feature[]) {
    if (supervisor.lost !== undefined) break
    if (options.untried.includes(feature) || replies.has(feature) || failures.has(feature)) continue
    if (missing.has(feature) || !(own.includes(feature) || (needed?.has(feature) ?? true))) continue
    // Probes run in turn, so that a crash can be attributed. After 1/25 of the timeout, the next one starts anyway.
    const isHeard = new Promise<true>((resolve) => trying.push(attempt(feature, () => resolve(true))))
    if ((await withLimit(isHeard, options.replyTimeout / 25)) === true) await trying.at(-1)
  }
  await Promise.all(trying)
  if (suspects.size > 1) {
    const cause = `the server ${supervisor.lost!.text} while ${[...suspects.values()].join(', ')} were tried`
    for (const feature of suspects.keys())
      failures.set(feature, new NoAnswer('WIRE-44', failures.get(feature)!.code, cause, { cause }))
  }
  const faults = new Map(faultsOf(failures, replies.size === 0))
  const resumption = earlier?.faults.get('resumption')
  if (resumption !== undefined) faults.set('resumption', resumption)
  if (
    earlier === undefined &&
    replies.size > 0 &&
    supervisor.lost === undefined &&
    !missing.has('resumption')
  ) {
    const fault = await tryResumption(options.address, options.replyTimeout).catch(refusalOf)
    if (fault !== undefined && !(fault instanceof NoAnswer)) faults.set('resumption', fault)
  }
  return { missing, faults, replies, failures }
}

/** Makes the reads faulty that take a zxid on one member only, so that no case sends them. @param clients one for each member */
export async function tryOnMembers(
  tried: OperationTrials,
  clients: readonly Client[],
  { root, replyTimeout }: Pick<TryOptions, 'root' | 'replyTimeout'>,
): Promise<OperationTrials> {
  if (
    clients.length === 1 ||
    !tried.replies.has('exists') ||
    tried.faults.has('create') ||
    tried.missing.has('sequential')
  )
    return tried
  const found = await findLocalZxids(clients, root, listAnsweredReads(tried, root), replyTimeout).catch(
    noAnswerOf,
  )
  if (found instanceof NoAnswer || found.length === 0) return tried
  const [replies, failures] = [new Map(tried.replies), new Map(tried.failures)]
  for (const read of found) {
    const feature = featuresOfRequest(read)[0]!
    const why = `after ${read.op} on one member, that member shows a greater czxid for a new znode than the others`
    replies.delete(feature)
    failures.set(
      feature,
      new NoAnswer('SERVICE-20', 'local-zxid', why, { problem: "members' zxids diverge after" }),
    )
  }
  return { ...tried, replies, failures, faults: new Map([...tried.faults, ...faultsOf(failures, false)]) }
}

/** Whether the server has a SASL mechanism. `sasl` then counts as missing, since its cases have no credentials. */
const isByMechanism = (feature: Feature, { err, result }: Reply): boolean =>
  feature === 'sasl' && (err !== ErrorCode.Ok || (result?.op === 'sasl' && result.token !== null))

const endedBy = (op: string, { code, text }: Failure): NoAnswer =>
  new NoAnswer('WIRE-44', `${code} ${op}`, `${op}: the server ${text}`, {
    cause: `the server ${text} while ${op} was tried alone`,
  })

/** What is wrong with an operation's result; undefined if it is correct, or the operation is optional and missing. */
function wrongOf(found: Reply | NoAnswer, op: string, isExpected: boolean): NoAnswer | undefined {
  if (found instanceof NoAnswer) return isExpected || found.rule !== 'SERVICE-12' ? found : undefined
  if (!isExpected || found.err === (op === 'delete' ? ErrorCode.NoNode : ErrorCode.Ok)) return undefined
  return found.err === ErrorCode.Unimplemented ? missingOperation(op) : failing(op, formatError(found.err))
}

/** Some servers have a general error for operations that they don't know. */
const isUnknown = ({ err }: Reply): boolean => err === ErrorCode.Unimplemented || err === ErrorCode.APIError

/** @param isMute nothing that was tried is answered */
function faultsOf(failures: ReadonlyMap<Feature, NoAnswer>, isMute: boolean): ReadonlyMap<Feature, Result> {
  const causeOf = ({ problem, cause, message }: NoAnswer): string => {
    if (problem === undefined) return cause ?? message
    const alike = [...failures].filter(([, each]) => each.problem === problem)
    if (isMute && alike.length === failures.size) return `${problem} anything but the handshake`
    return `${problem} ${alike.map(([feature]) => feature).join(', ')}`
  }
  return new Map(
    [...failures].map(([feature, failure]) => [feature, faultOf(feature, failure, causeOf(failure))]),
  )
}

async function askOnNewConnection(
  { address, replyTimeout }: TryOptions,
  request: Request,
): Promise<Reply | NoAnswer> {
  const client = await connect(address, undefined, replyTimeout).catch(refusalOf)
  if (client instanceof NoAnswer) return client
  try {
    return await askWithin(client, request, replyTimeout).catch(noAnswerOf)
  } finally {
    if (request.op === 'closeSession') client.destroy()
    else await disconnect(client)
  }
}

function refusalOf(error: unknown): NoAnswer {
  if (error instanceof UnusableTarget)
    return new NoAnswer('SERVICE-10', `no-session ${codeOf(error)}`, error.message)
  throw error
}

/** A faulty operation as the result of a case. */
function faultOf(feature: Feature, { rule, code, message }: NoAnswer, cause: string): Result {
  const [op = ''] = features[feature].split(', ')
  const allowed = [
    `${code === 'local-zxid' ? 'the same zxids on all members' : 'a reply'} (--without ${feature} skips the cases that need it)`,
  ]
  return failedProbe(
    `${op} is answered`,
    'try-operations',
    { rule, code, why: message, allowed, cause },
    [`> a: ${op}`],
    feature,
  )
}
