/** Mistakes that show only where two circumstances meet, one for each kind of dimension of the conformance suite. */
import type { Mutant } from '../mutant.js'

export interface CombinationMutant extends Mutant {
  readonly servers: 1 | 3
  /** The combinations with these two values find it. */
  readonly pair: readonly [string, string]
}

const learner = 'src/server/ensemble/learner-service.ts'

const listed: readonly CombinationMutant[] = [
  {
    id: 'observer-drops-create2',
    file: learner,
    find: "this.step({ type: 'FORWARD', request });",
    replace: "if (this.name !== 'observing' || request.op !== 15) this.step({ type: 'FORWARD', request });",
    rules: ['SERVICE-12'],
    servers: 3,
    pair: ['operation=create2', 'route=observer'],
  },
  {
    id: 'check-reads-the-committed-version',
    file: 'src/core/tree/operations.ts',
    find: "{ op: 'check', path, version: nextVersion(node.version, version) }",
    replace: "{ op: 'check', path, version: nextVersion((this.tree.get(path) ?? node).version, version) }",
    rules: ['TREE-69'],
    servers: 1,
    pair: ['operation=multi check', 'pending=setData'],
  },
  {
    id: 'descendant-uses-up-a-data-watch',
    file: 'src/core/watcher/watchers-by-path.ts',
    find: '(hit = table.trigger(at, change, hit))',
    replace:
      '{ hit = table.trigger(at, change, hit); if (at !== path && table.watchers.has(at)) this.tables.data.trigger(at, CHANGED, undefined); }',
    rules: ['WATCHER-31'],
    servers: 1,
    pair: ['watches=data and recursive', 'watchHistory=set'],
  },
  {
    id: 'snapshot-multiplies-timeouts',
    file: 'src/server/storage/snapshot/snapshot-format.ts',
    find: 'writer.int(timeOut);',
    replace: 'writer.int(10 * timeOut);',
    rules: ['SERVICE-56'],
    servers: 1,
    pair: ['origin=snapshot', 'end=expiry'],
  },
  {
    id: 'learner-omits-later-sessions',
    file: learner,
    find: 'return [...heard].map(',
    replace: 'return [...heard].filter(([id]) => (id & 0xffffn) < 200n).map(',
    rules: ['SESSION-25'],
    servers: 3,
    pair: ['number=many sessions', 'end=expiry'],
  },
  {
    id: 'close-deletes-a-former-ephemeral',
    file: 'src/core/tree/outstanding.ts',
    find: '(change.exists && change.ephemeralOwner === session)',
    replace: 'change.exists',
    rules: ['SERVICE-22'],
    servers: 1,
    pair: ['route=standalone', 'closing=ephemeral to persistent'],
  },
]

export const combinationMutants: readonly CombinationMutant[] = listed.map((each) => ({
  ...each,
  tests: ['dist/test/conform/suite/combinations.long.test.js'],
}))
