// runner: computes
import test from 'ava'
import type { ValueContext } from '../../../spec/recipes/value/value-machine.js'
import { valueRecipe } from '../../../spec/recipes/value/value-recipe.js'
import type { RecipeClient } from '../../../src/client/recipes/recipe-client.js'
import { Tree } from '../../../src/client/recipes/tree.js'
import type { SharedSession } from '../../../src/client/shared-session.js'
import type { WatchSignal } from '../../../src/client/watches/watched-paths.js'
import type { AskingClient } from '../../client/recipes/asking-client.js'
import { assertTaken } from '../support/assert-taken.js'
import { besideSpec, type Program } from './beside-spec.js'

const path = '/config'

/** A tree of one znode. Once that is read, the client asks for the next change. */
function treeProgram(client: AskingClient): Program<ValueContext> {
  let tree: Tree | undefined
  let listener: ((event: WatchSignal) => void) | undefined
  let waiting = new AbortController()
  const reader = {
    state: 'connected',
    chroot: '',
    getData: async (of: string) => {
      const found = await client.getData(of).catch((error: unknown) => error as Error)
      const { signal } = (waiting = new AbortController())
      client.change({ signal }).then(
        () => listener?.({ type: 3, state: 3, path }),
        () => listener?.(null),
      )
      if (found instanceof Error) throw found
      return found
    },
  }
  const shared = {
    watched: {
      add: (_: string, __: string, own: typeof listener) => Promise.resolve((listener = own)),
      remove() {},
    },
    states: new Set(),
    holding: <T>(promise: Promise<T>) => promise,
  }
  return {
    call(name) {
      if (name === 'SET') client.setData(path, 'new').catch(() => {})
      else if (name === 'REPLACE')
        client.multi([{ delete: path }, { create: path, data: 'new' }]).catch(() => {})
      else {
        tree = new Tree(reader as unknown as RecipeClient, shared as unknown as SharedSession, path)
        void tree.open({})
      }
    },
    ended: () => waiting.abort(new Error('the session has ended')),
    compare(t, { context: { shown } }, about) {
      const stat = tree?.get(path)?.stat
      const found = stat && [stat.czxid, stat.version]
      t.deepEqual(found, shown === null ? undefined : [BigInt(shown.created), Number(shown.version)], about)
    },
  }
}

test('VALUE-20, VALUE-21: a tree asks for what the machine’s state says, and the invariants hold', async (t) => {
  const walks = { seeds: 200, steps: 40, clients: 3, calls: 6 }
  const rules = await besideSpec(t, valueRecipe, walks, treeProgram)
  assertTaken(t, rules, 'VALUE-10 VALUE-11 VALUE-12 VALUE-13')
})
