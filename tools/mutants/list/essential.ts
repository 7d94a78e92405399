/** Essential mistakes that only a nearly right value shows, or a case that was written for another class. */
import type { Mutant } from '../mutant.js'

export interface EssentialMutant extends Mutant {
  /** The `--only` of cases that find it. */
  readonly only: string
}

const acceptsPassword = (
  id: string,
  condition: string,
  only = 'a wrong password is refused',
): EssentialMutant => ({
  id,
  file: 'src/server/requests/client-sessions.ts',
  find: 'return this.passwordsOf(sessionId).some((right) => equal(passwd, right));',
  replace: `const [right] = this.passwordsOf(sessionId); return equal(passwd, right) || ${condition};`,
  rules: ['SESSION-41'],
  only,
})

export const essentialMutants: readonly EssentialMutant[] = [
  acceptsPassword('password-end-ignored', 'equal(passwd.subarray(0, 8), right.subarray(0, 8))'),
  acceptsPassword('password-start-ignored', 'equal(passwd.subarray(8), right.subarray(8))'),
  acceptsPassword('blank-password-accepted', 'passwd.every((byte) => byte === 0)'),
  acceptsPassword('null-password-accepted', '!passwd?.length', 'a null password'),
  {
    id: 'check-removes-the-watch',
    file: 'src/core/watcher/watch-requests.ts',
    find: 'checkWatches(path, type, connection) {',
    replace: 'checkWatches(path, type, connection) { return this.removeWatches(path, type, connection);',
    rules: ['WATCHER-52'],
    only: 'WATCHER-52',
  },
  {
    id: 'open-entry-dropped-beside-others',
    file: 'src/core/acl/access.ts',
    find: 'return fixed;',
    replace:
      "return fixed.filter(({ id, perms }) => fixed.length === 1 || id.scheme !== 'world' || perms !== 31);",
    rules: ['TREE-41'],
    only: 'ACL-40',
  },
  {
    id: 'forbidden-multi-stays-pending',
    file: 'src/core/tree/prepare.ts',
    find: 'this.outstanding.rollback(mark);',
    replace: 'if (refusal.err !== ErrorCode.NoAuth) this.outstanding.rollback(mark);',
    rules: ['TREE-81'],
    only: 'a multi without a permission',
  },
]
