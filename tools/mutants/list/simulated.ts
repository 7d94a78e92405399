/** Mistakes that simulated ensembles must notice, with the seeds of the tests. */
import type { Mutant } from '../mutant.js'
import { electionMutants } from './election.js'
import { quorumPortMutants } from './quorum-port.js'
import { replicationMutants } from './replication.js'
import { sessionMutants } from './session.js'
import { storageMutants } from './storage.js'
import { watcherMutants } from './watcher.js'
import { zabMutants } from './zab.js'

const tests = ['dist/test/simulate/ensembles.test.js']

/** By mutant: the simulations with scripted faults, for mistakes that drawn faults miss. */
const scripted: Readonly<Record<string, readonly string[]>> = {
  'acks-inherited-by-the-next-connection': ['dist/test/simulate/returning-follower.test.js'],
}

/** Mistakes of other lists, which their own tests also notice. */
const shared: readonly string[] = [
  'ack-before-fsync',
  'epoch-accepted-before-it-is-written',
  'trunc-ignored',
  'diff-committed-in-memory-only',
  'leader-without-a-quorum-goes-on',
  'learner-answers-sync-itself',
  'learner-ends-sessions',
  'write-forwarded-without-its-record',
  'requests-do-not-renew',
  'session-never-expires',
  'durable-before-synced',
  'snapshot-renamed-before-synced',
  'epoch-written-in-place',
  'later-epoch-taken-for-a-gap',
  'snapshot-installed-under-its-final-name',
  'snapshot-of-its-last-change',
  'trunc-keeps-the-first-transaction-behind',
  'own-ack-before-log',
  'sync-acks-all-that-waits',
  'acks-outlive-their-connection',
  'newleader-acked-before-the-epoch-is-written',
  'newleader-acked-without-its-history',
  'uptodate-before-a-quorum-has-newleader',
  'name-of-log-not-synced',
  'name-of-epoch-not-synced',
  'session-expires-a-timeout-early',
  'session-that-comes-to-the-leader-not-claimed',
  'session-not-revalidated',
  'moved-session-writes',
  'renewal-claims-no-session',
  'earlier-connection-kept',
  'timeout-not-raised',
  'timeout-not-lowered',
  'refusal-names-the-session',
  'wrong-password-accepted',
  'welcome-before-the-session-exists',
  'expired-session-renewed',
  'adopted-in-silence',
  'epoch-kept-when-established',
  'joined-with-its-own-round',
  'quorum-counts-observers',
  'persistent-watch-used-up',
  'watch-fires-twice',
  'set-watches-misses-changed-data',
  'acks-inherited-by-the-next-connection',
  'learner-takes-any-write-for-its-own',
  'expired-session-keeps-its-connection',
]

const known = [
  ...electionMutants,
  ...quorumPortMutants,
  ...replicationMutants,
  ...sessionMutants,
  ...storageMutants,
  ...watcherMutants,
  ...zabMutants,
]

/** Mistakes that only this list has. Most are between the cores, where only a whole server shows them. */
const own: readonly Omit<Mutant, 'tests'>[] = [
  {
    id: 'one-follower-is-sent-no-proposals',
    file: 'src/core/broadcast/commits.ts',
    find: "this.forward(this.learners.followers, { type: 'PROPOSAL', transaction });",
    replace: "this.forward(this.learners.followers.slice(1), { type: 'PROPOSAL', transaction });",
    rules: ['BROADCAST-51'],
  },
  {
    id: 'snapshot-for-who-lacks-little',
    file: 'src/core/broadcast/synchronize.ts',
    find: 'return fromLog(log, peerZxid, max) ?? snap;',
    replace: 'return snap;',
    rules: ['BROADCAST-33'],
  },
  {
    id: 'trunc-done-in-words-only',
    file: 'src/server/ensemble/member-data.ts',
    find: 'const isTruncated = truncateLog(disk, this.directory.folders, zxid);',
    replace: 'const isTruncated = true;',
    rules: ['BROADCAST-41'],
  },
  {
    id: 'role-ends-and-memory-stays',
    file: 'src/server/ensemble/member-data.ts',
    find: "if (after === 'fromDisk' || (after === 'withLog' && isBehind))",
    replace: 'if (false)',
    rules: ['BROADCAST-63'],
  },
  {
    id: 'snapshot-sessions-lost',
    file: 'src/server/ensemble/member-data.ts',
    find: 'this.use(tree, new Map(sessions));',
    replace: 'this.use(tree, new Map());',
    rules: ['BROADCAST-45'],
  },
  {
    id: 'vote-without-its-history',
    file: 'src/server/ensemble/leader-search.ts',
    find: 'this.election.look(data, abstained, history);',
    replace: 'this.election.look({ ...data, zxid: 0n }, abstained, history);',
    rules: ['BROADCAST-15'],
  },
  {
    id: 'packets-behind-a-snapshot-lost',
    file: 'src/server/ensemble/leader-link.ts',
    find: 'this.stream.push(rest);',
    replace: '',
    rules: ['BROADCAST-40'],
  },
  {
    id: 'touched-sessions-not-told',
    file: 'src/server/ensemble/learner-service.ts',
    find: 'return [...heard].map(([sessionId, timeout]) => ({ sessionId, timeout }));',
    replace: 'return [];',
    rules: ['SESSION-53'],
  },
  {
    id: 'sync-counts-what-came-meanwhile',
    file: 'src/server/storage/log/log-writer.ts',
    find: 'this.fsync(this.file, () => this.done(batch));',
    replace: 'this.fsync(this.file, () => this.done({ ...batch, zxid: this.appended }));',
    rules: ['BROADCAST-52', 'SERVICE-70'],
  },
  {
    id: 'rolled-log-not-synced',
    file: 'src/server/storage/log/log-writer.ts',
    find: 'this.retired.push(this.file);',
    replace: 'this.file.close();',
    rules: ['SERVICE-70'],
  },
  {
    id: 'majority-with-half',
    file: 'src/core/quorum/quorum-verifier.ts',
    find: '2 * countOf(this.voters, sids) > this.voters.size',
    replace: '2 * countOf(this.voters, sids) >= this.voters.size',
    rules: ['QUORUM-12'],
  },
  {
    id: 'gone-follower-still-counted',
    file: 'src/core/broadcast/learners.ts',
    find: 'this.byId.delete(id);\n        this.updateLists();',
    replace: 'this.byId.delete(id);',
    rules: ['BROADCAST-61'],
  },
  {
    id: 'leader-synchronizes-up-to-its-start',
    file: 'src/core/broadcast/commits.ts',
    find: 'this.lastProcessed = zxid;\n        this.options.committedLog.add(transaction);',
    replace: 'this.options.committedLog.add(transaction);',
    rules: ['BROADCAST-31'],
  },
  {
    id: 'snapshot-of-the-sessions-of-its-start',
    file: 'src/server/ensemble/member-data.ts',
    find: 'return this.entries?.() ?? [...this.sessions];',
    replace: 'return [...this.sessions];',
    rules: ['SESSION-43', 'BROADCAST-58'],
  },
  {
    id: 'sessions-of-a-role-end-with-it',
    file: 'src/server/ensemble/member-data.ts',
    find: 'this.sessions = new Map(this.entries());',
    replace: '{}',
    rules: ['SESSION-43', 'BROADCAST-63'],
  },
  {
    id: 'session-of-a-diff-forgotten',
    file: 'src/server/ensemble/member-data.ts',
    find: 'this.sessions.set(header.clientId, txn.timeOut);',
    replace: '{}',
    rules: ['SESSION-10', 'BROADCAST-44'],
  },
  {
    id: 'committed-log-kept-at-a-load',
    file: 'src/server/ensemble/member-data.ts',
    find: 'this.committedLog.clear();\n        this.replaced = undefined;',
    replace: 'this.replaced = undefined;',
    rules: ['BROADCAST-33'],
  },
  {
    id: 'log-cut-and-memory-stays',
    file: 'src/server/ensemble/member-data.ts',
    find: 'this.load();\n            assertAtMost(',
    replace: 'assertAtMost(',
    rules: ['BROADCAST-41'],
  },
]

/** Mistakes that lose no write in most runs, but leave the proved protocol at once. */
const unproved: readonly Omit<Mutant, 'tests'>[] = [
  {
    id: 'current-epoch-written-with-the-accepted-one',
    file: 'src/server/storage/epoch-files.ts',
    find: "await this.write('accepted', epoch);",
    replace: "await this.write('accepted', epoch);\n        await this.write('current', epoch);",
    rules: ['BROADCAST-47', 'PROOF-55'],
  },
  {
    id: 'trunc-cuts-one-write-too-many',
    file: 'src/server/ensemble/member-data.ts',
    find: 'truncateLog(disk, this.directory.folders, zxid);',
    replace: 'truncateLog(disk, this.directory.folders, zxid - 1n);',
    rules: ['BROADCAST-41', 'PROOF-55'],
  },
]

const missing = shared.find((id) => !known.some((mutant) => mutant.id === id))
if (missing !== undefined) throw new Error(`no list has the mutant ${missing}`)

export const simulatedMutants: readonly Mutant[] = [
  ...own.map((mutant) => ({ ...mutant, tests })),
  ...unproved.map((mutant) => ({ ...mutant, tests: ['dist/test/simulate/proof-steps.test.js'] })),
  ...known
    .filter(({ id }) => shared.includes(id))
    .map((mutant) => ({ ...mutant, id: `${mutant.id}-simulated`, tests: scripted[mutant.id] ?? tests })),
]
