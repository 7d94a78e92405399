/**
 * This file contains transitions that several states or events of `follower-machine.ts` share. In a list of transitions, the
 * first whose guard holds is taken. The guards and actions are in `follower-actions.ts`. To "keep" a packet is to buffer it
 * in memory during synchronization. "Members" means a configuration of the ensemble.
 *
 * In `meta`, `rule` is the id of a rule in the spec's README. `way` tells the diagrams whether a transition is on the normal
 * path or an error path. `isException` marks a rare alternative, which stays unchanged when a user patches the event's main
 * transition.
 */

/** Handles a disk error during synchronization. The learner leaves its leader, and reloads its database from disk. */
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

/**
 * Handles a commit that arrives before NEWLEADER. If the synchronization began with DIFF, the commit is buffered. If it began
 * with SNAP or TRUNC, the commit is applied at once. In both cases, a new configuration only becomes active at UPTODATE.
 */
export const committing = [
  { guard: 'isDiffAndCommitOfKept', actions: 'keepCommit', meta: { rule: 'BROADCAST-44' } },
  { guard: 'isCommitOfKept', actions: 'applyKept', meta: { rule: 'BROADCAST-44' } },
  inSnapshot,
] as const
/** Handles an observer's INFORM that arrives before NEWLEADER, treating it as a proposal followed by its commit. */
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
 * Handles the commit of a reconfig during broadcast. If the reconfig "moves" the learner to another role or leader, the
 * learner returns to the election. Before it does, `flushLog` writes its queued records, and `catchUpWithLog` applies the
 * rest of its log.
 *
 * Followers receive COMMITANDACTIVATE. Observers receive INFORMANDACTIVATE, for which `informMembers` activates the
 * configuration and `takeInform` applies the transaction.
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
