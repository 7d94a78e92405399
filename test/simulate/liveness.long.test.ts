/** The server makes progress in one small schedule for each kind of endless wait. */
// runner: computes
import test from 'ava'
import { drawLivenessSchedule } from '../../src/simulate/ensemble/draw-schedule.js'
import type { Schedule } from '../../src/simulate/ensemble/fault.js'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import { livenessExamples } from '../../tools/mutants/list/liveness.js'

/** Drawn schedules that have found a fault. */
const regressions: Record<string, Schedule> = {
  starvedReaderOfFiveServers: drawLivenessSchedule(910268, {
    servers: 5,
    observers: 1,
    clients: 4,
    duration: 20000,
  }),
  starvedReaderWithBufferedReplies: drawLivenessSchedule(910037, {
    servers: 3,
    observers: 0,
    clients: 4,
    duration: 20000,
  }),
  starvedReadersInTurns: drawLivenessSchedule(910194, {
    servers: 3,
    observers: 1,
    clients: 4,
    duration: 20000,
  }),
  slowLeaderWithFullSockets: {
    seed: 731041,
    servers: 3,
    observers: 1,
    clients: 4,
    duration: 20000,
    liveness: { quorum: [1, 2], socketBuffer: 8192 },
    faults: [
      { at: 12924, fault: { type: 'thinLink', sid: 4, direction: 'out', rate: 2048, for: 561 } },
      { at: 23115, fault: { type: 'reset', a: 3, b: 2 } },
      { at: 24011, fault: { type: 'thinLink', sid: 3, direction: 'in', rate: 2048, for: 15902 } },
      { at: 24114, fault: { type: 'probeClients', kind: 'dyingReader', count: 2, sid: 4, for: 88000 } },
      { at: 24779, fault: { type: 'rudeClients', kind: 'idle', count: 21, sid: 3, for: 2000 } },
      { at: 25767, fault: { type: 'probeClients', kind: 'steadyReader', count: 13, sid: 3, for: 88000 } },
      { at: 26259, fault: { type: 'rudeClients', kind: 'idle', count: 28, sid: 2, for: 2000 } },
      { at: 26492, fault: { type: 'setClock', sid: 3, ahead: -47379 } },
      { at: 26611, fault: { type: 'thinLink', sid: 3, direction: 'out', rate: 512, for: 5646 } },
      { at: 27726, fault: { type: 'probeClients', kind: 'pipeliningReader', count: 1, sid: 4, for: 88000 } },
      { at: 28556, fault: { type: 'probeClients', kind: 'pipeliningReader', count: 2, sid: 3, for: 88000 } },
    ],
  },
  slowLeaderWithLargeSockets: {
    seed: 731335,
    servers: 3,
    observers: 0,
    clients: 4,
    duration: 20000,
    liveness: { quorum: [1, 2], socketBuffer: 32768 },
    faults: [
      { at: 3396, fault: { type: 'crashAtDisk', sid: 2, operation: 20, for: 2495 } },
      { at: 5580, fault: { type: 'hungDisk', sid: 2, files: 'all', for: 353 } },
      { at: 8805, fault: { type: 'crashAtDisk', sid: 2, operation: 24, for: 7762 } },
      { at: 9426, fault: { type: 'loseClient', client: 3 } },
      { at: 18477, fault: { type: 'probeClients', kind: 'steadyReader', count: 9, sid: 2, for: 88000 } },
      { at: 18863, fault: { type: 'hungDisk', sid: 2, files: 'all', for: 12133 } },
      { at: 24389, fault: { type: 'probeClients', kind: 'steadyReader', count: 11, sid: 3, for: 88000 } },
      { at: 24924, fault: { type: 'failLookups', sids: [3], delay: 30000, for: 4461 } },
      { at: 25587, fault: { type: 'probeClients', kind: 'bulkWriter', count: 1, sid: 2, for: 88000 } },
      { at: 26739, fault: { type: 'dropConnections', sids: [1, 2, 3], idle: 2500 } },
      { at: 28625, fault: { type: 'thinLink', sid: 3, direction: 'out', rate: 2048, for: 3192 } },
      { at: 29146, fault: { type: 'probeClients', kind: 'shortWriter', count: 4, sid: 2, for: 88000 } },
      { at: 31181, fault: { type: 'rudeClients', kind: 'longWrites', count: 14, sid: 3, for: 2000 } },
    ],
  },
  followersTimeOutInTurns: {
    seed: 842110,
    servers: 5,
    observers: 0,
    clients: 4,
    duration: 20000,
    liveness: { quorum: [1, 2, 3], socketBuffer: 16384 },
    faults: [
      { at: 8755, fault: { type: 'crash', sid: 2, kind: 'scattered', for: 320 } },
      { at: 12598, fault: { type: 'fullDisk', sid: 3, for: 521 } },
      { at: 13140, fault: { type: 'thinLink', sid: 4, direction: 'both', rate: 256, for: 6567 } },
      { at: 13239, fault: { type: 'crash', sid: 4, kind: 'ordered', for: 116 } },
      { at: 14575, fault: { type: 'crash', sid: 1, kind: 'kill', for: 1002 } },
      { at: 18788, fault: { type: 'dropConnections', sids: [1, 2, 3, 4, 5], idle: 2500 } },
      { at: 23143, fault: { type: 'restartXids', for: 10772 } },
      { at: 24232, fault: { type: 'thinLink', sid: 5, direction: 'in', rate: 256, for: 133 } },
      { at: 27950, fault: { type: 'loseClient', client: 1 } },
      { at: 28783, fault: { type: 'restartXids', for: 2607 } },
      { at: 32889, fault: { type: 'probeClients', kind: 'dyingWriter', count: 2, sid: 1, for: 120000 } },
    ],
  },
  cutFromTheOtherFollower: {
    seed: 953024,
    servers: 3,
    observers: 1,
    clients: 4,
    duration: 20000,
    liveness: { quorum: [1, 3], socketBuffer: 8192 },
    faults: [
      { at: 23125, fault: { type: 'failLookups', sids: [3], delay: 10000, for: 1575 } },
      { at: 25399, fault: { type: 'crashAtDisk', sid: 4, operation: 22, for: 2874 } },
      { at: 26531, fault: { type: 'cut', from: 3, to: 2, for: 15244 } },
      { at: 27136, fault: { type: 'probeClients', kind: 'slowUploader', count: 2, sid: 1, for: 88000 } },
      { at: 27879, fault: { type: 'dropConnections', sids: [1], idle: 0 } },
      { at: 29438, fault: { type: 'probeClients', kind: 'steadyReader', count: 14, sid: 4, for: 88000 } },
    ],
  },
  winnerWithoutQuorum: {
    seed: 953137,
    servers: 5,
    observers: 0,
    clients: 4,
    duration: 20000,
    liveness: { quorum: [1, 3, 4], socketBuffer: 128 },
    faults: [
      { at: 4660, fault: { type: 'crash', sid: 2, kind: 'scattered', for: 11431 } },
      { at: 4932, fault: { type: 'hungDisk', sid: 5, files: 'all', for: 255 } },
      { at: 5623, fault: { type: 'thinLink', sid: 2, direction: 'in', rate: 2048, for: 6445 } },
      { at: 7797, fault: { type: 'loseClient', client: 1 } },
      { at: 11371, fault: { type: 'reset', a: 4, b: 1 } },
      { at: 12944, fault: { type: 'slowNetwork', most: 329, for: 131 } },
      { at: 15017, fault: { type: 'split', side: [1, 4], for: 5174 } },
      { at: 23117, fault: { type: 'probeClients', kind: 'pipeliningReader', count: 2, sid: 2, for: 120000 } },
      { at: 24158, fault: { type: 'probeClients', kind: 'steadyReader', count: 10, sid: 2, for: 120000 } },
      { at: 24896, fault: { type: 'clockRate', sid: 5, rate: 0.9870421692728997, for: 488 } },
      { at: 25588, fault: { type: 'reset', a: 5, b: 2 } },
      { at: 26628, fault: { type: 'probeClients', kind: 'steadyReader', count: 1, sid: 4, for: 120000 } },
      { at: 28407, fault: { type: 'restartXids', for: 9381 } },
      { at: 28526, fault: { type: 'hungDisk', sid: 2, files: 'log', for: 16232 } },
      { at: 30208, fault: { type: 'probeClients', kind: 'pipeliningReader', count: 2, sid: 4, for: 120000 } },
      { at: 32649, fault: { type: 'rudeClients', kind: 'stalledReader', count: 27, sid: 3, for: 20000 } },
      { at: 33493, fault: { type: 'rudeClients', kind: 'stalledSender', count: 16, sid: 5, for: 20000 } },
      { at: 33893, fault: { type: 'probeClients', kind: 'dyingReader', count: 3, sid: 4, for: 120000 } },
    ],
  },
  lateRevalidation: {
    seed: 731301,
    servers: 3,
    observers: 0,
    clients: 4,
    duration: 20000,
    liveness: { quorum: [1, 2], socketBuffer: 256 },
    faults: [
      { at: 23198, fault: { type: 'probeClients', kind: 'dyingReader', count: 1, sid: 2, for: 88000 } },
      { at: 23603, fault: { type: 'thinLink', sid: 3, direction: 'in', rate: 4096, for: 6282 } },
      { at: 24774, fault: { type: 'dropConnections', sids: [1, 2, 3], idle: 2500 } },
      { at: 27186, fault: { type: 'restartXids', for: 9992 } },
      { at: 32278, fault: { type: 'probeClients', kind: 'bulkWriter', count: 2, sid: 1, for: 88000 } },
      { at: 32393, fault: { type: 'rudeClients', kind: 'shortWrites', count: 1, sid: 1, for: 2000 } },
    ],
  },
}

for (const [name, schedule] of Object.entries({ ...livenessExamples, ...regressions }))
  test.serial(`BROADCAST-86, SESSION-57, WIRE-92: the quorum makes progress in ${name}`, async (t) => {
    t.is((await runSchedule(schedule)).violation, undefined)
  })
