/** The state machine of a member of an ensemble: it looks for a leader, leads or learns, and looks again. */
import { fromInput, setupMethods } from '../../core/machine/methods-of.js'

/** The guards and actions of the machine. */
export interface MemberContext {
  /** Whether the leader that the election named is this server. */
  isLeader(): boolean
  look(): void
  lead(): void
  learn(): void
  /** Serves reads while there is no leader. */
  serveReads(): void
  endReads(): void
  /** Closes the clients' connections, and makes the data in memory equal to the disk. */
  settle(): void
  leaveRole(): void
  /** Whether its followers are a quorum by themselves, and nothing waits for them. */
  isReplaceable(): boolean
  resign(): void
  /** Sends no notification until it looks again. */
  abstain(): void
  /** ENSEMBLE-60: leaves the role once its clients' writes are answered. */
  retire(): void
  close(): void
  reportFailure(): void
}

export type MemberEvent =
  /** The disk is read, the ports are open. */
  | { type: 'STARTED' }
  | { type: 'ELECTED' }
  /** There is no leader for so long that the server serves reads. */
  | { type: 'LOOKED_IN_VAIN' }
  /** It is empty, and has learned that it may have lost its data (ELECTION-22). */
  | { type: 'FOUND_EMPTY' }
  /** Leading or learning is over. */
  | { type: 'LEFT' }
  /** Its disk has held up its writes as a leader, or its return to the election, for too long. */
  | { type: 'DISK_TIMEOUT' }
  /** The data in memory equals the disk. */
  | { type: 'SETTLED' }
  | { type: 'STOP' }
  | { type: 'FAIL' }
  /** Everything is dropped, as in a crash. */
  | { type: 'KILL' }

// Each guard or action calls the input's method of the same name.
export const memberMachine = setupMethods<MemberContext, MemberEvent>().createMachine({
  id: 'member',
  initial: 'withoutLeader',
  context: fromInput,
  on: { KILL: { target: '.stopped', meta: { rule: 'ENSEMBLE-30' } } },
  states: {
    withoutLeader: {
      initial: 'starting',
      on: {
        STOP: { target: 'stopped', actions: ['close'] },
        FAIL: { target: 'failed', actions: ['reportFailure', 'close'] },
      },
      states: {
        starting: {
          on: {
            STARTED: {
              target: 'looking',
              actions: ['look'],
              meta: { rule: ['BROADCAST-13', 'ENSEMBLE-42'] },
            },
          },
        },
        looking: {
          initial: 'servingNobody',
          states: {
            servingNobody: {
              on: {
                LOOKED_IN_VAIN: {
                  target: 'readOnly',
                  actions: ['serveReads'],
                  meta: { rule: 'SERVICE-80' },
                },
              },
            },
            readOnly: {
              exit: ['endReads'],
              on: { FOUND_EMPTY: { target: 'servingNobody', meta: { rule: 'SERVICE-80' } } },
            },
          },
          on: {
            ELECTED: [
              {
                guard: 'isLeader',
                target: '#member.withLeader.leading',
                actions: ['lead'],
                meta: { rule: 'ENSEMBLE-41' },
              },
              {
                target: '#member.withLeader.learning',
                actions: ['learn'],
                meta: { rule: 'ENSEMBLE-41' },
              },
            ],
          },
        },
        // Its vote must cover its whole log before it looks again.
        settling: {
          on: {
            SETTLED: {
              target: 'looking',
              actions: ['look'],
              meta: { rule: ['BROADCAST-63', 'ENSEMBLE-42'] },
            },
            DISK_TIMEOUT: { target: 'abstaining', actions: ['abstain'], meta: { rule: 'BROADCAST-87' } },
          },
        },
        // Silent in elections until its disk has caught up, because its notifications would name a leader that no longer leads.
        abstaining: {
          on: { SETTLED: { target: 'looking', actions: ['look'], meta: { rule: 'BROADCAST-87' } } },
        },
      },
    },
    withLeader: {
      initial: 'learning',
      on: {
        LEFT: { target: 'withoutLeader.settling', actions: ['settle'], meta: { rule: 'ENSEMBLE-22' } },
        STOP: { target: 'stopping', actions: ['retire'], meta: { rule: 'ENSEMBLE-60' } },
        FAIL: {
          target: 'failing',
          actions: ['reportFailure', 'leaveRole'],
          meta: { rule: 'BROADCAST-66' },
        },
      },
      states: {
        leading: {
          on: {
            DISK_TIMEOUT: {
              guard: 'isReplaceable',
              target: 'resigning',
              actions: ['abstain', 'resign'],
              meta: { rule: 'BROADCAST-87' },
            },
          },
        },
        resigning: {
          on: {
            LEFT: {
              target: '#member.withoutLeader.abstaining',
              actions: ['settle'],
              meta: { rule: 'BROADCAST-87' },
            },
          },
        },
        learning: {},
      },
    },
    stopping: { on: { LEFT: { target: 'stopped', actions: ['close'] } } },
    failing: { on: { LEFT: { target: 'failed', actions: ['close'] } } },
    stopped: { type: 'final' },
    failed: { type: 'final' },
  },
})
