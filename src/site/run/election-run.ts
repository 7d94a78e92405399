/**
 * Configures the site's interactive state diagram of the election. The reader acts as server 1's peers: 2 has older data, and 3
 * has newer.
 *
 * An "offer" is an event that the reader can send, unless its `obstacle` says why no real peer would. The `world` remembers what
 * the peers have sent so far.
 */
import { formatZxid, makeZxid } from '../../../spec/broadcast/zxid.js'
import { electionMachine } from '../../../spec/election/election-machine.js'
import type {
  ElectionContext,
  ElectionEvent,
  ServerState,
  Vote,
} from '../../../spec/election/election-types.js'
import { nobody, serverOf } from '../../../spec/election/vote.js'
import { majority } from '../../../spec/quorum/quorum.js'
import { goal, type Offer, type RunnableDiagram, type RunState, situation } from './runnable.js'

const ensemble = { quorums: [majority([1, 2, 3])], observers: [4] }
const lastZxids = [5, 3, 8, 5].map((counter) => makeZxid(1, counter))
const historyOf = (sid: number) => ({ zxid: lastZxids[sid - 1]!, peerEpoch: 1 })

const ownHistory = ({ snapshots: [snapshot], world }: RunState<Peers>) =>
  world.isEmpty
    ? ({ zxid: 0, peerEpoch: 0, origin: 'empty' } as const)
    : historyOf((snapshot!.context as ElectionContext).server.sid)

const formatVote = (vote: Vote | null): string =>
  vote === null || vote.leader === nobody ? 'nobody' : `server ${vote.leader}`

/** How far a server has come. Within a round its vote only gets better, and then it settles (ELECTION-80). */
interface Progress {
  readonly round: number
  readonly stage: number
}
const stages = { ownVote: 0, betterVote: 1, observerVote: 2, settled: 3, handedOver: 4 }

/** The progress that the other servers have reported, by their sids, and whether this server's disk is empty. */
type Peers = Readonly<Record<number, Progress>> & { readonly isEmpty?: true }
type ElectionOffer = Offer<Peers, ElectionEvent>

function notifications({ snapshots: [snapshot], world }: RunState<Peers>): readonly ElectionOffer[] {
  const { server, round: ownRound } = snapshot!.context as ElectionContext
  // A notification from a peer. `ahead` puts it in a later (1) or earlier (-1) round than this server's.
  const hears = (
    from: number,
    state: ServerState,
    leader: number,
    text: string,
    ahead = 0,
  ): ElectionOffer => {
    const last = world[from] ?? { round: 1, stage: stages.ownVote }
    const round = ahead < 0 ? ownRound + ahead : Math.max(ownRound, last.round) + ahead
    const adopted = leader === 4 ? stages.observerVote : stages.betterVote
    const stage = state !== 'looking' ? stages.settled : leader === from ? stages.ownVote : adopted
    const vote = { leader, ...historyOf(leader) }
    const obstacles = [
      round < 1 && 'There has been no earlier round.',
      (round < last.round || (leader === 1 && round > ownRound)) &&
        `Server ${from} is in round ${last.round} already.`,
      round === last.round &&
        stage < last.stage &&
        `Server ${from} doesn’t go back to an earlier vote within a round.`,
      !server.isVoter && from === server.sid && 'There is no other observer.',
      !server.isVoter &&
        stage === adopted &&
        'A looking voter doesn’t tell an observer which vote it has adopted.',
    ]
    const choice = `server ${from} ${text}`
    return {
      event: { type: 'NOTIFICATION', from, state, vote, round },
      text: state === 'looking' ? `${choice} (zxid ${formatZxid(vote.zxid)})` : choice,
      choice,
      world: { ...world, [from]: { round, stage } },
      obstacle: obstacles.find((each) => each !== false) ?? false,
    }
  }
  return [
    hears(2, 'looking', 2, 'votes for itself'),
    hears(2, 'looking', 1, 'votes for server 1'),
    hears(3, 'looking', 3, 'votes for itself'),
    hears(2, 'looking', 2, 'votes for itself, in a later round', 1),
    hears(2, 'looking', 2, 'votes for itself, in an earlier round', -1),
    hears(3, 'leading', 3, 'says that it leads'),
    hears(2, 'following', 3, 'says that it follows server 3'),
    hears(2, 'looking', 4, 'is misconfigured, and votes for observer 4'),
    hears(4, 'looking', 3, 'is an observer, and votes for server 3'),
  ]
}

function handover({ snapshots: [snapshot], world }: RunState<Peers>): ElectionOffer {
  const { round, vote } = snapshot!.context as ElectionContext
  const leader = vote?.leader === 3 ? 2 : 3
  const progress = (sid: number) => ({
    round: Math.max(round, world[sid]?.round ?? 1),
    stage: stages.handedOver,
  })
  return {
    event: { type: 'NAMED', leader },
    text: `a reconfig hands the lead to server ${leader}`,
    world: { ...world, 2: progress(2), 3: progress(3) },
    obstacle:
      (snapshot!.matches('stopped') || snapshot!.matches('looking')) &&
      'The server has no leader that could name a successor.',
    isDetour: true,
  }
}

const isObserver = ({ snapshots: [snapshot] }: RunState): boolean =>
  !(snapshot!.context as ElectionContext).server.isVoter

export const electionRun: RunnableDiagram<Peers> = {
  machines: [electionMachine],
  subsystem: 'election',
  hint: 'Start the server, and send it the votes of the others. Two equal votes of three are a quorum.',
  goals: [
    { ...goal('Become the leader', { target: 'leading' }), isOutOfReach: isObserver },
    {
      text: 'Follow a better server',
      isOutOfReach: isObserver,
      isReachedBy: ({ offer, after }) =>
        offer.event.type === 'SETTLE' && after.snapshots[0]!.matches('following'),
    },
    goal('Join a running leader', { event: 'NOTIFICATION', target: 'looking.decided' }),
  ],
  choices: [
    'it starts',
    'server 2 votes for server 1',
    'server 3 votes for itself',
    'no better vote has come',
    'server 2 votes for itself',
    'server 3 says that it leads',
    'server 2 says that it follows server 3',
    'the leader or its quorum is lost',
  ],
  situations: {
    voter: situation('Server 1, one of three voters', electionMachine, serverOf(1, ensemble), {}),
    observer: situation('Server 4, an observer', electionMachine, serverOf(4, ensemble), {}),
    empty: situation('Server 1, with an empty disk', electionMachine, serverOf(1, ensemble), {
      isEmpty: true,
    }),
  },
  conditions: {
    isFromLooking: 'a looking server has a vote that is no better than this one',
    isFromNonVoter: 'the sender is an observer',
    disprovesNewEnsemble: 'this server’s disk is empty, and the vote shows that there has been a leader',
    isIgnored: 'the vote is for a server that is no voter',
    isLagging: 'there has been an earlier round',
    isOfLaterRound: 'the vote is of a later round',
    isBetterProposal: 'some server has a better vote than this one',
    isNothingBetter: 'the server ignores all but better votes while it is settling',
    isDecidedInRound: 'server 3 says that it leads, and a quorum agrees',
    isDecidedOutside: 'server 3 says that it leads, and a quorum agrees',
    hasQuorum: 'two of the three voters have the same vote',
    isMyself: 'its vote is for itself',
    isVoter: 'this server is a voter',
  },
  offers(state): readonly ElectionOffer[] {
    const snapshot = state.snapshots[0]!
    const { server } = snapshot.context as ElectionContext
    const history = ownHistory(state)
    return [
      { event: { type: 'START', history }, text: 'it starts' },
      { event: { type: 'SETTLE' }, text: 'no better vote has come' },
      { event: { type: 'RESEND' } },
      ...notifications(state),
      { event: { type: 'LOOK', history }, text: 'the leader or its quorum is lost' },
      {
        event: { type: 'CRASH' },
        text: 'it crashes',
        obstacle: snapshot.matches('stopped') && 'The server is not running.',
      },
      handover(state),
      {
        event: { type: 'RECONFIGURED', ensemble: { ...ensemble, observers: [4, 5] } },
        text: 'it learns that a reconfig has added observer 5',
        obstacle:
          (!snapshot.matches('looking') && 'Only a looking server learns of members from a vote.') ||
          (server.ensemble.observers.includes(5) && 'It knows the newest members already.'),
        isDetour: true,
      },
    ]
  },
  explain: ({ taken }) => ({ rule: taken.find(({ guard }) => guard === 'hasQuorum')?.rules[0] }),
  variables(state) {
    const { server, round, vote, received, supporters } = state.snapshots[0]!.context as ElectionContext
    // Once the server has decided, it keeps only the votes behind its decision.
    const others = [...received, ...supporters.map(({ sid }) => ({ from: sid, vote }))].filter(
      ({ from }) => from !== server.sid,
    )
    return {
      'Its last zxid': formatZxid(ownHistory(state).zxid),
      Round: round === 0 ? 'none yet' : String(round),
      'It votes for': formatVote(vote),
      'Other votes':
        others.map((each) => `server ${each.from} for ${formatVote(each.vote)}`).join('; ') || 'none',
    }
  },
}
