/** Walks check a goal where they halt or circle, and accuse only after a complete exploration. */
// runner: computes
import test from 'ava'
import { maxTrapStates } from '../../../src/check/engine/find-trap.js'
import { requestOf } from '../../../src/check/io/explore-space.js'
import { walk } from '../../../src/check/io/walk-space.js'
import type { Exemption, Model } from '../../../src/check/model/model.js'
import { modelSpace } from '../../../src/check/spaces/model-space.js'

interface Maze {
  /** The states behind the crash. Each leads to the next one, or back to the first, so a walk seldom gets far. */
  readonly size: number
  /** Whether the last of them leads to the goal. */
  readonly hasExit?: boolean
  /** Whether a further fault leads to the goal. */
  readonly hasRescue?: boolean
  readonly excuse?: Exemption
}

function maze({ size, hasExit, hasRescue, excuse }: Maze): Model<{ at: number }, string> {
  const inside = (at: number) => [
    ...(at > 1 ? ['back'] : []),
    ...(at < size ? ['on'] : hasExit ? ['exit'] : []),
    ...(hasRescue ? ['rescue'] : []),
  ]
  return {
    name: 'maze',
    processes: [],
    initial: () => [{ at: 0 }],
    actions: ({ at }) => (at === 0 ? ['idle', 'crash'] : at < 0 ? [] : inside(at)),
    next: ({ at }, action) => ({ at: { idle: 0, crash: 1, back: 1, on: at + 1 }[action] ?? -1 }),
    invariants: [],
    mayEnd: () => true,
    goal: {
      rule: 'MAZE-1',
      name: 'outside',
      holds: ({ at }) => at <= 0,
      isFault: (action) => action === 'crash' || action === 'rescue',
      excuse: () => excuse ?? null,
    },
    tell: (_, action) => ({ text: action, rules: [] }),
    show: ({ at }) => ({ at: `${at}` }),
  }
}

const walkIn = (shape: Maze, more = {}) =>
  walk(modelSpace(maze(shape)), { request: requestOf('maze'), seed: 1, walks: 10, depth: 200, ...more })

test('walks find a livelock, and show the shortest way into it with its loop', async (t) => {
  const { counterexample } = (await walkIn({ size: 246 })).violations[0]!
  t.like(counterexample, { violation: { kind: 'goal', rule: 'MAZE-1' }, loop: 2 })
  t.deepEqual(
    counterexample.steps.map(({ action }) => action),
    ['crash', 'on', 'back'],
  )
})

test('a trap counts although a fault has led the walk out of it', async (t) => {
  for (const guided of [false, true])
    t.is((await walkIn({ size: 1, hasRescue: true }, { guided })).verdict, 'violated')
})

test('a way to the goal that no walk takes acquits', async (t) => {
  t.is((await walkIn({ size: 246, hasExit: true })).verdict, 'found nothing')
})

test('a truncated exploration accuses nobody', async (t) => {
  t.is((await walkIn({ size: maxTrapStates })).verdict, 'violated')
  t.is((await walkIn({ size: maxTrapStates + 1 })).verdict, 'found nothing')
})

test('used-up bounds excuse a trap, but a last try that hangs is one', async (t) => {
  t.is((await walkIn({ size: 3, excuse: 'over' })).verdict, 'found nothing')
  t.is((await walkIn({ size: 3, excuse: 'last try' })).verdict, 'violated')
})
