/** The data and settings with which a server begins to lead, for `leader-service.ts` and for its trace. */
import type { LeaderOptions } from '../../core/broadcast/hosted/leader-host.js'
import { makeZxid } from '../../core/tree/zxid.js'
import { isFromReconfig } from '../config/ensemble-config.js'
import type { RoleParts } from './role.js'

export function buildLeaderOptions({
  config,
  configuration,
  data,
  limits,
  members,
}: RoleParts): LeaderOptions {
  return {
    acceptedEpoch: data.epochs.accepted,
    currentEpoch: data.epochs.current,
    lastZxid: data.tree.lastProcessedZxid,
    sid: members.sid,
    quorums: members.quorums,
    committedLog: data.committedLog,
    tickTime: config.tickTime,
    initLimit: config.initLimit,
    syncLimit: config.syncLimit,
    config: (epoch) => configuration.ofLeader(makeZxid(epoch)), // BROADCAST-101
    get configVersion() {
      return configuration.latestWithSameVoters
    },
    get lastReconfig() {
      return configuration.lastReconfig
    },
    forceSnapSync: config.forceSnapshotSync,
    maxSnapshots: config.maxConcurrentSnapSyncs,
    backlogLimit: limits.learnerBacklog,
    stallTimeout: limits.stallMs,
  }
}

export function traceBeginning(
  { config, configuration, trace }: RoleParts,
  { acceptedEpoch, currentEpoch, lastZxid, committedLog }: LeaderOptions,
): void {
  const { version, seen, overridden } = configuration
  trace?.leaderBegins(
    {
      acceptedEpoch,
      currentEpoch,
      lastZxid,
      ...(config.reconfigEnabled || isFromReconfig(seen)
        ? { configVersion: version, seenVersion: seen.version ?? 0n, reconfigEnabled: config.reconfigEnabled }
        : {}),
      ...(!config.reconfigEnabled && overridden > 0n ? { adoptsAfter: overridden } : {}),
      ...(config.forceSnapshotSync ? { forceSnapSync: true } : {}),
    },
    committedLog.toArray().map(({ header }) => header.zxid),
    config,
  )
}
