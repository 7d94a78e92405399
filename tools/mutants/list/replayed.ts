/**
 * The known bugs of `spec/variants` and the findings of `docs/deviations.md`, as mistakes in the server. Each is tested only with
 * its own scenario, which must notice it; the exceptions have reasons.
 */
import type { Mutant } from '../mutant.js'
import { storageMutants } from './storage.js'
import { zabMutants } from './zab.js'

const tests = ['dist/test/simulate/on-servers/known-bugs.long.test.js']

/** Mistakes of other lists, by their scenario. */
const shared: Readonly<Record<string, string>> = {
  'acks-outlive-connection': 'acks-outlive-their-connection',
  'trunc-into-snapshot': 'trunc-into-snapshot-goes-on',
  'zookeeper-3104': 'newleader-before-what-was-queued',
  'zookeeper-3642': 'synchronization-kept-in-memory',
  'zookeeper-3911': 'newleader-acked-without-its-history',
  'zookeeper-4785': 'durable-before-synced',
  'trunc-kept-in-memory': 'synchronization-kept-in-memory',
  'acknowledged-write-lost': 'acks-outlive-their-connection',
  'acknowledged-write-lost-with-elections': 'acks-outlive-their-connection',
  'trunc-keeps-too-much': 'trunc-keeps-the-first-transaction-behind',
}

/** The reason why a bug's scenario doesn't notice it here. */
const survives: Readonly<Record<string, string>> = {
  'trunc-kept-in-memory':
    'a server sends NEWLEADER in the turn in which it sends TRUNC, so no COMMIT comes between; the scenario of zookeeper-3642 notices it',
  'trunc-past-committed-log':
    'a server sends NEWLEADER in the turn in which it sends TRUNC, so no COMMIT comes between; the cases of `conform peer` notice it',
  'trunc-keeps-too-much':
    'a log begins with each role, so what comes behind a zxid that no log has is a whole log, and is removed',
  'zookeeper-1549':
    'the learner starts over where its snapshot is too new (BROADCAST-41); the bug needs that rule to be broken too',
  'zookeeper-2845':
    'the log is named for its first record, which is the one that is there twice: the second takes the place of the first',
  'zookeeper-3104': 'a tree as small as this is sent in one turn, so nothing is committed meanwhile',
  'zookeeper-4712':
    'the log is named for its first record, which is the one that is there twice: the second takes the place of the first',
  'zookeeper-4925':
    'a server that leaves a role with a proposal that it has not applied reads its log again, and its committed log is whole',
}

const own: readonly Omit<Mutant, 'tests'>[] = [
  {
    id: 'trunc-behind-the-log',
    file: 'src/server/ensemble/member-data.ts',
    find: 'const isTruncated = truncateLog(disk, this.directory.folders, zxid);',
    replace:
      "const isTruncated = truncateLog(disk, this.directory.folders, zxid);\n        if (!isTruncated) this.options.onFailure(new Error('the log can not be cut'));",
    rules: ['BROADCAST-41'],
  },
  {
    id: 'paper-broadcast-set',
    file: 'src/core/broadcast/leader-role.ts',
    find: 'forward(learners, message) {\n        for (const learner of learners) {',
    replace:
      "forward(learners, message) {\n        for (const learner of learners) {\n            if (message.type === 'PROPOSAL' && learner.stage < stages.acked)\n                continue;",
    rules: ['BROADCAST-51'],
  },
  {
    id: 'paper-commit-ld',
    file: 'src/core/broadcast/leader-role.ts',
    find: 'forward(learners, message) {\n        for (const learner of learners) {',
    replace:
      "forward(learners, message) {\n        for (const learner of learners) {\n            if (message.type === 'COMMIT' && learner.stage !== stages.uptodate)\n                continue;",
    rules: ['BROADCAST-36', 'BROADCAST-54'],
  },
  {
    id: 'paper-redundant-proposal',
    file: 'src/core/broadcast/leader-role.ts',
    find: 'ackOwn({ zxid }) {',
    replace:
      "ackOwn({ zxid }) {\n        for (const transaction of this.proposals.list()) this.forward(this.learners.followers, { type: 'PROPOSAL', transaction });",
    rules: ['BROADCAST-51'],
  },
  {
    id: 'trunc-past-committed-log',
    file: 'src/core/broadcast/learner-role.ts',
    find: "its proposal');\n        this.commit(transaction);",
    replace:
      "its proposal');\n        if (this.truncateTo > 0n) this.effects.push({ type: 'COMMIT', transaction }); else this.commit(transaction);",
    rules: ['BROADCAST-16'],
  },
  {
    id: 'zookeeper-1549',
    file: 'src/server/ensemble/ensemble-server.ts',
    find: 'this.begin(new LeaderService(this.parts()));',
    replace:
      'this.data.needsSnapshot = true;\n        void this.data.saveFirstSnapshot().then(() => this.begin(new LeaderService(this.parts())));',
    rules: ['BROADCAST-58'],
  },
  {
    id: 'zookeeper-1653',
    file: 'src/server/storage/epoch-files.ts',
    find: "this.current = Math.max(this.read('current') ?? ofLog, ofLog);",
    replace:
      "this.current = this.read('current') ?? ofLog;\n        if (this.current < ofLog) throw new Error('the log is of a later epoch than currentEpoch');",
    rules: ['BROADCAST-14'],
  },
  {
    id: 'zookeeper-2845',
    file: 'src/server/ensemble/member-data.ts',
    find: "if (after === 'fromDisk' || (after === 'withLog' && isBehind))",
    replace: 'if (false)',
    rules: ['BROADCAST-63'],
  },
  {
    id: 'zookeeper-4394',
    file: 'src/core/broadcast/learner-role.ts',
    find: 'ackNewLeader() {',
    replace: 'ackNewLeader() {\n        while (this.kept.take() !== undefined);',
    rules: ['BROADCAST-46', 'BROADCAST-48'],
  },
  {
    id: 'zookeeper-4643',
    file: 'src/core/broadcast/learner-machine.ts',
    find: "entry: 'logCommitted',",
    replace: "entry: ['writeCurrentEpoch', 'logCommitted'],",
    rules: ['BROADCAST-46', 'BROADCAST-47'],
  },
  {
    id: 'zookeeper-4646',
    file: 'src/core/broadcast/learner-machine.ts',
    find: "target: 'loggingCommitted',\n                                actions: 'keepConfiguration',",
    replace: "target: 'writingEpoch', actions: ['keepConfiguration', 'logCommitted', 'commitLogged'],",
    rules: ['BROADCAST-46', 'BROADCAST-47'],
  },
  {
    id: 'zookeeper-4685',
    file: 'src/core/broadcast/learner-role.ts',
    find: 'commitLogged() {',
    replace:
      "commitLogged() {\n        for (const { header } of this.kept.list(this.kept.committedCount)) this.send({ type: 'ACK', zxid: header.zxid });",
    rules: ['BROADCAST-38', 'BROADCAST-47'],
  },
  {
    id: 'zookeeper-4712',
    file: 'src/server/ensemble/member-data.ts',
    find: "await this.directory.log.close();\n        this.served = 0n;\n        const isBehind = this.tree.lastProcessedZxid !== this.lastLogged;\n        if (after === 'fromDisk' || (after === 'withLog' && isBehind))\n            this.load();\n        else",
    replace: '',
    rules: ['BROADCAST-63'],
  },
  {
    id: 'zookeeper-4882',
    file: 'src/server/ensemble/ensemble-server.ts',
    find: 'onFailure: (error) => this.fail(error),',
    replace: 'onFailure: (error) => this.role?.logFailed(error.message),',
    rules: ['BROADCAST-63', 'BROADCAST-66'],
  },
  {
    id: 'zookeeper-4925',
    file: 'src/core/broadcast/learner-role.ts',
    find: 'for (const transaction of this.kept.takeCommitted())\n            this.commit(transaction);\n    }\n    writeCurrentEpoch',
    replace:
      "for (const transaction of this.kept.takeCommitted())\n            this.effects.push({ type: 'COMMIT', transaction });\n    }\n    writeCurrentEpoch",
    rules: ['BROADCAST-46', 'BROADCAST-43'],
  },
]

const known = [...storageMutants, ...zabMutants]

const all: readonly Omit<Mutant, 'tests'>[] = [
  ...own,
  ...Object.entries(shared).map(([id, mistake]) => {
    const mutant = known.find((each) => each.id === mistake)
    if (mutant === undefined) throw new Error(`no list has the mutant ${mistake}`)
    return { ...mutant, id }
  }),
]

export const bugMutants: readonly Mutant[] = all.map((mutant) => {
  const why = survives[mutant.id]
  return { ...mutant, id: `same-as-${mutant.id}`, tests, ...(why === undefined ? {} : { survives: why }) }
})
