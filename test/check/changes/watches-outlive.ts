/** Watches survive the end of their connection. */
import { defineVariant, patch } from '../../../spec/variants/index.js'
import type { watchTables38Machine } from '../../../spec/watcher/watch-tables-38-machine.js'

export const variant = defineVariant({
  id: 'watches-outlive',
  title: 'watches stay when their connection ends',
  forbidden: [],
  bounds: {},
  machines: {
    watcher: patch<typeof watchTables38Machine>({ states: { watching: { on: { CONNECTION_LOST: null } } } }),
  },
})
