/** Transitions that several states or events of the learner's machine share. */

/** The log can't be written during synchronization: nothing of it is on disk. */
export const failedLog = {
  target: '#follower.left',
  actions: ['closeConnection', 'forgetSynchronization'],
  description: "its log can't be written",
  meta: { rule: 'BROADCAST-66', way: 'error' },
} as const

export const inSnapshot = {
  guard: 'isInSnapshot',
  meta: { rule: 'BROADCAST-42', isException: true },
} as const

/** A commit during synchronization. New members are one like others: UPTODATE makes them active. */
export const committing = [
  { guard: 'isDiffAndCommitOfKept', actions: 'keepCommit', meta: { rule: 'BROADCAST-44' } },
  { guard: 'isCommitOfKept', actions: 'applyKept', meta: { rule: 'BROADCAST-44' } },
  inSnapshot,
] as const
export const informing = [
  { guard: 'isDiffAndNextProposal', actions: 'keepInform', meta: { rule: 'BROADCAST-44' } },
  { guard: 'isNextProposal', actions: 'applyInform', meta: { rule: 'BROADCAST-44' } },
  inSnapshot,
] as const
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

/** New members are active, and may give this learner another leader or role. */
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
