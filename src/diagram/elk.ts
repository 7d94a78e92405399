/** Loads the graph layout library ELK for `layout.ts`. Its types declare a default export, but the module itself is the class. */
import { createRequire } from 'node:module'
import type { ELK } from 'elkjs/lib/elk-api.js'

export type { ElkExtendedEdge, ElkNode } from 'elkjs/lib/elk-api.js'

/** ELK, run in this thread. It takes a second to load, so that waits for the first layout. */
export const newElk = (): ELK =>
  new (createRequire(import.meta.url)('elkjs/lib/elk.bundled.js') as new () => ELK)()
