/** Mistakes that the simulation notices only with other settings than the usual ones. */
import type { Mutant } from '../mutant.js'

const tests = ['dist/test/simulate/drawn-settings.test.js']

export const settingMutants: readonly Mutant[] = [
  {
    id: 'leader-survives-a-failed-epoch',
    file: 'src/server/ensemble/leader-service.ts',
    find: 'write.then(written, (error) => this.parts.fail(error))',
    replace: 'write.then(written, (error) => this.logFailed(String(error)))',
    rules: ['BROADCAST-66'],
    tests,
  },
  {
    id: 'snappy-header-precedes-the-freeze',
    file: 'src/server/storage/snapshot/snapshot-compression.ts',
    find: 'let isFirst = true;',
    replace: "let isFirst = false; if (method === 'snappy') yield snappyHeader;",
    rules: ['BROADCAST-58'],
    tests,
  },
  {
    id: 'auth-is-throttled',
    file: 'src/server/requests/request-dispatch.ts',
    find: 'neverThrottled.has(type)',
    replace: 'neverThrottled.has(type) && type !== OpCode.auth',
    rules: ['WIRE-80'],
    tests,
  },
  {
    id: 'throttled-reply-has-an-old-zxid',
    file: 'src/server/requests/replies.ts',
    find: 'pending.ready?.err === ErrorCode.ThrottledOp',
    replace: 'false',
    rules: ['SERVICE-24'],
    tests,
  },
]
