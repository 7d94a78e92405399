/**
 * The first and last event of a `--trace`. The first has the server's settings, sessions and znodes, so that a validator can
 * start the spec in the same state.
 */
import type { SessionId } from '../../spec/vocabulary/index.js'
import { demandedSchemes } from './config/check-access.js'
import { acceptsTls, behaviourOf, type ServerConfig, sessionTimeouts } from './config/config.js'
import { passwordOf } from '../core/session/password.js'
import type { Tracer } from './trace/trace-event.js'
import type { DataTree } from '../core/tree/data-tree.js'
import type { RecoveredZnode } from './trace/client-input.js'

/** A member's part in its ensemble while it serves. */
interface ServingRole {
  readonly role: 'leading' | 'following' | 'observing'
  /** The leader's epoch, which the next zxids have. */
  readonly epoch: number
}

/**
 * @param sessions the timeout of each session
 * @param isFresh whether the data directory is new, so that the spec's initial tree applies
 * @param member undefined on a standalone server
 */
export function startTrace(
  tracer: Tracer,
  config: ServerConfig,
  tree: DataTree,
  sessions: ReadonlyMap<SessionId, number>,
  isFresh: boolean,
  time: number,
  member?: ServingRole,
): void {
  const { min, max } = sessionTimeouts(config)
  const { skipAcl, extendedTypes, enforceQuota, superDigest, tickTime } = config
  const settings = {
    skipAcl,
    extendedTypes,
    enforceQuota,
    ...behaviourOf(config),
    ...authentication(config),
    ...(config.reconfigEnabled ? { reconfigEnabled: true } : {}),
    ...(config.requestThrottleMaxRequests !== 0 && config.throttledOpWaitTime !== 0
      ? { throttlesRequests: true }
      : {}),
    neverUsedInterval: config.containerMaxNeverUsedIntervalMs,
    superDigest,
    tickTime,
    minSessionTimeout: min,
    maxSessionTimeout: max,
  }
  tracer({
    time,
    subsystem: 'service',
    instance: 'server',
    input: {
      type: 'start',
      settings,
      ...member,
      zxid: tree.lastWriteZxid,
      sessions: [...sessions].map(([sessionId, timeOut]) => ({
        sessionId,
        timeOut,
        passwd: passwordOf(sessionId),
      })),
      ...(isFresh ? {} : { nodes: nodesOf(tree) }),
    },
  })
}

/** The settings that decide who a client is, as far as they aren't the defaults. */
function authentication(config: ServerConfig) {
  const { lacksDigest, jaasFile, anySaslUser, allowSaslFailedClients, saslSuperUsers } = config
  const enforcedSchemes = demandedSchemes(config)
  const userSchemes = [
    ...(lacksDigest ? [] : ['digest']),
    ...(jaasFile === null ? [] : ['sasl']),
    ...(acceptsTls(config) ? ['x509'] : []),
  ]
  return {
    ...(enforcedSchemes === undefined ? {} : { enforcedSchemes }),
    ...(userSchemes.join() === 'digest' ? {} : { userSchemes }),
    ...(anySaslUser === null ? {} : { anySaslUser }),
    ...(config.hasEnsembleScheme ? { ensembleNames: config.ensembleNames } : {}),
    ...(allowSaslFailedClients ? { allowsFailed: true } : {}),
    ...(saslSuperUsers.length === 0 ? {} : { superUsers: saslSuperUsers }),
  }
}

/** The server has stopped serving, after its last reply. */
export function stopTrace(tracer: Tracer | undefined, time: number): void {
  tracer?.({ time, subsystem: 'service', instance: 'server', input: { type: 'stop' } })
}

/** Every znode by its path, as the spec has it. */
export function nodesOf(tree: DataTree): [string, RecoveredZnode][] {
  return [...tree.entries()].map(([path, node]) => {
    const { data, acl, czxid, mzxid, pzxid, ctime, mtime, version, creations, aversion, ephemeralOwner } =
      node
    // `cversion` is the number of children ever created, as in snapshots. A Stat's cversion is computed from it.
    const fields = {
      data,
      acl,
      czxid,
      mzxid,
      pzxid,
      ctime,
      mtime,
      version,
      cversion: creations,
      aversion,
      ephemeralOwner,
    }
    return [path === '' ? '/' : path, fields]
  })
}
