/** Mistakes that make a server wait without end. Each has a small schedule in which the simulation's liveness phase finds it. */
import type { Fault, Schedule } from '../../../src/simulate/ensemble/fault.js'
import type { ProbeKind } from '../../../src/simulate/liveness/probe-loads.js'
import type { Mutant } from '../mutant.js'

export interface LivenessMutant extends Mutant {
  readonly schedule: Schedule
}

const forever = 1_000_000
const sids = [1, 2, 3]

const probes = (kind: ProbeKind, count: number): Fault => ({
  type: 'probeClients',
  kind,
  count,
  sid: 1,
  for: forever,
})
const killLeader: Fault = { type: 'crash', sid: 3, kind: 'kill', for: forever }

/** Server 3 leads, and is outside the quorum. The seed's limits have a unit of 4 KiB, and frames of four units. */
function schedule(faults: readonly Fault[], { observers = 0, socketBuffer = 256 } = {}): Schedule {
  return {
    seed: 38,
    servers: 3,
    observers,
    clients: 1,
    duration: 1000,
    liveness: { quorum: [1, 2], socketBuffer },
    faults: faults.map((fault, at) => ({ at: 5000 + 1000 * at, fault })),
  }
}

/** All links fail twice, with an `initLimit` of hours. */
const repeatedOutages: Schedule = {
  ...schedule([]),
  duration: 70_000,
  liveness: {
    quorum: [1, 2],
    socketBuffer: 256,
    timing: { tickTime: 2000, initLimit: 30_000, syncLimit: 2 },
  },
  faults: [5000, 25_000].flatMap((at) =>
    sids.map((sid) => ({ at, fault: { type: 'isolate', sid, for: 6000 } })),
  ),
}

/** All disks are slow, and no leader would be faster. */
const slowDisks: Schedule = {
  ...repeatedOutages,
  faults: sids.map((sid) => ({ at: 5000, fault: { type: 'slowDisk', sid, factor: 600, for: 60_000 } })),
}

/** The writes begin a snapshot on each server, which never ends. Later the leader dies. */
const slowSnapshots: Schedule = {
  ...schedule([]),
  faults: [
    { at: 2000, fault: { type: 'slowHousekeeping', sids, delay: forever, for: forever } },
    { at: 3000, fault: probes('bulkWriter', 4) },
    { at: 30_000, fault: killLeader },
  ],
}

export const livenessExamples = {
  slowSnapshots,
  repeatedOutages,
  slowDisks,
  hungLeader: schedule([{ type: 'hungDisk', sid: 3, files: 'log', for: forever }]),
  slowObserver: schedule(
    [{ type: 'thinLink', sid: 4, direction: 'in', rate: 2048, for: forever }, probes('bulkWriter', 8)],
    { observers: 1 },
  ),
  // A longer `syncLimit` lengthens the phase, so that a dead reader's bound runs out in it.
  deadWaiter: {
    ...schedule([probes('steadyReader', 12), probes('dyingReader', 3)]),
    liveness: { quorum: [1, 2], socketBuffer: 256, timing: { tickTime: 2000, initLimit: 10, syncLimit: 10 } },
  },
  lateProgress: schedule([probes('pipeliningReader', 1)], { socketBuffer: 16_384 }),
  slowUploads: schedule([probes('slowUploader', 20)]),
  noLookups: schedule([{ type: 'failLookups', sids, delay: 0, for: forever }, killLeader]),
  droppedElectionLinks: schedule([{ type: 'dropConnections', sids, idle: 2500 }, killLeader]),
  restartedXids: schedule(Array.from({ length: 6 }, () => ({ type: 'restartXids', for: 20_000 }))),
}

const mistakes: readonly LivenessMutant[] = [
  {
    id: 'election-waits-for-housekeeping',
    file: 'src/server/ensemble/member-data.ts',
    find: 'await this.directory.log.close();',
    replace: 'await this.directory.log.close(); await this.directory.housekeeping.idle();',
    rules: ['BROADCAST-86'],
    schedule: slowSnapshots,
  },
  {
    id: 'writes-wait-for-a-snapshot',
    file: 'src/server/data-directory.ts',
    find: 'this.log.unlogged >= this.limits.unlogged',
    replace: 'this.log.unlogged >= this.limits.unlogged || this.snapshotMemory.oldVersions > 0',
    // The waiting writers are closed before the bound for a commit runs out.
    rules: ['WIRE-92', 'BROADCAST-86'],
    schedule: slowSnapshots,
  },
  {
    id: 'member-abstains-for-init-limit',
    file: 'src/server/ensemble/leader-search.ts',
    find: 'this.roleBegan + shortestRole',
    replace: 'this.roleBegan + this.options.config.initLimit * this.options.config.tickTime',
    rules: ['BROADCAST-86'],
    schedule: repeatedOutages,
  },
  {
    id: 'leader-resigns-for-any-slow-fsync',
    file: 'src/server/ensemble/ensemble-server.ts',
    find: 'this.clients.tick();',
    replace:
      'this.clients.tick(); if (this.role?.health && this.data.directory.fsyncs.pendingMs > 500 && this.mayIntervene()) this.resign();',
    rules: ['BROADCAST-87'],
    schedule: slowDisks,
  },
  {
    id: 'waiting-client-never-silent',
    file: 'src/server/connection/flow-state.ts',
    find: 'this.#silentMs += elapsed;',
    replace: ';',
    rules: ['SESSION-57'],
    schedule: livenessExamples.deadWaiter,
  },
  {
    id: 'unread-client-expires-unwarned',
    file: 'src/server/flow/flow-control.ts',
    find: 'flow.silentMs > session.timeout + this.limits.silenceMs',
    replace: 'false',
    rules: ['WIRE-86'],
    schedule: livenessExamples.deadWaiter,
  },
  {
    id: 'reader-is-never-retried',
    file: 'src/server/flow/flow-control.ts',
    find: 'this.retries.add(connection);',
    replace: "if (connection.awaits !== 'client') this.retries.add(connection);",
    rules: ['WIRE-92'],
    schedule: schedule([probes('pipeliningReader', 1)]),
  },
  {
    id: 'full-socket-taken-for-silence',
    file: 'src/server/connection/flow-state.ts',
    find: 'this.#readingMs > 0',
    replace: 'false',
    rules: ['WIRE-92'],
    schedule: livenessExamples.lateProgress,
  },
  {
    id: 'slow-uploads-never-yield',
    file: 'src/server/flow/input-memory.ts',
    find: 'flow.frameMs > this.limits.stallMs',
    replace: 'false',
    rules: ['WIRE-92'],
    schedule: livenessExamples.slowUploads,
  },
  {
    id: 'observer-awaited-forever',
    file: 'src/server/ensemble/slow-learners.ts',
    find: 'this.delays.set(sid, delay);',
    replace: '',
    rules: ['WIRE-92', 'BROADCAST-86'],
    schedule: livenessExamples.slowObserver,
  },
  {
    id: 'failed-lookup-clears-the-cache',
    file: 'src/server/ensemble/name-cache.ts',
    find: 'this.warn(host, reasonOf(error), last);',
    replace: 'this.answers.delete(host); throw error;',
    rules: ['BROADCAST-86'],
    schedule: livenessExamples.noLookups,
  },
  {
    id: 'reconnection-needs-no-barrier',
    file: 'src/server/replication/learner-replication.ts',
    find: 'this.reconnected.add(sessionId);',
    replace: ';',
    rules: ['SERVICE-26'],
    schedule: livenessExamples.restartedXids,
  },
]

export const livenessMutants: readonly LivenessMutant[] = mistakes.map((mutant) => ({
  ...mutant,
  tests: ['dist/test/simulate/liveness.long.test.js'],
}))
