/** Mistakes that only special cases find from outside: with many logs, over a fuzzy snapshot, for one kind of request, in surplus bytes. */
import type { Mutant } from '../mutant.js'

export interface OutsideMutant extends Mutant {
  /** For `conform --launch` and `conform peer`: the `--only` of a case that finds it, and the rules that the report may name. */
  readonly foundBy: Partial<
    Record<'launch' | 'peer', readonly [only: string, rule: string, ...orRules: string[]]>
  >
}

type MutantEntry = Omit<OutsideMutant, 'rules' | 'tests'>

/**
 * If the crash comes before the lost write's response, the loss shows only as a gap before a later write of that client. If the
 * server notices the loss itself, it refuses to start.
 */
const rollingCrash = ['begins new logs', 'SERVICE-70', 'SERVICE-23', 'BROADCAST-80'] as const
const fuzzy = ['while the tree changed', 'FILES-46'] as const
const overFuzzy = { launch: fuzzy, peer: fuzzy }
const manyLogs = ['in whichever log', 'BROADCAST-13'] as const
const purge = ['a purge keeps', 'FILES-12'] as const
const damaged = ['passes over damaged', 'FILES-44'] as const
const tree = 'src/core/tree/data-tree.ts'

const withLogs: readonly MutantEntry[] = [
  {
    id: 'rolling-drops-the-buffer',
    file: 'src/server/storage/log/log-writer.ts',
    find: 'this.write();\n        if (this.isFailed)\n            return;\n        this.retired',
    replace: '{ this.writer.clear(); this.written = this.appended; }\n        this.retired',
    foundBy: { launch: rollingCrash },
  },
  {
    id: 'recovery-skips-the-log-around-the-snapshot',
    file: 'src/server/storage/recovery.ts',
    find: 'logsAfter(logs, zxid ?? -1n)',
    replace: 'logs.filter((log) => log.zxid > (zxid ?? -1n))',
    foundBy: { launch: fuzzy, peer: manyLogs },
  },
  {
    id: 'recovery-skips-a-log-with-one-later-record',
    file: 'src/server/storage/recovery.ts',
    find: 'logsAfter(logs, zxid ?? -1n)',
    replace: 'logsAfter(logs, (zxid ?? -1n) + 1n)',
    foundBy: { launch: fuzzy },
  },
  {
    id: 'recovery-reads-two-logs-at-most',
    file: 'src/server/storage/recovery.ts',
    find: 'replay.run(replayed);',
    replace: 'replay.run(replayed.slice(0, 2));',
    foundBy: { launch: fuzzy, peer: manyLogs },
  },
  {
    id: 'recovery-tries-the-newest-snapshot-only',
    file: 'src/server/storage/recovery.ts',
    find: "sorted('snapshot', names).reverse()",
    replace: "sorted('snapshot', names).slice(-1)",
    foundBy: { launch: damaged },
  },
  {
    id: 'seal-not-compared',
    file: 'src/server/storage/snapshot/snapshot-format.ts',
    find: 'sealOf(seal) === BigInt(checksum)',
    replace: 'sealOf(seal) !== undefined',
    foundBy: { launch: damaged },
  },
  {
    id: 'periodic-snapshot-without-sessions',
    file: 'src/server/storage/housekeeping.ts',
    find: 'tree, sessions, ',
    replace: 'tree, [], ',
    foundBy: { launch: ['begins new logs', 'SERVICE-51'] },
  },
  {
    // As in ZOOKEEPER-3127, the name claims a transaction that the snapshot lacks.
    id: 'snapshot-named-after-the-next-transaction',
    file: 'src/server/storage/snapshot/snapshot-file.ts',
    find: "fileName('snapshot', tree.lastProcessedZxid)",
    replace: "fileName('snapshot', tree.lastProcessedZxid + (tree.size > 6 ? 1n : 0n))",
    foundBy: { launch: rollingCrash, peer: ['during a long multi', 'SERVICE-21'] },
  },
  {
    id: 'purge-removes-the-log-around-a-snapshot',
    file: 'src/server/storage/purge.ts',
    find: 'logsAfter(logs, zxid)',
    replace: 'logs.filter((log) => log.zxid >= zxid)',
    foundBy: { launch: purge },
  },
  {
    id: 'purge-keeps-the-logs-of-the-newest-snapshot-only',
    file: 'src/server/storage/purge.ts',
    find: 'const { zxid } = snapshots[oldest];',
    replace: 'const { zxid } = snapshots[oldest + keep - 1];',
    foundBy: { launch: purge },
  },
  {
    id: 'purge-counts-truncated-snapshots',
    file: 'src/server/storage/purge.ts',
    find: 'verifier.check();',
    replace: '',
    foundBy: { launch: purge },
  },
  {
    id: 'trunc-leaves-later-logs',
    file: 'src/server/storage/log/truncate-log.ts',
    find: 'disk.remove(path);',
    replace: '{}',
    foundBy: { peer: ['logged after a restart', 'BROADCAST-41'] },
  },
  {
    id: 'trunc-removes-the-last-log-only',
    file: 'src/server/storage/log/truncate-log.ts',
    find: 'disk.remove(path);',
    replace: '{ disk.remove(path); break; }',
    foundBy: { peer: ['from several logs', 'BROADCAST-41'] },
  },
]

const overSnapshots: readonly MutantEntry[] = [
  {
    // ZOOKEEPER-3125
    id: 'deletion-of-a-missing-znode-leaves-pzxid',
    file: tree,
    find: 'if (header.zxid > parent.pzxid)',
    replace: 'if (header.zxid > parent.pzxid && this.nodes.get(path) !== undefined)',
    foundBy: overFuzzy,
  },
  {
    id: 'replayed-deletion-sets-pzxid-back',
    file: tree,
    find: 'if (header.zxid > parent.pzxid)',
    replace: 'if (true)',
    foundBy: overFuzzy,
  },
  {
    // ZOOKEEPER-3249
    id: 'replayed-creation-sets-cversion-back',
    file: tree,
    find: 'if (creations > parent.creations)',
    replace:
      'if (this.nodes.get(path) === undefined || (creations > parent.creations && txn.op === "create"))',
    foundBy: overFuzzy,
  },
  {
    id: 'creation-of-an-existing-znode-leaves-cversion',
    file: tree,
    find: 'if (creations > parent.creations)',
    replace: 'if (creations > parent.creations && this.nodes.get(path) === undefined)',
    foundBy: overFuzzy,
  },
  {
    id: 'replayed-creation-counts-again',
    file: tree,
    find: 'txn.parentCVersion === -1 ?',
    replace: 'true ?',
    foundBy: overFuzzy,
  },
  {
    // The effect of ZOOKEEPER-3127: the rest of a multi is lost.
    id: 'multi-ends-at-a-part-that-the-snapshot-has',
    file: tree,
    find: 'return parts.map((part) => this.applyPart(header, part, onChange));',
    replace:
      'for (let results = []; ; ) { if (results.length === parts.length || results.at(-1)?.op === "error") return results; results.push(this.applyPart(header, parts[results.length], onChange)); }',
    foundBy: overFuzzy,
  },
  {
    id: 'replayed-change-of-data-counts-again',
    file: tree,
    find: 'node.version = version;',
    replace: 'node.version = (node.version + 1) | 0;',
    foundBy: overFuzzy,
  },
  {
    id: 'replayed-change-of-acl-counts-again',
    file: tree,
    find: 'node.aversion = version;',
    replace: 'node.aversion = (node.aversion + 1) | 0;',
    foundBy: overFuzzy,
  },
  {
    id: 'child-of-a-deleted-parent-taken-as-existing',
    file: tree,
    find: "this.nodes.isChild(there, parent) || path === '/'",
    replace: 'true',
    foundBy: { launch: ['delete and create again', 'FILES-46'] },
  },
  {
    // ZOOKEEPER-3306
    id: 'creation-supplies-no-missing-acl',
    file: tree,
    find: 'this.learnAcl(path, txn.acl, header.zxid);',
    replace: '',
    foundBy: { launch: ['ACLs of new znodes', 'ACL-25'], peer: ['ACLs of new znodes', 'ACL-25'] },
  },
]

const touching = (id: string, condition: string, only: string): MutantEntry => ({
  id,
  file: 'src/server/requests/client-input.ts',
  find: 'type !== OpCode.auth && type !== OpCode.sasl',
  replace: `type !== OpCode.auth && type !== OpCode.sasl && ${condition}`,
  foundBy: { launch: [only, 'SESSION-25'] },
})

const forSomeKinds: readonly MutantEntry[] = [
  touching('reads-renew-no-session', '![3, 4, 6, 8, 12, 22].includes(type)', 'and getChildren keep'),
  touching('multis-renew-no-session', 'type !== OpCode.multi', 'and setWatches keep'),
  {
    id: 'new-container-fires-no-watch',
    file: tree,
    find: 'onChange(EventType.NodeCreated, path, node.acl);',
    replace: "if (txn.op !== 'createContainer') onChange(EventType.NodeCreated, path, node.acl);",
    foundBy: { launch: ['createContainer fires', 'WATCHER-30'] },
  },
  {
    id: 'ttl-node-counts-for-no-quota',
    file: tree,
    find: 'this.quotas.created(parentPath, name, path, node);',
    replace: "if (txn.op !== 'createTTL') this.quotas.created(parentPath, name, path, node);",
    foundBy: { launch: ['createTTL counts', 'TREE-73'] },
  },
]

const replies = 'src/core/wire/replies.ts'

const inBytes: readonly MutantEntry[] = [
  {
    id: 'bytes-behind-the-reply-to-delete',
    file: replies,
    find: 'writeResult(writer, reply.result);',
    replace: "{ writeResult(writer, reply.result); if (reply.result.op === 'delete') writer.int(0); }",
    foundBy: { launch: ['TREE-50', 'WIRE-36'] },
  },
  {
    id: 'bytes-behind-a-notification',
    file: replies,
    find: 'writer.string(event.path);',
    replace: 'writer.string(event.path); writer.int(0);',
    foundBy: { launch: ['WATCHER-31', 'WIRE-36'] },
  },
  {
    id: 'byte-behind-the-handshake-response',
    file: 'src/core/wire/handshake.ts',
    find: 'writer.bool(response.readOnly);',
    replace: '{ writer.bool(response.readOnly); writer.bool(false); }',
    foundBy: { launch: ['TREE-49', 'WIRE-36'] },
  },
  {
    id: 'error-with-a-record',
    file: replies,
    find: 'type === OpCode.sasl',
    replace: 'type === OpCode.sasl || type === OpCode.setData',
    foundBy: { launch: ['TREE-58', 'WIRE-34'] },
  },
  {
    id: 'failed-part-without-its-error-in-the-header',
    file: replies,
    find: 'OpCode.error, false, part.err',
    replace: 'OpCode.error, false, 0',
    foundBy: { launch: ['createContainer needs a valid ACL', 'WIRE-36'] },
  },
  {
    id: 'null-for-no-ephemerals',
    file: replies,
    find: 'writeFields(writer, result,',
    replace: 'writeFields(writer, result.ephemerals?.length === 0 ? { ephemerals: null } : result,',
    foundBy: { launch: ['TREE-77', 'WIRE-36'] },
  },
]

const inGeneratedPrograms: readonly MutantEntry[] = [
  {
    id: 'quotas-lost-with-a-snapshot',
    file: 'src/core/tree/znode-table.ts',
    find: 'this.quotas.restored();',
    replace: '',
    foundBy: { launch: ['all state survives a restart from a snapshot', 'TREE-40'] },
  },
  {
    id: 'ttl-counts-from-the-creation',
    file: 'src/core/tree/reap.ts',
    find: 'now - node.mtime > ttl',
    replace: 'now - node.ctime > ttl',
    foundBy: { launch: ['a change of data renews', 'TREE-87'] },
  },
  {
    id: 'ttl-counts-from-the-start',
    file: 'src/core/tree/reap.ts',
    find: 'now - node.mtime > ttl',
    replace: 'now - Math.max(node.mtime, performance.timeOrigin) > ttl',
    foundBy: { launch: ['a restart neither renews', 'SERVICE-60'] },
  },
]

const tests = ['dist/test/conform/suite/cases.test.js', 'dist/test/conform/storage.long.test.js']

export const outsideMutants: readonly OutsideMutant[] = [
  withLogs,
  overSnapshots,
  forSomeKinds,
  inBytes,
  inGeneratedPrograms,
]
  .flat()
  .map((each) => ({
    ...each,
    rules: [...new Set(Object.values(each.foundBy).map(([, rule]) => rule))],
    tests,
  }))
