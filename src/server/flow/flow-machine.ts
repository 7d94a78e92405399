/**
 * All waits of a client's connection, with their causes and timeouts (WIRE-92). A connection that doesn't wait takes no step.
 * `flow-control.ts` has the guards and actions.
 *
 * DRAINED means that the client has read its output, and ANSWERED that the session's earlier requests are complete. The
 * "backlog" holds the requests that wait. To "evict" a connection is to close it.
 *
 * `FlowControl` records a wait's cause, which the `needs…` guards read, and sends WAIT. It sends PROCEED when that cause
 * ends or changes, and TICK on the server's timer. `retry` doesn't end a wait: it only schedules another attempt to serve
 * the backlog.
 */
import { fromInput, setupMethods } from '../../core/machine/methods-of.js'
import type { Client } from '../pipeline/session-order.js'

export interface FlowEvent {
  readonly type: 'WAIT' | 'PROCEED' | 'DRAINED' | 'ANSWERED' | 'TICK'
  readonly connection: Client
}

type Condition = 'needsClient' | 'needsCommit' | 'needsTimeSlice' | 'hasBacklog' | 'becomesLong'
type Timeout = 'lagsBehindEvents' | 'sendsTooSlowly' | 'isSilentTooLong' | 'makesNoProgress'
type Eviction = 'evictReader' | 'evictSender' | 'evictSilent' | 'evictOverdue'
type Action = 'enqueue' | 'dequeue' | 'retry' | 'logCause' | 'recordWait'

export type FlowHost = Record<Condition | Timeout, (event: FlowEvent) => boolean> &
  Record<Action | Eviction, (event: FlowEvent) => void>

// Each guard or action calls the input's method of the same name.
export const flowMachine = setupMethods<FlowHost, FlowEvent>().createMachine({
  id: 'flow',
  initial: 'flowing',
  context: fromInput,
  states: {
    flowing: {
      on: {
        WAIT: [
          { guard: 'needsClient', target: 'waiting.forClient', meta: { rule: 'WIRE-81' } },
          { guard: 'needsCommit', target: 'waiting.forCommit', meta: { rule: ['WIRE-24', 'WIRE-31'] } },
          { guard: 'needsTimeSlice', target: 'waiting.forTimeSlice', meta: { rule: 'WIRE-85' } },
          { target: 'waiting.forCapacity', meta: { rule: ['WIRE-80', 'WIRE-84'] } },
        ],
      },
    },
    waiting: {
      initial: 'forClient',
      exit: 'recordWait',
      on: {
        PROCEED: { target: 'flowing' },
        // A connection can hold memory in any wait, so all waits have all timeouts.
        TICK: [
          // The client is slow, and other connections wait for the memory that this one holds.
          { guard: 'lagsBehindEvents', target: 'evicted', actions: 'evictReader', meta: { rule: 'WIRE-92' } },
          { guard: 'sendsTooSlowly', target: 'evicted', actions: 'evictSender', meta: { rule: 'WIRE-92' } },
          // It has waited too long.
          { guard: 'isSilentTooLong', target: 'evicted', actions: 'evictSilent', meta: { rule: 'WIRE-86' } },
          { guard: 'makesNoProgress', target: 'evicted', actions: 'evictOverdue', meta: { rule: 'WIRE-92' } },
          { guard: 'becomesLong', actions: 'logCause' },
        ],
      },
      states: {
        // The client has output to read, or the rest of a long frame to send.
        forClient: {
          on: { DRAINED: [{ guard: 'hasBacklog', actions: 'retry' }, { target: '#flow.flowing' }] },
        },
        // Its handshake, its SASL token or its session's earlier writes are in progress.
        forCommit: {
          on: { ANSWERED: [{ guard: 'hasBacklog', actions: 'retry' }, { target: '#flow.flowing' }] },
        },
        // Each limit has a queue. A short request may bypass that queue if its connection has little in progress, so
        // ANSWERED is a reason to retry.
        forCapacity: {
          entry: 'enqueue',
          exit: 'dequeue',
          on: { ANSWERED: { guard: 'hasBacklog', actions: 'retry' } },
        },
        forTimeSlice: { entry: 'enqueue', exit: 'dequeue' },
      },
    },
    // The session lives on, so that its client can reconnect.
    evicted: { type: 'final' },
  },
})
