/** The state machine of one client of the double barrier recipe: a group enters together when a "gate" znode appears, and leaves together. */
import { assign, setup } from 'xstate'
import { type Answer, asks, isOwn, isOwnUnordered, isUnordered, numberOf } from '../request.js'

export interface BarrierContext {
  readonly own: string | null
  /** The gate that lets the client in, or that it opens. Its number is that of the last member that may pass. */
  readonly gate: string | null
  /** The members for whom it opens the gate. */
  readonly group: readonly string[]
  /** A gate that it deletes, because it lets in nobody any more. */
  readonly empty: string | null
}

export type BarrierEvents = { readonly type: 'ENTER' } | { readonly type: 'LEAVE' } | Answer

/** How many clients get in together. */
export const size = 2

const folder = '/barrier'
const create = { create: `${folder}/{me}-member-`, ephemeral: true, sequential: true } as const
const isGate = (path: string): boolean => path.startsWith(`${folder}/gate-`)

/** What a client finds among the children. */
export function lookAt(children: readonly string[]) {
  const own = children.find(isOwn) ?? null
  const gates = children.filter(isGate)
  const isPast = (path: string): boolean => gates.some((gate) => numberOf(path) <= numberOf(gate))
  const group = children.filter((path) => !isGate(path) && !isPast(path) && !isUnordered(path)).slice(0, size)
  return {
    own,
    /** The gate that is open for the client. */
    open: own === null ? undefined : gates.find((gate) => numberOf(own) <= numberOf(gate)),
    /** The members for whom the client can open a gate; none if too few have come, or others can do it. */
    group: group.length === size && group.some(isOwn) ? group : [],
  }
}

/** A gate that lets in nobody any more. */
const emptyGate = (children: readonly string[]): string | undefined =>
  children.find(
    (gate) => isGate(gate) && children.every((path) => isGate(path) || numberOf(path) > numberOf(gate)),
  )

export const barrierMachine = setup({
  types: { context: {} as BarrierContext, events: {} as BarrierEvents },
  guards: {
    hasNone: ({ event }) => event.type === 'CHILDREN' && lookAt(event.children).own === null,
    isOpen: ({ event }) => event.type === 'CHILDREN' && lookAt(event.children).open !== undefined,
    areEnough: ({ event }) => event.type === 'CHILDREN' && lookAt(event.children).group.length > 0,
    isUnordered: ({ event }) => event.type === 'CHILDREN' && isOwnUnordered(event.children),
    isClosed: ({ context, event }) => event.type === 'CHILDREN' && !event.children.includes(context.gate!),
    isEmpty: ({ event }) => event.type === 'CHILDREN' && emptyGate(event.children) !== undefined,
  },
  actions: {
    remember: assign(({ event }) => {
      if (event.type !== 'CHILDREN') return {}
      const { own, open, group } = lookAt(event.children)
      if (open !== undefined) return { own, gate: open, group: [] }
      return { own, gate: `${folder}/gate-${numberOf(group.at(-1)!)}`, group }
    }),
    rememberOwn: assign(({ event }) =>
      event.type === 'CHILDREN' ? { own: lookAt(event.children).own } : {},
    ),
    pass: assign({ group: [] }),
    rememberEmpty: assign(({ event }) =>
      event.type === 'CHILDREN' ? { empty: emptyGate(event.children)! } : {},
    ),
    forgetEmpty: assign({ empty: null }),
    forget: assign({ own: null, gate: null, group: [], empty: null }),
  },
}).createMachine({
  id: 'barrier',
  description: 'Clients that begin and end together',
  context: { own: null, gate: null, group: [], empty: null },
  initial: 'out',
  states: {
    out: {
      on: {
        ENTER: {
          target: 'entering',
          description: 'it is ready',
          meta: { rule: 'BARRIER-10', way: 'normal' },
        },
      },
    },
    entering: {
      description: 'waits for the others',
      initial: 'creating',
      on: { ENDED: { target: '.creating', actions: 'forget', meta: { rule: 'BARRIER-14' } } },
      states: {
        creating: {
          meta: asks(create),
          on: {
            DONE: { target: 'looking', meta: { rule: 'BARRIER-10' } },
            LOST: { target: 'syncing', meta: { rule: 'BARRIER-10' } },
          },
        },
        syncing: {
          meta: asks({ sync: folder }),
          on: { DONE: { target: 'looking', meta: { rule: 'BARRIER-10' } } },
        },
        looking: {
          meta: asks({ getChildren: folder }),
          on: {
            CHILDREN: [
              { guard: 'hasNone', target: 'creating', meta: { rule: 'BARRIER-10' } },
              {
                guard: 'isUnordered',
                target: '#barrier.withdrawing',
                actions: 'rememberOwn',
                description: 'the numbers are used up',
                meta: { rule: 'BARRIER-15', way: 'error', isException: true },
              },
              {
                guard: 'isOpen',
                target: '#barrier.in',
                actions: 'remember',
                description: 'enough clients are ready',
                meta: { rule: 'BARRIER-12', way: 'normal' },
              },
              { guard: 'areEnough', target: 'opening', actions: 'remember', meta: { rule: 'BARRIER-11' } },
              { target: 'waiting', meta: { rule: 'BARRIER-12' } },
            ],
          },
        },
        opening: {
          meta: asks<BarrierContext>(({ gate, group }) => [
            ...group.map((path) => ({ check: path })),
            { create: gate! },
          ]),
          on: {
            DONE: {
              target: '#barrier.in',
              actions: 'pass',
              description: 'enough clients are ready',
              meta: { rule: 'BARRIER-11', way: 'normal' },
            },
            REFUSED: { target: 'looking', actions: 'forget', meta: { rule: 'BARRIER-11' } },
            LOST: { target: 'opening', reenter: true, meta: { rule: 'BARRIER-11' } },
          },
        },
        waiting: {
          meta: asks('change'),
          on: { CHANGED: { target: 'looking', meta: { rule: 'BARRIER-12' } } },
        },
      },
    },
    withdrawing: {
      description: 'deletes its unordered member',
      meta: asks<BarrierContext>(({ own }) => ({ delete: own! })),
      on: {
        DONE: {
          target: 'out',
          actions: 'forget',
          description: 'its call fails',
          meta: { rule: 'BARRIER-15', way: 'error' },
        },
        REFUSED: {
          target: 'out',
          actions: 'forget',
          description: 'its call fails',
          meta: { rule: 'BARRIER-15', way: 'error' },
        },
        ENDED: {
          target: 'out',
          actions: 'forget',
          description: 'its call fails',
          meta: { rule: 'BARRIER-15', way: 'error' },
        },
        LOST: {
          target: 'withdrawing',
          reenter: true,
          description: 'no answer: it deletes again',
          meta: { rule: 'BARRIER-15', way: 'error' },
        },
      },
    },
    in: {
      description: 'all work',
      on: {
        LEAVE: {
          target: 'leaving',
          description: 'it has finished',
          meta: { rule: 'BARRIER-20', way: 'normal' },
        },
        ENDED: {
          target: 'out',
          actions: 'forget',
          description: 'its session ends',
          meta: { rule: 'BARRIER-14', way: 'error' },
        },
      },
    },
    leaving: {
      description: 'waits until all have finished',
      initial: 'deleting',
      on: {
        ENDED: {
          target: 'out',
          actions: 'forget',
          description: 'its session ends',
          meta: { rule: 'BARRIER-14', way: 'error' },
        },
      },
      states: {
        deleting: {
          meta: asks<BarrierContext>(({ own }) => ({ delete: own! })),
          on: {
            DONE: { target: 'looking', meta: { rule: 'BARRIER-20' } },
            REFUSED: { target: 'looking', meta: { rule: 'BARRIER-20' } },
            LOST: { target: 'deleting', reenter: true, meta: { rule: 'BARRIER-20' } },
          },
        },
        looking: {
          meta: asks({ getChildren: folder }),
          on: {
            CHILDREN: [
              {
                guard: 'isClosed',
                target: '#barrier.out',
                actions: 'forget',
                description: 'all of its group have left',
                meta: { rule: 'BARRIER-21', way: 'normal' },
              },
              { guard: 'isEmpty', target: 'closing', actions: 'rememberEmpty', meta: { rule: 'BARRIER-22' } },
              { target: 'waiting', meta: { rule: 'BARRIER-21' } },
            ],
          },
        },
        waiting: {
          meta: asks('change'),
          on: { CHANGED: { target: 'looking', meta: { rule: 'BARRIER-21' } } },
        },
        closing: {
          meta: asks<BarrierContext>(({ empty }) => ({ delete: empty! })),
          on: {
            DONE: { target: 'looking', actions: 'forgetEmpty', meta: { rule: 'BARRIER-22' } },
            REFUSED: { target: 'looking', actions: 'forgetEmpty', meta: { rule: 'BARRIER-22' } },
            LOST: { target: 'looking', actions: 'forgetEmpty', meta: { rule: 'BARRIER-22' } },
          },
        },
      },
    },
  },
})
