/** Mistakes of a server without a quorum. */
import type { Mutant } from '../mutant.js'

const scenario = ['dist/test/compare/scenario/scenarios.test.js']
const members = ['dist/test/server/ensemble/read-only.test.js']

export const readOnlyMutants: readonly Mutant[] = [
  {
    id: 'read-only-for-whoever-writes',
    file: 'src/server/requests/client-sessions.ts',
    find: '(request.readOnly !== true || sessions.has(request.sessionId))',
    replace: 'sessions.has(request.sessionId)',
    rules: ['SESSION-48'],
    tests: scenario,
  },
  {
    id: 'ensembles-session-refused-read-only',
    file: 'src/server/requests/client-sessions.ts',
    find: '(request.readOnly !== true || sessions.has(request.sessionId))',
    replace: 'request.readOnly !== true',
    rules: ['SESSION-49'],
    tests: scenario,
  },
  {
    id: 'sync-answered-read-only',
    file: 'src/server/requests/request-dispatch.ts',
    find: '(isWrite || type === OpCode.sync)',
    replace: 'isWrite',
    rules: ['SERVICE-82'],
    tests: scenario,
  },
  {
    id: 'own-session-outlives-its-closing',
    file: 'src/server/requests/replies.ts',
    find: 'if (pending.type === OpCode.closeSession)\n            this.endLocal(pending.sessionId);',
    replace: '',
    rules: ['SERVICE-84'],
    tests: ['dist/test/server/local-sessions.test.js'],
  },
  {
    id: 'own-sessions-never-expire',
    file: 'src/server/requests/client-sessions.ts',
    find: 'sessions.local?.overdue(now) ?? []',
    replace: '[]',
    rules: ['SERVICE-84'],
    tests: scenario,
  },
  {
    id: 'reads-go-on-with-a-leader',
    file: 'src/server/ensemble/member-machine.ts',
    find: "exit: ['endReads'],",
    replace: '',
    rules: ['SERVICE-80'],
    tests: members,
  },
  {
    id: 'read-only-at-once',
    file: 'src/server/ensemble/leader-search.ts',
    find: '> Math.max(shortestSearch, tickTime)',
    replace: '> tickTime',
    rules: ['SERVICE-80'],
    tests: members,
  },
  {
    id: 'one-search-for-all',
    file: 'src/server/ensemble/leader-search.ts',
    find: 'this.began = this.outside.clock.elapsed();',
    replace: 'this.began ||= this.outside.clock.elapsed();',
    rules: ['SERVICE-80'],
    tests: members,
  },
]
