/** Lines of zoo.cfg with which conformance cases force rare events to happen soon: log rolls, snapshots, purges, reaping, DIFF or SNAP. */

/** A new log and a snapshot after at most ten transactions. Each log reserves 16 KB instead of 64 MB. */
export const rolling: readonly string[] = ['snapCount=10', 'preAllocSize=16']

/** A purge at each start (FILES-12). */
export const purging: readonly string[] = ['autopurge.purgeInterval=1', 'autopurge.snapRetainCount=3']

/** A snapshot after 50 to 100 transactions: the suite can cause one soon, and a few later writes cause none. */
export const snapshotting: readonly string[] = ['snapCount=100', 'preAllocSize=16']

/** How often a server with {@link reaping} looks for containers and TTL nodes, in milliseconds (SERVICE-60). */
export const reapingInterval = 200
export const reaping: readonly string[] = [`znode.container.checkIntervalMs=${reapingInterval}`]

export const localSessions = ['localSessionsEnabled=true', 'localSessionsUpgradingEnabled=true']

/** BROADCAST-33: the committed log has all writes of a batch. */
export const alwaysDiff = ['commitLogCount=50000']
export const alwaysSnap = ['forceSnapshotSync=true']
