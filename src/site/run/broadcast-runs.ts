/** Configures the site's interactive state diagrams of Zab (see `runnable.ts`). Leader and follower run together, connected by packet queues. */
import type { Effects, Store, Txn } from '../../../spec/broadcast/broadcast-types.js'
import { followerMachine } from '../../../spec/broadcast/follower-machine.js'
import type { LeaderContext } from '../../../spec/broadcast/leader-context.js'
import { leaderMachine } from '../../../spec/broadcast/leader-machine.js'
import {
  type LearnerHandlerEvent,
  learnerHandlerMachine,
} from '../../../spec/broadcast/learner-handler-machine.js'
import { formatZxid } from '../../../spec/broadcast/zxid.js'
import {
  type ArrivingPacket,
  broadcastSituations,
  type Queues,
  withoutEffects,
} from './broadcast-situations.js'
import { explainBroadcast, formatPacket } from './explain-broadcast.js'
import { goal, type Offer, type RunnableDiagram, type RunState, situation } from './runnable.js'

/** The indexes of the machines. A server's id is one more. */
const [leader, follower] = [0, 1]
const roles = ['leader', 'follower']
const otherThan = (at: number): number => 1 - at

const formatTxns = (txns: readonly Txn[]): string =>
  txns.map(({ zxid }) => formatZxid(zxid)).join(' ') || 'nothing'

function arrivalAt(to: number, { world }: RunState<Queues>): readonly Offer<Queues>[] {
  const [packet, ...rest] = world[to]!
  if (packet === undefined) return []
  return [
    {
      to,
      event: { ...packet, from: otherThan(to) + 1 },
      text: `it receives ${formatPacket(packet)}`,
      world: world.with(to, rest),
      choice: `${roles[to]}: it receives a packet`,
      isPacket: true,
    },
  ]
}

const hasEnded = ({ snapshots }: RunState): boolean => snapshots.some(({ status }) => status === 'done')

export const pairRun: RunnableDiagram<Queues> = {
  machines: [leaderMachine, followerMachine],
  subsystem: 'broadcast',
  hint: 'The third server is silent, so these two are the quorum. The zxid 0x200000001 is write 1 of epoch 2.',
  goals: [
    {
      ...goal('Commit a write on both servers', { source: 'broadcast', event: 'COMMIT' }),
      isOutOfReach: hasEnded,
    },
    {
      ...goal('Catch up a follower', { event: 'UPTODATE', target: 'broadcast' }),
      situation: 'diff',
      isOutOfReach: (state) => hasEnded(state) || state.snapshots[follower]!.matches('broadcast'),
    },
    {
      text: 'Lose the leader before a commit',
      isOutOfReach: ({ snapshots }) => snapshots[leader]!.status === 'done',
      isReachedBy: ({ offer: { to = leader }, before, after }) =>
        to === leader &&
        after.snapshots[leader]!.status === 'done' &&
        (before.snapshots[leader]!.context as LeaderContext).outstanding.length > 0,
    },
  ],
  choices: [
    'follower: a client writes',
    'leader: it receives a packet',
    'leader: it writes to its disk',
    'follower: it receives a packet',
    'follower: it writes to its disk',
    'leader: it starts, or sends missing writes',
    'follower: it connects',
    'follower: the connection breaks',
    'leader: it hears from no quorum',
  ],
  situations: broadcastSituations,
  conditions: {
    isQuorumAlone: 'the leader is the only voter',
    isAdmitted: 'the follower has no newer members than the leader',
    makesQuorumConnected: 'a quorum has connected',
    makesQuorumAccepted: 'a quorum has accepted the epoch',
    wouldSkipMembers: 'the learner has missed a reconfig that NEWLEADER can’t tell it about',
    isSynchronizing: 'a follower has accepted the epoch, and waits for what it lacks',
    makesQuorumWithItself: 'only the leader’s own disk is missing for a quorum',
    makesQuorumSynced: 'a quorum has acknowledged NEWLEADER',
    isNewLeaderAck: 'the next ACK answers NEWLEADER',
    isUptodateAck: 'the next ACK answers UPTODATE',
    isOutstandingAck: 'the ACK is for a write that is not committed yet',
    isCounterUsedUp: 'the epoch’s last zxid has been used',
    hasToLog: 'a write is waiting for the disk',
    isNewEpoch: 'the leader’s epoch is later than any that the follower has accepted',
    isAcceptedEpoch: 'the follower has accepted this epoch before',
    startsOver: 'the follower has asked as an empty server',
    hasPossibleZxid: 'the leader can have that zxid',
    isWithinSnapshot: 'the writes to remove are in the follower’s snapshot',
    needsSnapshot: 'the leader has sent SNAP or TRUNC',
    hasCommitted: 'the follower has committed writes to log',
    isOfEpoch: 'NEWLEADER has the accepted epoch',
    isInPlace: 'the follower keeps its role and its leader',
    isNextProposal: 'the proposal has the next zxid',
    isNextCommit: 'the COMMIT is for the oldest open proposal',
    isNextActivationThatMoves: 'the new members change its role or its leader',
    isInformThatMoves: 'the new members change its role or its leader',
  },
  offers(state) {
    const { ensemble } = state.snapshots[leader]!.context as LeaderContext
    const both = (type: string, choice: string) =>
      roles.map((role, to) => ({ to, event: { type }, choice: `${role}: ${choice}` }))
    // No machine reads a write's content.
    const request = 0
    return [
      { event: { type: 'LEAD' }, choice: 'leader: it starts, or sends missing writes' },
      {
        to: follower,
        event: { type: 'FOLLOW' },
        choice: 'follower: it connects',
        obstacle: hasEnded(state) && 'The leader has left its role.',
      },
      {
        event: { type: 'SYNCHRONIZED', to: 2, fuzzy: [] },
        text: 'it sends what the follower lacks',
        choice: 'leader: it starts, or sends missing writes',
      },
      ...both('WRITE', 'it writes to its disk'),
      ...both('LOG', 'it writes to its disk'),
      ...arrivalAt(leader, state),
      ...arrivalAt(follower, state),
      {
        to: follower,
        event: { type: 'CLIENT', request },
        text: 'a client writes',
        choice: 'follower: a client writes',
      },
      { event: { type: 'CLIENT', request }, text: 'one of its own clients writes' },
      {
        event: { type: 'RECONFIG', request, members: { participants: [1], observers: [2, 3] } },
        text: 'a reconfig makes the others observers',
        obstacle: ensemble.observers.length > 0 && 'The follower is an observer already.',
      },
      {
        to: follower,
        event: { type: 'CLOSED', from: 1 },
        choice: 'follower: the connection breaks',
        world: [[{ type: 'CLOSED' }], []],
      },
      {
        event: { type: 'GIVE_UP' },
        choice: 'leader: it hears from no quorum',
        obstacle: ensemble.participants.length === 1 && 'The leader is a quorum alone.',
      },
      { to: follower, event: { type: 'GIVE_UP' } },
      ...both('DISK_ERROR', 'its disk fails'),
    ]
  },
  explain: explainBroadcast,
  route: ({ snapshots, world }) => ({
    snapshots: snapshots.map(withoutEffects),
    world: world.map((queue, at): readonly ArrivingPacket[] => {
      if (snapshots[at]!.status === 'done') return []
      const { sends, closes } = snapshots[otherThan(at)]!.context as Effects
      const packets = [...queue, ...sends.filter(({ to }) => to === at + 1).map(({ packet }) => packet)]
      return closes.includes(at + 1) ? [...packets, { type: 'CLOSED' }] : packets
    }),
  }),
  packets: ({ world }) => world.map((queue) => queue.map(formatPacket)),
  variables({ snapshots }) {
    const [leading, following] = snapshots.map(({ context }) => context as Store) as [Store, Store]
    const onDisk = ({ disk }: Store) => formatTxns([...disk.snapshot.txns, ...disk.log])
    return {
      'Accepted epoch': `leader ${leading.disk.acceptedEpoch}, follower ${following.disk.acceptedEpoch}`,
      'Leader’s disk': onDisk(leading),
      'Leader’s tree': formatTxns(leading.database.txns),
      'Follower’s disk': onDisk(following),
      'Follower’s tree': formatTxns(following.database.txns),
    }
  },
}

const handlerChoices: Readonly<Record<LearnerHandlerEvent['type'], string>> = {
  OFFER: 'there is a new epoch',
  SYNCHRONIZE: 'a quorum has accepted',
  SENT: 'all that it lacks is sent',
  ACKED: 'it acknowledges',
  UPTODATE: 'a quorum has acknowledged',
  WAIT: 'it accepts early',
}

export const learnerHandlerRun: RunnableDiagram = {
  machines: [learnerHandlerMachine],
  subsystem: 'broadcast',
  hint: 'Take one follower from its first packet until it serves clients.',
  goals: [
    goal('Let the follower serve', { target: 'uptodate' }),
    goal('Wait for a quorum', { target: 'waiting' }),
  ],
  choices: Object.values(handlerChoices),
  situations: { usual: situation('A follower has connected', learnerHandlerMachine, undefined, null) },
  conditions: {},
  offers: () => Object.entries(handlerChoices).map(([type, choice]) => ({ event: { type }, choice })),
}
