/** Mistakes in the path of writes, syncs and sessions between servers. */
import type { Mutant } from '../mutant.js'

const tests = ['dist/test/server/replication.test.js', 'dist/test/server/sessions.test.js']

export const replicationMutants: readonly Mutant[] = [
  {
    id: 'learner-answers-sync-itself',
    file: 'src/server/replication/learner-replication.ts',
    find: "this.forward({ type: 'SYNC', sessionId, cxid, body });\n        return false;",
    replace: "this.forward({ type: 'SYNC', sessionId, cxid, body });\n        return true;",
    rules: ['SERVICE-33'],
    tests,
  },
  {
    id: 'leader-answers-sync-at-once',
    file: 'src/server/replication/leader-replication.ts',
    find: 'if (this.arriving + this.origins.length === 0 && !this.window.holds(sessionId))',
    replace: 'if (true)',
    rules: ['SERVICE-33'],
    tests,
  },
  {
    id: 'session-not-revalidated',
    file: 'src/server/requests/client-sessions.ts',
    find: 'return replication.revalidate !== undefined && isPasswordRight(request);',
    replace: 'return false;',
    rules: ['SESSION-53'],
    tests,
  },
  {
    id: 'renewal-claims-no-session',
    file: 'src/server/replication/leader-replication.ts',
    find: 'if (isAlive)\n            sessions.claim(sessionId, sid);',
    replace: '',
    rules: ['SESSION-54'],
    tests,
  },
  {
    id: 'session-that-comes-to-the-leader-not-claimed',
    file: 'src/server/requests/client-sessions.ts',
    find: 'this.parts.replication.renewed?.(connection.sessionId);',
    replace: '',
    rules: ['SESSION-50', 'SESSION-54'],
    tests,
  },
  {
    id: 'learner-ends-sessions',
    file: 'src/server/core.ts',
    find: 'if (replication.leads)\n            for (const id of sessions.overdue(now))',
    replace: 'for (const id of sessions.overdue(now))',
    rules: ['SESSION-33'],
    tests,
  },
  {
    id: 'learner-takes-any-write-for-its-own',
    file: 'src/server/replication/learner-replication.ts',
    find: 'if (writes === undefined || pending?.xid !== cxid)',
    replace: 'if (writes === undefined)',
    rules: ['SERVICE-12'],
    tests,
  },
  {
    id: 'write-forwarded-without-its-record',
    file: 'src/server/requests/request-dispatch.ts',
    find: 'const record = isForwarded ? this.reader.copyRest() : noBytes;',
    replace: 'const record = noBytes;',
    rules: ['BROADCAST-50'],
    tests,
  },
  {
    id: 'renewed-session-unknown-here',
    file: 'src/server/requests/client-sessions.ts',
    find: 'if (connection.isRevalidating)',
    replace: 'if (false)',
    rules: ['SESSION-53'],
    tests,
  },
  {
    id: 'leader-applies-what-it-has-not-logged',
    file: 'src/core/broadcast/commits.ts',
    find: "this.want({ type: 'APPEND', transaction });",
    replace: '',
    rules: ['SERVICE-26'],
    tests: ['dist/test/simulate/ensembles.test.js'],
  },
]
