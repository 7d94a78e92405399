/** Mistakes in the waits of a client's connection. */
import type { Mutant } from '../mutant.js'

const mistakes: readonly Mutant[] = [
  {
    id: 'pause-touches-for-ever',
    file: 'src/server/flow/flow-control.ts',
    find: 'flow.silentMs <= this.limits.pauseGraceMs',
    replace: 'true',
    rules: ['WIRE-86'],
  },
  {
    id: 'silent-connection-stays-open',
    file: 'src/server/flow/flow-control.ts',
    find: 'isConnected && isKeptAlive',
    replace: 'false',
    rules: ['WIRE-86'],
  },
  {
    id: 'backlog-counts-as-life',
    file: 'src/server/flow/flow-control.ts',
    find: 'hasServed && !connection.input.isReading',
    replace: 'hasServed',
    rules: ['WIRE-86'],
  },
  {
    id: 'own-pause-counts-as-wait',
    file: 'src/server/flow/flow-control.ts',
    find: 'this.limits.stallMs / 2',
    replace: 'Infinity',
    rules: ['WIRE-86'],
  },
  {
    id: 'wait-has-no-timeout',
    file: 'src/server/flow/flow-control.ts',
    find: 'Math.max(this.limits.maxWaitMs, connection.session.timeout)',
    replace: 'Infinity',
    rules: ['WIRE-92'],
  },
  {
    id: 'reader-closed-without-need',
    file: 'src/server/flow/flow-control.ts',
    find: '!pacedByClients.has(connection.awaits)',
    replace: 'true',
    rules: ['WIRE-92'],
  },
  {
    id: 'drain-is-no-progress',
    file: 'src/server/flow/flow-control.ts',
    find: "if (awaits === 'client')",
    replace: 'if (false)',
    rules: ['WIRE-92'],
  },
  {
    id: 'evicted-connection-stays-open',
    file: 'src/server/flow/flow-control.ts',
    find: 'this.context.evict(connection, limit, why);',
    replace: '',
    rules: ['WIRE-92'],
  },
  {
    id: 'lagging-watcher-stays',
    file: 'src/server/flow/flow-control.ts',
    find: 'connection.output.queue?.eventBytes ?? 0',
    replace: '0',
    rules: ['WIRE-92'],
  },
  {
    id: 'slow-upload-never-yields',
    file: 'src/server/flow/flow-control.ts',
    find: "this.input.isNeededBy(hasStalled ? 'any' : 'fast')",
    replace: "hasStalled && this.input.isNeededBy('any')",
    rules: ['WIRE-92'],
  },
  {
    id: 'slow-uploads-evict-each-other',
    file: 'src/server/flow/flow-control.ts',
    find: "hasStalled ? 'any' : 'fast'",
    replace: "'any'",
    rules: ['WIRE-92'],
  },
  {
    id: 'announced-bytes-hold-memory',
    file: 'src/server/flow/input-memory.ts',
    find: 'Math.min(input, frame)',
    replace: 'frame',
    rules: ['WIRE-92'],
  },
  {
    id: 'incomplete-frames-deadlock',
    file: 'src/server/flow/input-memory.ts',
    find: 'others + frame <=',
    replace: 'others + input <=',
    rules: ['WIRE-92'],
  },
  {
    id: 'slow-uploads-take-freed-memory',
    file: 'src/server/flow/input-memory.ts',
    find: 'this.demand.fast > 0',
    replace: 'false',
    rules: ['WIRE-92'],
  },
  {
    id: 'shorter-frames-overtake',
    file: 'src/server/flow/input-memory.ts',
    find: 'return earlier !== connection',
    replace: 'return false',
    rules: ['WIRE-92'],
  },
  {
    id: 'short-writes-starve-long-ones',
    file: 'src/server/flow/admission.ts',
    find: 'throttle.heavyBytes >= limits.requests',
    replace: 'throttle.bytes >= limits.requests',
    rules: ['WIRE-92'],
  },
  {
    id: 'notifications-starve-long-writes',
    file: 'src/server/flow/admission.ts',
    find: 'connection.flow.idleMs > limits.stallMs',
    replace: 'false',
    rules: ['WIRE-92'],
  },
]

export const flowMutants: readonly Mutant[] = mistakes.map((mutant) => ({
  ...mutant,
  tests: ['dist/test/server/flow.test.js'],
}))
