/** The commands and the faults that whole servers get. */
import * as fc from 'fast-check'
import type { Fault, Schedule } from '../../../src/simulate/ensemble/fault.js'
import { type Command, everyone, observer, type ServerProgram, type Who } from './servers.js'

/** How a role ends. */
type End = 'crash' | 'giveUp'

const without = (who: Who): readonly Who[] => everyone.filter((other) => other !== who)
const all: Command = ['run', everyone]

const blocks = {
  commit: (who: Who) => [['write', who], all],
  /** A learner misses a write. */
  lag: (who: Who) => [['crash', who], ['write', 'leader'], ['run', without(who)], all],
  /** Only the leader logs a write, and returns when the others have gone on without it. */
  diverge: (who: Who, end: End, steps: number) => [
    ['write', 'leader'],
    ['run', ['leader']],
    [end, 'leader'],
    ['run', without('leader')],
    // After a write of the new epoch the old leader gets SNAP, and before it TRUNC.
    ...(steps % 2 === 1 ? [['write', who] as const] : []),
    all,
  ],
  /** A server leaves its role with a write that is on its way to a commit. */
  interrupt: (who: Who, end: End, steps: number) => [
    ['write', 'leader'],
    ['run', everyone, steps % 10],
    [end, who],
    all,
  ],
  /** A learner leaves while it is synchronized. */
  abort: (who: Who, end: End, steps: number) => [
    ['crash', who],
    ['write', 'leader'],
    ['run', without(who)],
    ['run', everyone, steps],
    [end, who],
    all,
  ],
  /** A server can't log a write that the others commit. A learner may have applied it already. */
  failDisk: (who: Who, _: End, steps: number) => [
    ['write', 'leader'],
    ['run', without(who)],
    ['run', everyone, who === 'leader' ? 0 : 1 + (steps % 2)],
    ['failDisk', who],
    all,
    ['write', who],
    all,
  ],
} satisfies Record<string, (who: Who, end: End, steps: number) => readonly Command[]>

const history = fc.tuple(fc.nat(3), fc.constantFrom('log', 'snapshot'))
const block = fc
  .tuple(
    fc.constantFrom(...(Object.keys(blocks) as (keyof typeof blocks)[])),
    fc.constantFrom(...everyone),
    fc.constantFrom('crash', 'giveUp'),
    fc.nat(16),
  )
  .map(([name, ...parts]): readonly Command[] => (blocks[name] as typeof blocks.abort)(...parts))

export const serverPrograms: fc.Arbitrary<ServerProgram> = fc.record({
  histories: fc.tuple(history, history, history, history),
  forceSnapshotSync: fc.constantFrom(false, false, true),
  commands: fc
    .tuple(fc.constantFrom(...everyone), fc.array(block, { minLength: 1, maxLength: 4 }))
    .map(([late, rest]): readonly Command[] => [['run', without(late)], all, ...rest.flat()]),
})

function program(
  histories: ServerProgram['histories'],
  ...commands: readonly (readonly Command[])[]
): ServerProgram {
  return {
    histories,
    forceSnapshotSync: false,
    commands: [['run', ['leader', 'first']], all, ...commands.flat()],
  }
}

/** Each way to synchronize and to end a role occurs with any seed. */
export const serverExamples: readonly ServerProgram[] = [
  // DIFF, TRUNC of a log, and TRUNC into a snapshot.
  program(
    [
      [1, 'log'],
      [2, 'log'],
      [3, 'log'],
      [3, 'snapshot'],
    ],
    blocks.diverge('leader', 'giveUp', 0),
    blocks.diverge('leader', 'crash', 1),
  ),
  // SNAP, and a log that can't be written.
  program(
    [
      [2, 'snapshot'],
      [0, 'log'],
      [1, 'log'],
      [0, 'log'],
    ],
    blocks.failDisk('first', 'crash', 1),
    blocks.failDisk('leader', 'crash', 0),
  ),
  // Roles end with a proposal in the log.
  program(
    [
      [1, 'log'],
      [1, 'log'],
      [1, 'log'],
      [1, 'log'],
    ],
    ...[1, 3, 5].map((steps) => blocks.interrupt('leader', 'giveUp', steps)),
    blocks.lag('first'),
  ),
  // Synchronizations end early.
  {
    ...program(
      [
        [1, 'log'],
        [1, 'log'],
        [0, 'log'],
        [0, 'log'],
      ],
      ...[7, 9, 11].map((steps) => blocks.abort('first', 'giveUp', steps)),
    ),
    forceSnapshotSync: true,
  },
]

const voter = fc.integer({ min: 1, max: 3 })
const span = fc.integer({ min: 100, max: 2000 })
const faults: fc.Arbitrary<Fault> = fc.oneof(
  fc.record({
    type: fc.constant('crash'),
    sid: voter,
    kind: fc.constantFrom('kill', 'ordered', 'scattered'),
    for: span,
  }),
  fc.record({
    type: fc.constant('crashAtDisk'),
    sid: voter,
    operation: fc.integer({ min: 1, max: 20 }),
    for: span,
  }),
  fc.record({ type: fc.constant('isolate'), sid: voter, for: span }),
  fc.record({ type: fc.constant('wipe'), sid: fc.constant(observer), for: span }),
)

export const schedules: fc.Arbitrary<Schedule> = fc
  .record({
    seed: fc.noShrink(fc.nat()),
    faults: fc.array(fc.record({ at: fc.integer({ min: 1000, max: 4000 }), fault: faults }), {
      minLength: 1,
      maxLength: 4,
    }),
  })
  .map((drawn) => ({ servers: 3, observers: 1, clients: 2, duration: 4000, ...drawn }))
