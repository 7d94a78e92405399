/** A parameter of the pairwise tests in `dimensions.ts`: the write that is still uncommitted when the tested operation arrives (SERVICE-22). */
import { anyDepth, type Depth, type Permission, withParent, withZnode } from './operations.js'

export interface EarlierWrite {
  readonly name: string
  /** Lines of a case. `program.ts` replaces the placeholder `ACL`. */
  readonly requests: readonly string[]
  /** How many znodes of the path `/p/x/c` may exist after the write. */
  readonly leaves: readonly Depth[]
  /** By how much the write changes that number. */
  readonly growth: -1 | 0 | 1
  readonly permissions: readonly Permission[]
}

const write = (
  name: string,
  leaves: readonly Depth[],
  growth: EarlierWrite['growth'],
  permissions: readonly Permission[],
  ...requests: readonly string[]
): EarlierWrite => ({ name, requests, leaves, growth, permissions })

const setData = 'setData /p/x data=pending'
/** Nobody loses or gains a permission. The written cases of ACL-61 test that, and Apache fails them now and then. */
const otherAcl = 'ACL;ip:10.0.0.2:r'

export const earlierWrites: readonly EarlierWrite[] = [
  write('none', anyDepth, 0, []),
  write('create', [2], 1, ['c'], 'create /p/x ACL'),
  write('create ephemeral', [2], 1, ['c'], 'create /p/x mode=ephemeral ACL'),
  write('delete', [1], -1, ['d'], 'delete /p/x'),
  write('delete and create', [2], 0, ['c', 'd'], 'delete /p/x', 'create /p/x ACL'),
  write('setData', withZnode, 0, ['w'], setData),
  write('setACL', withZnode, 0, ['a'], `setACL /p/x ${otherAcl}`),
  write('end of its owner', [1], -1, [], 'closeSession'),
  write('create child', [3], 1, ['c'], 'create /p/x/c ACL'),
  write('delete child', [2], -1, ['d'], 'delete /p/x/c'),
  write("end of its child's owner", [2], -1, [], 'closeSession'),
  write('create parent', [1], 1, [], 'create /p ACL'),
  write('delete parent', [0], -1, [], 'delete /p'),
  write('setData parent', withParent, 0, ['w'], 'setData /p data=pending'),
  write('setACL parent', withParent, 0, ['a'], `setACL /p ${otherAcl}`),
  write('create sibling', withParent, 0, ['c'], 'create /p/s mode=persistentSequential'),
  // A failed multi has to restore what was pending before it.
  write('rolled back create', [1], 0, ['c'], 'create /p/s', 'multi create /p/x; delete /none'),
  write('rolled back delete', [2], 0, ['w', 'd'], setData, `multi ${setData}; delete /p/x; delete /none`),
]

export const endsSession = ({ requests }: EarlierWrite): boolean => requests.includes('closeSession')

export const fitsInMulti = ({ requests }: EarlierWrite): boolean =>
  requests.every((each) => /^(create|delete|setData) /.test(each))
