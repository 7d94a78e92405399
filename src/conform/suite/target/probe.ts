/** Feature detection before the cases, for `open-target.ts`: infers the features, limits and settings of the server under test from its replies. */
import { ErrorCode } from '../../../../spec/vocabulary/index.js'
import { defaultSettings } from '../../../../spec/tree/default-settings.js'
import { askWithin, NoAnswer } from '../ask-within.js'
import { rarerFeatures } from '../case-rarity.js'
import { quotas } from '../case-paths.js'
import { creation } from '../suite-root.js'
import { UnusableTarget } from '../../io/unusable-target.js'
import { connect, disconnect } from '../suite-sessions.js'
import { allowsHarm, type TargetOptions } from '../run/options.js'
import type { SessionIds } from '../oracle/session-ids.js'
import { DeviationError, deviationOf } from '../oracle/deviation.js'
import type { Result } from '../result.js'
import { failedProbe } from './failed-probe.js'
import type { SessionBounds } from './session-bounds.js'
import { detectZxidOffsets, reportOffsets } from './zxid-offsets.js'
import { detectBehaviour, notifiesOfUnreadable, behaviourOf, refusesCheck } from './releases.js'
import { withLimit } from '../with-limit.js'
import { type Address, type Feature, openTo, type Target } from './target.js'
import { causesByFeature, listAnsweredReads, type OperationTrials } from './try-operations.js'
import { executesClose } from './try-sessions.js'
import type { Measurements } from './behaviours.js'

/** What is already known about a target. */
interface ProbeFindings {
  readonly addresses: readonly Address[]
  /** A znode of the suite's own. */
  readonly root: string
  readonly tried: OperationTrials
  readonly bounds: SessionBounds['bounds']
  /** Only ordinary requests may be sent. */
  readonly isOrdinaryOnly: boolean
  readonly measured: Measurements
  /** The number of connections that it accepts. */
  readonly connections: number
  /** Time limit for answers, in milliseconds. */
  readonly replyTimeout: number
}

export async function probe(
  { addresses, root, tried, bounds, connections, replyTimeout, isOrdinaryOnly, measured }: ProbeFindings,
  options: TargetOptions,
): Promise<{ readonly target: Target; readonly faults: readonly Result[] }> {
  const { release, configured = {}, variantSpec } = options
  const isGuarded = !allowsHarm(options)
  const address = addresses[0]!
  const missing = new Set([...tried.missing, ...(isOrdinaryOnly ? rarerFeatures : [])])
  const isMissing = (...names: Feature[]) => names.some((each) => missing.has(each) || tried.faults.has(each))
  if (isMissing('create', 'quotas') || (!isGuarded && (await hasNoQuotas(address, root, replyTimeout))))
    missing.add('quotas')
  const [detected, isEnforced, unreadable, isCheckRefused] = await Promise.all([
    release === undefined
      ? askOrDefault({}, () =>
          detectBehaviour(address, root, isMissing, replyTimeout, measured, variantSpec?.variant),
        )
      : {},
    configured.enforceQuota === undefined && !isGuarded && !isMissing('quotas')
      ? askOrDefault(undefined, () => enforcesQuota(address, `${root}/limited`, replyTimeout))
      : undefined,
    !isMissing('create', 'exists') &&
      askOrDefault(false, () => notifiesOfUnreadable(address, `${root}/unreadable`, replyTimeout, measured)),
    !isGuarded && !isMissing('multi') && !isOrdinaryOnly
      ? askOrDefault(undefined, () => refusesCheck(address, `${root}/none`, replyTimeout))
      : undefined,
  ])
  Object.assign(measured.behaviours, detected, detectReconfig(tried), {
    ...(isEnforced !== undefined && { enforceQuota: isEnforced }),
    ...(isCheckRefused !== undefined && { refusesCheck: isCheckRefused }),
  })
  const behaviour = { ...behaviourOf(release ?? '3.8'), ...detected }
  const settings = {
    ...defaultSettings,
    extendedTypes: !missing.has('ttl'),
    ...bounds,
    enforceQuota: configured.enforceQuota ?? isEnforced ?? false,
    superDigest: configured.superDigest ?? null,
    ...(configured.ensembleAuthName === undefined ? {} : { ensembleNames: [configured.ensembleAuthName] }),
    tellsUnreadable: unreadable,
    refusesCheck: isCheckRefused ?? false,
    ...detectReconfig(tried),
    ...behaviour,
  }
  const faulty = causesByFeature(tried)
  const closesSilently =
    tried.faults.get('closeSession')?.deviation?.rule === 'SERVICE-12' &&
    !isMissing('create', 'ephemerals') &&
    (await askOrDefault(false, () => executesClose(address, root, replyTimeout)))
  const zxidOffsets = isMissing('create', 'exists')
    ? []
    : await askOrDefault([], () =>
        detectZxidOffsets(addresses, root, listAnsweredReads(tried, root), replyTimeout),
      )
  const known = {
    address,
    addresses,
    settings,
    keepsWatchesByMode: behaviour.keepsWatchesByMode,
    connections,
    isGuarded,
    measured,
  }
  const hasOffsets = zxidOffsets.length > 0
  return {
    target: {
      ...known,
      clientAddress: findClientAddress(tried),
      missing,
      faulty,
      closesSilently,
      ...(hasOffsets && { zxidOffsets }),
    },
    faults: hasOffsets ? [reportOffsets(zxidOffsets)] : [],
  }
}

/** ACL-12: the cases of `whoAmI` report an answer that is no address. */
function findClientAddress({ replies }: OperationTrials): string {
  const { result } = replies.get('whoAmI') ?? {}
  const own =
    result?.op === 'whoAmI' ? result.clientInfo.find(({ authScheme }) => authScheme === 'ip') : undefined
  return /^(\d+(\.\d+){3}|[\da-f]*:[\da-f:.]+(%.+)?)$/i.exec(own?.user ?? '')?.[0] ?? '127.0.0.1'
}

/** SERVICE-36: any other answer comes from an ensemble whose members can change. */
function detectReconfig({ replies }: OperationTrials): { readonly reconfigEnabled?: boolean } {
  const err = replies.get('reconfig')?.err
  return err === undefined ? {} : { reconfigEnabled: err !== ErrorCode.ReconfigDisabled }
}

/** Runs a probe, and returns `usual` if the server doesn't answer it. A case will report that fault. */
async function askOrDefault<T>(usual: T, ask: () => Promise<T>): Promise<T> {
  try {
    return await ask()
  } catch (error) {
    if (error instanceof NoAnswer || error instanceof UnusableTarget) return usual
    throw error
  }
}

/** Quotas exist if their znodes can be created. */
async function hasNoQuotas(address: Address, root: string, replyTimeout: number): Promise<boolean> {
  return askOrDefault(true, async () => {
    const client = await connect(address, undefined, replyTimeout)
    const { err } = await askWithin(client, creation(quotas + root), replyTimeout)
    await disconnect(client)
    return err !== ErrorCode.Ok
  })
}

/** TREE-92: whether a hard limit of one znode prevents a second one. */
async function enforcesQuota(address: Address, path: string, replyTimeout: number): Promise<boolean> {
  const client = await connect(address, undefined, replyTimeout)
  const make = (at: string, text?: string) => askWithin(client, creation(at, text), replyTimeout)
  await make(path)
  await make(quotas + path)
  await make(`${quotas}${path}/zookeeper_limits`, 'countHardLimit=1')
  await make(`${quotas}${path}/zookeeper_stats`)
  const { err } = await make(`${path}/second`)
  await disconnect(client)
  return err === ErrorCode.QuotaExceeded
}

/** WIRE-18: the limit if `maxClientCnxns` is known, without the suite's own connection. */
export const availableConnections = (max: number): number => (max === 0 ? Infinity : Math.max(1, max - 1))

/** Opens up to `wanted` connections and closes them. Returns how many the target accepted: at least 1, Infinity for all. */
export async function countAcceptedConnections(
  address: Address,
  wanted: number,
  replyTimeout: number,
  sessionIds: SessionIds,
  report: (fault: Result) => void,
): Promise<number> {
  const tried = await Promise.all(
    Array.from({ length: wanted }, () => connect(address, undefined, replyTimeout).catch(() => undefined)),
  )
  try {
    for (const client of tried) if (client !== undefined) sessionIds.add(client.sessionId)
  } catch (error) {
    if (!(error instanceof DeviationError)) throw error
    report(
      failedProbe('concurrent sessions have different ids', 'probe', deviationOf(error, undefined), [
        `> a{1..${wanted}}: connect`,
      ]),
    )
  }
  // A server may accept a connection and close it a moment later.
  const accepted = tried.filter((client) => client !== undefined).filter(({ isClosed }) => !isClosed)
  await Promise.all(accepted.map(disconnect))
  return accepted.length === wanted ? Infinity : Math.max(1, accepted.length)
}

/** SESSION-92: tests whether a new session is local, which another server then refuses. */
export async function hasLocalSessions([one, other]: readonly Address[], timeout: number): Promise<boolean> {
  const client = await connect(one!, undefined, timeout)
  const { sessionId, passwd } = client
  const again = await openTo(other!).catch(() => undefined)
  const response =
    again &&
    (await withLimit(
      again.greet({ sessionId, passwd }).catch(() => undefined),
      timeout,
    ))
  again?.destroy()
  await disconnect(client)
  return (response?.timeOut ?? 0) === 0
}
