/** The rows of the leader and follower diagram that `pair-diagram.ts` draws: the steps of a normal start, then those of one write. */
import type { Pair } from './pair-diagram.js'

/**
 * From top to bottom. `left` is a transition of the leader and `right` one of the follower, as `source → target` or `state:
 * EVENT`. A `message` triggers the transition on the side `to`, and its `kind` selects its colour.
 */
export const broadcastPair: Pair = {
  title: 'How a leader and its followers agree',
  colours: { left: 'leading', right: 'following' },
  rows: [
    { left: 'elected → discovery.awaitingLearners' },
    {
      left: 'discovery.awaitingLearners → discovery.acceptingEpoch',
      right: 'elected → discovery',
      message: { to: 'left', kind: 'epoch' },
    },
    {
      left: 'discovery.acceptingEpoch → discovery.awaitingEpochAcks',
      right: 'discovery.awaitingLeaderInfo → discovery.acceptingEpoch',
      message: { to: 'right', kind: 'epoch' },
    },
    {
      left: 'discovery.awaitingEpochAcks → synchronization',
      right: 'discovery.acceptingEpoch → synchronization',
      message: { to: 'left', kind: 'epoch' },
    },
    {
      left: 'synchronization: SYNCHRONIZED',
      right: 'synchronization.awaitingSync → synchronization.receiving',
      message: {
        to: 'right',
        kind: 'epoch',
        or: 'synchronization.awaitingSync → synchronization.truncating',
      },
    },
    {
      right: 'synchronization.receiving → synchronization.loggingCommitted',
      message: { to: 'right', kind: 'epoch' },
    },
    {
      left: 'synchronization.writingEpoch → synchronization.awaitingNewLeaderAcks',
      right: 'synchronization.loggingCommitted → synchronization.writingEpoch',
    },
    {
      left: 'synchronization.awaitingNewLeaderAcks → broadcast',
      right: 'synchronization.writingEpoch → synchronization.awaitingUptodate',
      message: { to: 'left', kind: 'ack' },
    },
    { right: 'synchronization.awaitingUptodate → broadcast', message: { to: 'right', kind: 'epoch' } },
    {
      left: 'broadcast: REQUEST',
      right: 'broadcast: CLIENT',
      message: { to: 'left', kind: 'write' },
      client: 'request',
    },
    { right: 'broadcast: PROPOSAL', message: { to: 'right', kind: 'write' } },
    { left: 'broadcast: LOG' },
    { left: 'broadcast: ACK', right: 'broadcast: LOG', message: { to: 'left', kind: 'ack' } },
    { right: 'broadcast: COMMIT', message: { to: 'right', kind: 'ack' }, client: 'reply' },
  ],
}
