/** Mistakes at which a server's own assertions stop it. `test/server/broken-servers.test.ts` shows each one at its assertion. */
import type { Mutant } from '../mutant.js'

const tests = ['dist/test/simulate/ensembles.test.js']

export const lostOrderMutants: readonly Mutant[] = [
  {
    id: 'standalone-write-stays-proposed',
    file: 'src/server/replication/local-replication.ts',
    find: 'this.proposals.splice(0, done)',
    replace: 'this.proposals.slice(0, done)',
    rules: ['SERVICE-41'],
  },
  {
    id: 'standalone-write-does-not-count',
    file: 'src/server/replication/local-replication.ts',
    find: 'admit(pending), ++this.proposed)',
    replace: 'admit(pending), this.proposed + 1n)',
    rules: ['SERVICE-20'],
  },
  {
    id: 'leader-numbers-from-its-tree',
    file: 'src/server/replication/leader-replication.ts',
    find: 'transaction = build(zxid);',
    replace: 'transaction = build(this.parts.state.tree.lastProcessedZxid + 1n);',
    rules: ['BROADCAST-51'],
    tests,
  },
  {
    id: 'proposal-does-not-count',
    file: 'src/core/broadcast/proposals.ts',
    find: 'this.lastProposed = transaction.header.zxid;',
    replace: '',
    rules: ['BROADCAST-51'],
    tests,
  },
  {
    id: 'committed-proposal-stays-outstanding',
    file: 'src/core/broadcast/proposals.ts',
    find: 'return this.outstanding.shift();',
    replace: 'return this.outstanding.peek();',
    rules: ['BROADCAST-54'],
    tests,
  },
  {
    id: 'proposal-in-the-committed-log',
    file: 'src/core/broadcast/commits.ts',
    find: 'this.proposals.add(transaction);',
    replace: 'this.proposals.add(transaction);\n        this.options.committedLog.add(transaction);',
    rules: ['BROADCAST-54'],
    tests,
  },
  {
    id: 'leader-logs-again-at-the-commit',
    file: 'src/core/broadcast/commits.ts',
    find: "this.emit({ type: 'COMMIT', transaction });",
    replace:
      "this.emit({ type: 'APPEND', transaction });\n        this.emit({ type: 'COMMIT', transaction });",
    rules: ['SERVICE-20'],
    tests,
  },
  {
    id: 'leader-writes-its-epoch-as-accepted',
    file: 'src/server/ensemble/leader-service.ts',
    find: 'data.epochs.writeCurrent(epoch)',
    replace: 'data.epochs.writeAccepted(epoch)',
    rules: ['BROADCAST-30'],
    tests,
  },
  {
    id: 'learner-writes-an-offered-epoch-as-current',
    file: 'src/server/ensemble/learner-service.ts',
    find: 'data.acceptEpoch(effect.epoch)',
    replace: 'data.epochs.writeCurrent(effect.epoch)',
    rules: ['BROADCAST-24', 'BROADCAST-79'],
    tests,
  },
  {
    id: 'earlier-epoch-taken-for-a-new-one',
    file: 'src/core/broadcast/learner-role.ts',
    find: 'epoch > this.options.acceptedEpoch',
    replace: 'epoch !== this.options.acceptedEpoch',
    rules: ['BROADCAST-26', 'BROADCAST-79'],
    tests: ['dist/test/core/broadcast/*.test.js'],
  },
  {
    id: 'follower-logs-its-oldest-proposal',
    file: 'src/core/broadcast/learner-role.ts',
    find: 'this.kept.keep(transaction);\n        this.log(transaction);',
    replace: 'this.kept.keep(transaction);\n        this.log(this.kept.oldest);',
    rules: ['BROADCAST-52'],
    tests,
  },
  {
    id: 'diff-applied-before-it-is-logged-too',
    file: 'src/core/broadcast/learner-role.ts',
    find: "of this.kept.list(this.kept.committedCount))\n            this.effects.push({ type: 'APPEND', transaction }",
    replace:
      "of this.kept.list(this.kept.committedCount))\n            this.effects.push({ type: 'APPEND', transaction }, { type: 'COMMIT', transaction }",
    rules: ['BROADCAST-44', 'SERVICE-41'],
    tests,
  },
  {
    id: 'learner-does-not-wait-for-its-snapshot',
    file: 'src/server/ensemble/learner-service.ts',
    find: "return this.durably(data.installSnapshot(), { type: 'SNAPSHOT_WRITTEN' });",
    replace:
      "this.durably(data.installSnapshot(), { type: 'SNAPSHOT_WRITTEN' });\n                return this.step({ type: 'SNAPSHOT_WRITTEN' });",
    rules: ['BROADCAST-45'],
    tests,
  },
]
