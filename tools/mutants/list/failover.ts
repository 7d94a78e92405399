/** Mistakes of a member that has been separated from the others. The cases of replication find them through the client port. */
import type { Mutant } from '../mutant.js'

export interface FailoverMutant extends Mutant {
  /** The `--only` of a case that finds it, and the codes that it must report. */
  readonly only: string
  readonly codes: readonly string[]
}

const file = 'src/server/ensemble/member-data.ts'

/** @param change statements that alter the received `tree` and `sessions`. `old` has those before the snapshot */
const inSnapshot = (change: string) => ({
  file,
  find: 'beginSnapshot(zxid) {',
  replace: `beginSnapshot(zxid) {
    const old = { tree: this.tree, sessions: this.sessions };
    this.takeSnapshot = (intake) => {
      const tree = intake.tree, sessions = new Map(intake.sessions);
      ${change};
      MemberData.prototype.takeSnapshot.call(this, { tree, sessions });
    };`,
})

const restarting = 'a server that restarts far behind'
const waking = 'a follower that wakes up far behind'

const entries: readonly Omit<FailoverMutant, 'tests'>[] = [
  {
    id: 'snapshot-loaded-over-the-old-tree',
    ...inSnapshot(`for (const [path, node] of [...old.tree.entries()])
      if (tree.get(path) === undefined)
        tree.insert(path, tree.nodes.add(path, null, node.acl), tree.get(path.slice(0, path.lastIndexOf('/'))))`),
    rules: ['SERVICE-25'],
    only: restarting,
    codes: ['member-keeps znode'],
  },
  {
    id: 'snapshot-keeps-the-old-acls',
    ...inSnapshot(`for (const [path, node] of [...old.tree.entries()])
      if (tree.get(path) !== undefined) tree.nodes.setAcl(tree.get(path), node.acl)`),
    rules: ['SERVICE-25'],
    only: restarting,
    codes: ['member-differs acl'],
  },
  {
    id: 'snapshot-keeps-the-old-sessions',
    // They would expire soon after this member begins to lead.
    ...inSnapshot('for (const [id] of old.sessions) if (!sessions.has(id)) sessions.set(id, 600000)'),
    rules: ['SERVICE-52'],
    only: waking,
    codes: ['member-keeps session'],
  },
  {
    id: 'snapshot-brings-no-new-sessions',
    ...inSnapshot('for (const [id] of sessions) if (!old.sessions.has(id)) sessions.delete(id)'),
    rules: ['SERVICE-56'],
    only: waking,
    codes: ['member-never-expires'],
  },
  {
    id: 'election-loses-the-sessions',
    file,
    find: 'this.sessions = new Map(this.entries());',
    replace: 'this.sessions = new Map();',
    rules: ['SERVICE-51'],
    only: 'ends no session alone',
    codes: ['member-lacks session'],
  },
  {
    id: 'old-leader-keeps-uncommitted-znodes',
    file,
    find: 'if (isTruncated) {\n            this.load();',
    replace:
      'if (isTruncated) {\n            const { tree } = this; this.load(); tree.lastProcessedZxid = this.tree.lastProcessedZxid; this.use(tree, this.sessions);',
    rules: ['SERVICE-25'],
    only: 'an idle successor',
    codes: ['member-keeps znode', 'member-lacks znode', 'member-differs data'],
  },
  {
    id: 'leader-commits-without-its-followers',
    file: 'src/core/broadcast/proposals.ts',
    find: 'this.quorums.isQuorum(counted, zxid) &&',
    replace: 'counted.size >= 1 &&',
    rules: ['SERVICE-26'],
    only: 'while its followers are paused',
    codes: ['pending-request answered'],
  },
]

export const failoverMutants: readonly FailoverMutant[] = entries.map((each) => ({
  ...each,
  tests: ['dist/test/conform/suite/replication.long.test.js'],
}))
