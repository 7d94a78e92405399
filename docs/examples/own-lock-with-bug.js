/**
 * A lock with two bugs, which own-lock.js fixes. A client that repeats its deletion after a lost response deletes the znode
 * of the next holder. And if the response to `create` is lost, the client waits forever for its own znode to be deleted.
 */
import { setup } from 'xstate'

const isFree = ({ event }) => event.znode === null

const machine = setup({ guards: { isFree } }).createMachine({
  id: 'my-lock',
  initial: 'idle',
  states: {
    idle: { on: { LOCK: 'creating' } },
    creating: {
      meta: { asks: { create: '/lock', ephemeral: true } },
      on: { DONE: 'holding', REFUSED: 'looking', LOST: 'looking', ENDED: 'creating' },
    },
    looking: {
      meta: { asks: { getData: '/lock' } },
      on: { ZNODE: [{ guard: 'isFree', target: 'creating' }, { target: 'waiting' }] },
    },
    waiting: { meta: { asks: 'change' }, on: { CHANGED: 'looking', ENDED: 'looking' } },
    holding: { on: { UNLOCK: 'deleting', ENDED: 'idle' } },
    deleting: {
      meta: { asks: { delete: '/lock' } },
      on: { DONE: 'idle', REFUSED: 'idle', LOST: 'deleting', ENDED: 'idle' },
    },
  },
})

const holders = ({ clients }) => clients.filter(({ value, isOver }) => value === 'holding' && !isOver)

export const recipe = {
  machine,
  calls: { LOCK: 'wants the lock', UNLOCK: 'releases the lock' },
  always: { 'one client at most holds the lock': (world) => holders(world).length <= 1 },
  reachable: {
    'somebody gets the lock': (world) =>
      holders(world).length === 1 || !world.clients.some(({ value }) => value === 'waiting'),
  },
}
