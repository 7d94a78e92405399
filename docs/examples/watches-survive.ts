/**
 * Watches that survive their connection, so that clients need not set them again. A client then misses the changes that happened
 * while it was disconnected. `replaces` names the two rules that the change means to break.
 */
import type { watchTablesMachine } from 'zoospec/spec/watcher/watch-tables-machine'
import { defineVariant, patch } from 'zoospec/variant'

export const variant = defineVariant({
  id: 'watches-survive',
  title: 'watches survive the end of their connection',
  forbidden: ['WATCHER-70'],
  bounds: { model: 'watcher', connections: 1, paths: 1 },
  machines: {
    watches: patch<typeof watchTablesMachine>({ states: { watching: { on: { CONNECTION_LOST: null } } } }),
  },
  replaces: ['WATCHER-70', 'WATCHER-81'],
})
