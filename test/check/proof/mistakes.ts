/** Mistakes in the abstract protocol, each with the lemma that it breaks first. */
import { add, and, assign, before, no, not } from '../../../spec/proof/logic.js'
import type { ProtocolChange } from '../../../spec/proof/protocol.js'
import { committed, disk, E, left, N, steps, Z } from '../../../spec/proof/zab-steps.js'

const without = (step: string, guard: string): ProtocolChange => ({
  steps: { [step]: { guards: { [guard]: null } } },
})

export const mistakes: Readonly<Record<string, readonly [change: ProtocolChange, lemma: string]>> = {
  'quorums for an epoch are apart': [{ axioms: { epochQuorumsMeet: null } }, 'PROOF-34'],
  'quorums for a write and for an epoch are apart': [{ axioms: { writeQuorumsAreMet: null } }, 'PROOF-40'],
  'an epoch is accepted twice': [
    {
      steps: {
        promise: {
          guards: { isNew: { says: 'N has not left E', holds: not(left(N, E)), neededBy: 'onePromise' } },
        },
      },
    },
    'PROOF-33',
  ],
  'a leader is behind its follower': [without('promise', 'isNotAhead'), 'PROOF-39'],
  'a log gets a hole': [{ steps: { copy: { effects: [add(disk, N, Z)] } } }, 'PROOF-36'],
  'TRUNC cuts too much': [without('truncate', 'keepsBeginning'), 'PROOF-37'],
  'TRUNC cuts a commit': [without('truncate', 'keepsCommits'), 'PROOF-41'],
  'TRUNC cuts a commit, and the epoch forgets its commits': [
    {
      steps: {
        truncate: {
          guards: { keepsCommits: null },
          effects: [assign(committed, [E], () => no), ...steps['truncate']!.effects],
        },
      },
    },
    'PROOF-63',
  ],
  'acknowledgements outlive their connection': [
    { steps: { truncate: { effects: [assign(disk, [N], (z) => and(disk(N, z), before(z, Z)))] } } },
    'PROOF-38',
  ],
  'the epoch is written before its history': [without('writeCurrentEpoch', 'hasBeginning'), 'PROOF-37'],
  'a write is acknowledged before the epoch is on disk': [without('acknowledge', 'isCurrent'), 'PROOF-38'],
  'a write is acknowledged before it is on disk': [without('acknowledge', 'isOnDisk'), 'PROOF-38'],
}
