/** Mistakes with local sessions. */
import type { Mutant } from '../mutant.js'

const tests = ['dist/test/server/local-sessions.test.js']

export const localSessionMutants: readonly Mutant[] = [
  {
    id: 'leader-is-asked-for-local-session',
    file: 'src/server/requests/client-sessions.ts',
    find: 'if (sessions.local?.has(request.sessionId) === true)',
    replace: 'if (false)',
    rules: ['SESSION-91'],
    tests,
  },
  {
    id: 'leader-gives-away-its-local-session',
    file: 'src/server/replication/leader-replication.ts',
    find: 'sessions.has(sessionId) && ',
    replace: '',
    rules: ['SESSION-92'],
    tests,
  },
  {
    id: 'closing-local-session-is-renewed',
    file: 'src/core/session/session-tracker.ts',
    find: 'this.local.close(id);',
    replace: '',
    rules: ['SESSION-94'],
    tests,
  },
  {
    id: 'any-unknown-session-writes',
    file: 'src/core/session/session-tracker.ts',
    find: 'isForwarded ? !this.ids.isOwn(id) :',
    replace: 'isForwarded ? true :',
    rules: ['SESSION-95'],
    tests,
  },
  {
    id: 'multi-makes-no-session-global',
    file: 'src/core/tree/create-modes.ts',
    find: "return request.ops.some((op) => 'flags' in op && isEphemeralMode(op.flags));",
    replace: 'return false;',
    rules: ['SESSION-96'],
    tests,
  },
  {
    id: 'request-before-its-session-is-global',
    file: 'src/server/requests/request-dispatch.ts',
    find: 'upgradeLocalSession(pending, this.parts, this.context.now());',
    replace: 'queueMicrotask(() => upgradeLocalSession(pending, this.parts, this.context.now()));',
    rules: ['SESSION-96'],
    tests,
  },
  {
    id: 'global-session-loses-its-time',
    file: 'src/server/requests/request-dispatch.ts',
    find: 'sessions.touch(sessionId, connection.session.timeout, now);',
    replace: '',
    rules: ['SESSION-26', 'SESSION-96'],
    tests,
  },
  {
    id: 'local-session-owns-ephemerals',
    file: 'src/core/tree/operations.ts',
    find: 'if (ephemeral && by.ownerErr !== undefined)',
    replace: 'if (false)',
    rules: ['SESSION-97', 'SESSION-99'],
    tests,
  },
  {
    id: 'session-dead-until-it-is-global',
    file: 'src/core/session/session-tracker.ts',
    find: 'return state === attachedOrDetached || state === openingOrBecomingGlobal;',
    replace: 'return state === attachedOrDetached;',
    rules: ['SESSION-98'],
    tests,
  },
]
