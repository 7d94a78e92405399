/** Mistakes that only other servers can notice. `test/conform/peer/mutants.long.test.ts` checks that `conform peer` finds each. */
import type { Mutant } from '../mutant.js'

/** A mutant, and a text in the name of a case that finds it. */
export interface PeerMutant extends Mutant {
  readonly only: string
}

const learner = 'src/core/broadcast/learner-role.ts'
const data = 'src/server/ensemble/member-data.ts'
const membership = 'src/server/ensemble/membership.ts'

export const peerMutants: readonly PeerMutant[] = [
  {
    // ZOOKEEPER-2355
    id: 'diff-sets-the-last-zxid',
    file: 'src/server/ensemble/learner-service.ts',
    find: 'received(message) {',
    replace: `received(message) {
        const { data } = this.parts;
        if (message.type === 'DIFF' || message.type === 'NEWLEADER') {
            const zxid = message.zxid;
            data.load = function () {
                Object.getPrototypeOf(this).load.call(this);
                this.tree.lastProcessedZxid = zxid ?? this.tree.lastProcessedZxid;
            };
        }`,
    rules: ['BROADCAST-64'],
    only: 'each packet from DIFF',
  },
  {
    id: 'snapshot-kept-without-newleader',
    file: data,
    find: "after === 'fromDisk' || ",
    replace: '',
    rules: ['BROADCAST-64'],
    only: 'each packet from SNAP',
  },
  {
    // ZOOKEEPER-2418
    id: 'diff-across-a-gap',
    file: 'src/core/broadcast/synchronize.ts',
    find: 'fromDisk(leader, log, peerZxid, max) ?? snap',
    replace: "peerZxid === 0n ? snap : { type: 'DIFF', zxid: max, transactions: log, upTo: max }",
    rules: ['BROADCAST-34'],
    only: 'crosses the gap',
  },
  {
    id: 'half-is-a-quorum',
    file: 'src/core/quorum/quorum-verifier.ts',
    find: '2 * countOf(this.voters, sids) > this.voters.size',
    replace: '2 * countOf(this.voters, sids) >= this.voters.size',
    rules: ['QUORUM-12'],
    only: 'elect no leader',
  },
  {
    id: 'half-commits',
    file: 'src/core/broadcast/proposals.ts',
    find: 'this.quorums.isQuorum(counted, zxid) &&',
    replace: '(counted.size >= 2 || this.quorums.isQuorum(counted, zxid)) &&',
    rules: ['QUORUM-12'],
    only: 'decide nothing',
  },
  {
    id: 'observer-drops-diff',
    file: learner,
    find: 'commitLogged() {',
    replace: 'commitLogged() {\n        if (this.isObserver) this.kept.takeCommitted();',
    rules: ['BROADCAST-49'],
    only: 'writes of DIFF and of INFORM',
  },
  {
    id: 'observer-reports-no-sessions',
    file: 'src/server/ensemble/learner-service.ts',
    find: 'this.takeTouched()',
    replace: 'this.parts.members.isObserver ? [] : this.takeTouched()',
    rules: ['BROADCAST-59'],
    only: 'an observer reports',
  },
  {
    id: 'multi-keeps-a-session-local',
    file: 'src/core/tree/create-modes.ts',
    find: "return request.ops.some((op) => 'flags' in op && isEphemeralMode(op.flags));",
    replace: 'return false;',
    rules: ['SESSION-96'],
    only: 'SESSION-96',
  },
  {
    id: 'old-quorum-commits-members',
    file: membership,
    find: '(isEarlier ? now : both).isQuorum(sids)',
    replace: 'now.isQuorum(sids)',
    rules: ['RECONFIGURATION-21'],
    only: 'quorums of both',
  },
  {
    id: 'new-quorum-commits-members',
    file: membership,
    find: 'const all = [now, next, ',
    replace: 'const all = [next, ',
    rules: ['RECONFIGURATION-21'],
    only: 'quorums of both',
  },
  {
    id: 'second-change-while-pending',
    file: 'src/server/ensemble/leader-configuration.ts',
    find: 'this.configuration.seen !== this.configuration.active',
    replace: 'false',
    rules: ['RECONFIGURATION-11'],
    only: 'refuses a change',
  },
  {
    id: 'proposed-members-not-stored',
    file: 'src/server/ensemble/starting-lists.ts',
    find: 'pending: isPending ? proposed : undefined',
    replace: 'pending: undefined',
    rules: ['RECONFIGURATION-22'],
    only: 'RECONFIGURATION-22',
  },
]
