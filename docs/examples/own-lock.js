/**
 * A recipe of your own: whoever creates `/lock` holds the lock. Check it with `zoospec check --model FILE`.
 *
 * The machine describes one client. Each state declares in `meta.asks` the request that it sends, and the machine receives
 * the response as its next event. `asks` can also be a function of the machine's context. These are the requests:
 *
 * - The writes are `{ create: path, data, ephemeral, sequential }`, `{ setData: path, data, version }`,
 *   `{ delete: path, version }` and `{ check: path, version }`. A list of them takes effect together. The response is `DONE`,
 *   or `REFUSED` with a `code` such as `NodeExists`, or `LOST` if the write may or may not have taken effect.
 * - `{ getData: path }` gets `ZNODE`. Its `znode` is null, or has `data`, `version`, `created` and `owner`, which is `'me'`,
 *   `'other'` or null.
 * - `{ getChildren: path }` gets `CHILDREN`. Its `children` are paths, in the order of creation.
 * - `{ sync: path }` gets `DONE`, after which a read shows all that has taken effect.
 * - `'change'` gets `CHANGED` when the client's last read is outdated.
 *
 * The event `ENDED` can arrive at any time. It means that the session has ended, and that the client has opened a new one.
 * In a path, `{me}` stands for an id that the client chooses for each session. The ids of other clients appear as `{other}`.
 *
 * In the exported `recipe`, `calls` lists the events that an application can send. The conditions in `always` must hold in
 * every state, and those in `reachable` must stay reachable.
 */
import { setup } from 'xstate'

const isMine = ({ event }) => event.znode?.owner === 'me'
const isFree = ({ event }) => event.znode === null

const machine = setup({ guards: { isMine, isFree } }).createMachine({
  id: 'own-lock',
  initial: 'idle',
  states: {
    idle: { on: { LOCK: 'creating' } },
    creating: {
      meta: { asks: { create: '/lock', ephemeral: true } },
      on: { DONE: 'holding', REFUSED: 'looking', LOST: 'looking', ENDED: 'creating' },
    },
    looking: {
      meta: { asks: { getData: '/lock' } },
      on: {
        ZNODE: [
          { guard: 'isMine', target: 'holding' },
          { guard: 'isFree', target: 'creating' },
          { target: 'waiting' },
        ],
      },
    },
    waiting: { meta: { asks: 'change' }, on: { CHANGED: 'looking', ENDED: 'looking' } },
    holding: { on: { UNLOCK: 'checking', ENDED: 'idle' } },
    // A lost deletion may have taken effect, and the znode can be another client's by now.
    syncing: { meta: { asks: { sync: '/lock' } }, on: { DONE: 'checking', ENDED: 'idle' } },
    checking: {
      meta: { asks: { getData: '/lock' } },
      on: { ZNODE: [{ guard: 'isMine', target: 'deleting' }, { target: 'idle' }], ENDED: 'idle' },
    },
    deleting: {
      meta: { asks: { delete: '/lock' } },
      on: { DONE: 'idle', LOST: 'syncing', ENDED: 'idle' },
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
