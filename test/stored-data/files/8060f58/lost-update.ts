import type { Model } from 'zoospec/model'

interface State {
  readonly total: number
  /** What each process has read, until it has written. */
  readonly seen: readonly (number | null)[]
  readonly written: readonly boolean[]
}
interface Action {
  readonly does: 'read' | 'write'
  readonly by: number
}

const set = <T>(list: readonly T[], at: number, value: T) => list.map((each, index) => (index === at ? value : each))

export const model: Model<State, Action> = {
  name: 'lost-update',
  processes: ['first', 'second'],
  initial: () => [{ total: 0, seen: [null, null], written: [false, false] }],
  actions: ({ seen, written }) =>
    [0, 1].filter((by) => !written[by]).map((by) => ({ does: seen[by] === null ? 'read' : 'write', by })),
  next: ({ total, seen, written }, { does, by }) =>
    does === 'read'
      ? { total, seen: set(seen, by, total), written }
      : { total: seen[by]! + 1, seen, written: set(written, by, true) },
  mayEnd: ({ written }) => written.every((each) => each),
  invariants: [
    {
      rule: 'COUNT-1',
      name: 'each process counts',
      broken: ({ total, written }) =>
        written.every((each) => each) && total !== 2 ? `both have written, and the total is ${total}` : null,
    },
  ],
  tell: ({ total }, { does, by }) => ({
    text: does === 'read' ? `reads ${total}` : 'writes one more than it read',
    rules: ['COUNT-2'],
    process: by,
  }),
  show: ({ total, seen, written }) => ({
    total: String(total),
    first: written[0] ? 'done' : `seen=${seen[0] ?? 'nothing'}`,
    second: written[1] ? 'done' : `seen=${seen[1] ?? 'nothing'}`,
  }),
}
