/** A changed watch: after a reconnection, a persistent watch reports the changes that its znode still shows. */
import { named } from 'zoospec/spec/notation/named'
import { guards, type WatcherEvents } from 'zoospec/spec/watcher/watch-events'
import { mayHear } from 'zoospec/spec/watcher/watcher-model'
import { EventType } from 'zoospec/spec/vocabulary/index'
import { bring, chain, defineVariant, patch } from 'zoospec/variant'

const { when } = named<object, WatcherEvents>()
const bothChanged = when((_, event) => guards.dataChangedSince({ event }) && guards.childrenChangedSince({ event }))

export const missed = [
  { guard: 'bothChanged', actions: ['tellDataChanged', 'tellChildrenChanged'] },
  { guard: 'dataChangedSince', actions: ['tellDataChanged'] },
  { guard: 'childrenChangedSince', actions: ['tellChildrenChanged'] },
]

export function catchingUp(cases: typeof missed) {
  const SET_PERSISTENT = [...cases, {}].map((each) => ({ ...each, target: '.persistent' }))
  const tables = { persistent: { on: { SET_PERSISTENT } } }
  return chain(bring({ guards: { bothChanged } }), patch({ states: { watching: { states: tables } } }))
}

export const variant = defineVariant({
  id: 'watches-catch-up',
  title: 'a persistent watch catches up after a reconnection',
  forbidden: [],
  bounds: { model: 'service', sessions: 2, requests: 3 },
  replaces: ['WATCHER-64'],
  machines: { watches: catchingUp(missed) },
  stepInvariants: [
    {
      model: 'service',
      rule: 'CATCHUP-1',
      name: 'a persistent watch reports missed changes of data and of children',
      broken({ before: { tree, settings }, request, by, notifications }) {
        for (const path of (request?.['persistentWatches'] ?? []) as string[]) {
          const { acl = [], mzxid = 0n, pzxid = 0n } = tree.get(path) ?? {}
          if (!mayHear({ type: 'dataChanged', path, acl }, by!.identities, settings)) continue
          const types = notifications.filter((each) => each.path === path).map(({ type }) => type)
          const seen = request!['relativeZxid'] as bigint
          if (mzxid > seen && !types.includes(EventType.NodeDataChanged)) return `the data of ${path}`
          if (pzxid > seen && !types.includes(EventType.NodeChildrenChanged)) return `the children of ${path}`
        }
        return null
      },
    },
  ],
})
