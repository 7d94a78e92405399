/**
 * Transitions that several states or events of `follower-machine.ts` share. In a list, the first whose guard holds is taken.
 * Guards and actions are in `follower-actions.ts`. To "keep" a packet is to buffer it in memory during synchronization.
 * "Members" are a configuration.
 *
 * In `meta`, `rule` names a rule of the spec's README. `way` tells the diagrams whether a transition is on the normal path
 * or an error path. `isException` marks a rare alternative, which a user's patch of the event's main transition leaves
 * alone.
 */

/** A disk error during synchronization: the learner leaves, and reloads its database from disk. */
export const failedLog = {
  target: '#follower.left',
  actions: ['closeConnection', 'forgetSynchronization'],
  description: "its log can't be written",
  meta: { rule: 'BROADCAST-66', clause: 'a', way: 'error' },
} as const

/** Ignores a transaction that the leader's snapshot already contains. */
export const inSnapshot = {
  guard: 'isInSnapshot',
  meta: { rule: 'BROADCAST-42', isException: true },
} as const

/** A commit before NEWLEADER is buffered after DIFF, and applied after SNAP or TRUNC. A reconfig is activated only by UPTODATE. */
export const committing = [
  { guard: 'isDiffAndCommitOfKept', actions: 'keepCommit', meta: { rule: 'BROADCAST-44' } },
  { guard: 'isCommitOfKept', actions: 'applyKept', meta: { rule: 'BROADCAST-44' } },
  inSnapshot,
] as const
/** An observer's INFORM before NEWLEADER is a proposal and its commit in one. */
export const informing = [
  { guard: 'isDiffAndNextProposal', actions: 'keepInform', meta: { rule: 'BROADCAST-44' } },
  { guard: 'isNextProposal', actions: 'applyInform', meta: { rule: 'BROADCAST-44' } },
  inSnapshot,
] as const
/** Between NEWLEADER and UPTODATE, commits and INFORMs are only buffered. */
export const keepingCommit = {
  guard: 'isCommitOfKept',
  actions: 'keepCommit',
  meta: { rule: 'BROADCAST-48' },
} as const
export const keepingInform = {
  guard: 'isNextProposal',
  actions: 'keepInform',
  meta: { rule: 'BROADCAST-48' },
} as const

/**
 * A reconfig commits during broadcast. If it "moves" the learner to another role or leader, the learner leaves. Before the
 * next election, `flushLog` writes its waiting records, and `catchUpWithLog` applies the rest of its log.
 *
 * Followers get COMMITANDACTIVATE. Observers get INFORMANDACTIVATE: `informMembers` activates its configuration, and
 * `takeInform` applies its transaction.
 */
export const activating = {
  COMMITANDACTIVATE: [
    {
      guard: 'isNextActivationThatMoves',
      target: '#follower.left',
      actions: ['activateMembers', 'commit', 'closeConnection', 'flushLog', 'catchUpWithLog'],
      description: 'new members give it another role or leader',
      meta: { rule: 'RECONFIGURATION-31, RECONFIGURATION-33', way: 'error' },
    },
    {
      guard: 'isNextActivation',
      actions: ['activateMembers', 'commit'],
      meta: { rule: 'RECONFIGURATION-24' },
    },
  ],
  INFORMANDACTIVATE: [
    {
      guard: 'isInformThatMoves',
      target: '#follower.left',
      actions: ['informMembers', 'takeInform', 'closeConnection', 'flushLog', 'catchUpWithLog'],
      description: 'new members give it another role or leader',
      meta: { rule: 'RECONFIGURATION-31, RECONFIGURATION-33', way: 'error' },
    },
    {
      guard: 'isNextProposal',
      actions: ['informMembers', 'takeInform'],
      meta: { rule: 'RECONFIGURATION-24' },
    },
  ],
} as const
