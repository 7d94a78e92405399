/** Four differences of ClickHouse Keeper. Applied together, they imitate a useful server that isn't Apache. */
import type { Mutant } from '../mutant.js'
import { treeMutants } from './tree.js'

export const keeperDifferences: readonly Mutant[] = [
  {
    id: 'no-session-resumed',
    file: 'src/server/requests/client-sessions.ts',
    find: 'return this.passwordsOf(sessionId).some((right) => equal(passwd, right));',
    replace: 'return false;',
    rules: ['SESSION-43'],
  },
  {
    id: 'close-unanswered',
    file: 'src/server/requests/replies.ts',
    find: 'writeReply(out, reply, pending.type);',
    replace: 'if (pending.type !== OpCode.closeSession) writeReply(out, reply, pending.type);',
    rules: ['SESSION-62'],
  },
  // Two patches, because the count must not change the numbers of sequential znodes.
  {
    id: 'set-data-counted-in-the-parent',
    file: 'src/core/tree/data-tree.ts',
    find: 'const more = this.replaceData(node, data);',
    replace:
      "const more = this.replaceData(node, data); this.nodes.get(parentOf(path) ?? '')?.countChange();",
    rules: ['TREE-22'],
  },
  {
    id: 'cversion-includes-set-data',
    file: 'src/core/tree/znode.ts',
    find: 'get cversion() {',
    replace: `static changes = new Map();
      get changes() { return Znode.changes.get(this.id + ' ' + this.czxid) ?? 0; }
      countChange() { Znode.changes.set(this.id + ' ' + this.czxid, this.changes + 1); }
      get cversion() { return this.usualCversion + this.changes; }
      get usualCversion() {`,
    rules: ['TREE-22'],
  },
  treeMutants.find(({ id }) => id === 'pzxid-kept-on-delete')!,
]
