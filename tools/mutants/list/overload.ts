/** Mistakes in the server's limits. Each has a short schedule in which the simulation finds it. */
import type { Fault, Schedule } from '../../../src/simulate/ensemble/fault.js'
import type { AbusiveKind } from '../../../src/simulate/overload/abusive-loads.js'
import type { Mutant } from '../mutant.js'

export interface OverloadMutant extends Mutant {
  readonly schedule: Schedule
}

/** Seeds whose `jute.maxbuffer` is half of the unit of limits, the unit, and four times the unit. The last one also has slow disks. */
const seeds = { shortFrames: 7, usual: 1, longFrames: 62 }
/** With this seed, the paused leader checks its timeouts before it reads what has arrived meanwhile. */
const tickAfterPause = 3
const span = 8000
const sids = [1, 2, 3]

const abusive = (kind: AbusiveKind, count = 1): Fault[] =>
  sids.map((sid) => ({ type: 'rudeClients', kind, count, sid, for: span }))
const slowDisks = sids.map((sid): Fault => ({ type: 'slowDisk', sid, factor: 50, for: span }))
const slowLearner: Fault[] = [{ type: 'slowLearner', sid: 1, for: span }]
const pause: Fault[] = [{ type: 'pauseLeader', for: 2100 }]

/** Each group of faults begins a second after the one before. */
function schedule(seed: number, ...groups: (readonly Fault[])[]): Schedule {
  const faults = groups.flatMap((group, at) => group.map((fault) => ({ at: 2000 + 1000 * at, fault })))
  return { seed, servers: 3, observers: 0, clients: 1, duration: 2000 + span, overload: true, faults }
}

const mistakes: readonly OverloadMutant[] = [
  {
    id: 'reads-behind-a-write-unbounded',
    file: 'src/server/flow/admission.ts',
    find: 'if (this.admitsAnyRead(connection, isQueueHead))',
    replace: 'if (!isClear || this.admitsAnyRead(connection, isQueueHead))',
    rules: ['WIRE-84'],
    schedule: schedule(seeds.longFrames, abusive('readsBehindWrite')),
  },
  {
    id: 'events-keep-their-buffers',
    file: 'src/server/connection/connection-output.ts',
    find: "this.#isBufferKept = answer !== 'taken';",
    replace: '',
    rules: ['WIRE-84'],
    schedule: schedule(seeds.longFrames, abusive('stalledWatcher', 2), abusive('oneWrite', 3)),
  },
  {
    id: 'multi-read-copies-each-part',
    file: 'src/server/connection/output-writer.ts',
    find: 'value.length < worthSharing',
    replace: 'true',
    rules: ['WIRE-84'],
    schedule: schedule(seeds.usual, abusive('multiRead')),
  },
  {
    id: 'long-frames-need-no-share',
    file: 'src/server/flow/input-memory.ts',
    find: 'others + frame <= limits.input',
    replace: 'true',
    rules: ['WIRE-84'],
    schedule: schedule(seeds.longFrames, abusive('stalledSender', 8)),
  },
  {
    id: 'requests-counted-in-items',
    file: 'src/server/flow/admission.ts',
    find: "this.mustWait(connection, 'requests', isQueueHead) ? { waitsFor: 'requests' } : { weight }",
    replace: '{ weight }',
    rules: ['WIRE-84'],
    schedule: schedule(seeds.longFrames, abusive('longWrites', 10), slowDisks),
  },
  {
    id: 'snapshot-pieces-counted-in-items',
    file: 'src/server/storage/snapshot/snapshot-format.ts',
    find: 'writer.position >= memory.chunkSize',
    replace: 'false',
    rules: ['WIRE-84'],
    schedule: schedule(seeds.usual, abusive('longWrites', 4)),
  },
  {
    id: 'committed-log-counted-in-items',
    file: 'src/core/broadcast/committed-log.ts',
    find: 'this.totalBytes > this.limitBytes',
    replace: 'false',
    rules: ['WIRE-84'],
    schedule: schedule(seeds.usual, abusive('longWrites', 4)),
  },
  {
    id: 'end-of-session-exceeds-packets',
    file: 'src/server/limits.ts',
    find: 'packet: transaction + unit',
    replace: 'packet: frame + unit',
    rules: ['WIRE-87'],
    schedule: schedule(seeds.longFrames, abusive('ephemerals', 2)),
  },
  {
    id: 'expanded-acls-exceed-packets',
    file: 'src/core/tree/operations.ts',
    find: 'throw tooLong;',
    replace: 'return;',
    rules: ['WIRE-87'],
    schedule: schedule(seeds.usual, abusive('authAcls', 2)),
  },
  {
    id: 'identities-exceed-packets',
    file: 'src/server/ensemble/learner-links.ts',
    find: 'Math.floor(limits.packet / minIdentity)',
    replace: 'limits.identityCount / 4',
    rules: ['WIRE-87'],
    schedule: schedule(seeds.usual, abusive('identities', 2)),
  },
  {
    id: 'writes-outrun-a-learner',
    file: 'src/server/ensemble/leader-service.ts',
    find: 'this.links.slow.isCongested',
    replace: 'false',
    rules: ['WIRE-84', 'WIRE-87'],
    schedule: schedule(seeds.usual, slowLearner, abusive('longWrites', 10)),
  },
  {
    id: 'leader-drops-every-learner',
    file: 'src/server/ensemble/slow-learners.ts',
    find: 'isFollower && lag.hasFallenBehind(passedMs, sync, logged, this.leader)',
    replace: 'true',
    rules: ['WIRE-87'],
    schedule: schedule(seeds.usual, slowLearner),
  },
  {
    id: 'sessions-exceed-a-ping',
    file: 'src/server/ensemble/leader-link.ts',
    find: 'this.parts.limits.sessionsPerPing',
    replace: 'Infinity',
    rules: ['WIRE-87'],
    schedule: schedule(seeds.shortFrames, abusive('idle', 450).slice(0, 1)),
  },
  {
    id: 'slow-reader-taken-for-silent',
    file: 'src/server/server-context.ts',
    find: 'return this.parts.sessions.touch(',
    replace: 'return connection.input.backlog !== undefined || this.parts.sessions.touch(',
    rules: ['WIRE-86'],
    schedule: schedule(seeds.usual, abusive('slowReader')),
  },
  {
    id: 'held-client-taken-for-silent',
    file: 'src/server/flow/flow-control.ts',
    find: 'flow.silentMs <= this.limits.pauseGraceMs',
    replace: 'false',
    rules: ['WIRE-86'],
    schedule: schedule(seeds.longFrames, [...abusive('oneWrite'), ...abusive('longWrites', 10)], slowDisks),
  },
  {
    id: 'pause-taken-for-silence',
    file: 'src/server/core.ts',
    find: 'heardUntil ?? this.context.now()',
    replace: 'this.context.now()',
    rules: ['WIRE-86', 'SESSION-31'],
    schedule: schedule(tickAfterPause, abusive('idle'), pause, [], [], [], [], pause),
  },
]

export const overloadMutants: readonly OverloadMutant[] = mistakes.map((mutant) => ({
  ...mutant,
  tests: ['dist/test/simulate/overload.night.test.js'],
}))
