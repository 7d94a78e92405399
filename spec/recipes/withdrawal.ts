/** Shared states of the queue and topic machines: a writer rolls back its znode if sequence numbers have run out (QUEUE-12, TOPIC-12). */
import { type Answer, asks, isUnordered } from './request.js'

type AnswerInput = { readonly event: Answer | { readonly type: string } }

/** The next znode to delete: one with the counter's last, non-unique number, or the client's marker for lost replies. */
export const findLeftover = ({ event }: AnswerInput): string | null =>
  'children' in event
    ? (event.children.find((path) => isUnordered(path) || path.endsWith('/{me}')) ?? null)
    : null

export const withdrawalGuards = {
  isExhausted: ({ event }: AnswerInput) => 'isExhausted' in event,
  hasLeftover: (heard: AnswerInput) => findLeftover(heard) !== null,
}

interface Withdrawal<Context, Action> {
  /** The machine's id, which is also the name of its folder. */
  readonly id: string
  readonly rule: string
  /** The znode that the machine's action `chooseLeftover` has stored. */
  readonly chosen: (context: Context) => string
  /** The action that ends the failed call. */
  readonly fail: Action
}

/** The state `withdrawing`, and the transition into it. */
export function withdrawal<Context, const Action extends string>({
  id,
  rule,
  chosen,
  fail,
}: Withdrawal<Context, Action>) {
  const failing = {
    target: `#${id}.idle`,
    actions: [fail, 'letGo'],
    description: 'its call fails',
    meta: { rule, way: 'error' },
  } as const
  const again = { target: 'looking', actions: 'letGo', meta: { rule } } as const
  return {
    whenExhausted: {
      guard: 'isExhausted',
      target: `#${id}.withdrawing`,
      description: 'the numbers are used up',
      meta: { rule, way: 'error', isException: true },
    },
    withdrawing: {
      description: 'deletes unordered znodes and its mark',
      initial: 'looking',
      on: { ENDED: failing },
      states: {
        looking: {
          meta: asks({ getChildren: `/${id}` }),
          on: {
            CHILDREN: [
              { guard: 'hasLeftover', target: 'deleting', actions: 'chooseLeftover', meta: { rule } },
              failing,
            ],
          },
        },
        deleting: {
          meta: asks<Context>((context) => ({ delete: chosen(context) })),
          on: { DONE: again, REFUSED: again, LOST: again },
        },
      },
    },
  } as const
}
