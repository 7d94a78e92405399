/** Values and words for the election's poster. The reader plays the other servers: 2 has older data than 1, and 3 has newer. */
import { electionMachine } from '../../../spec/election/election-machine.js'
import type {
  ElectionContext,
  ElectionEvent,
  ServerState,
  Vote,
} from '../../../spec/election/election-types.js'
import { nobody, serverOf } from '../../../spec/election/vote.js'
import { majority } from '../../../spec/quorum/quorum.js'
import { goal, type Offer, type Runnable, situation, withOtherEvents } from './runnable.js'

const ensemble = { quorums: [majority([1, 2, 3])], observers: [4] }
const lastZxids = [5, 3, 8, 5]
const historyOf = (sid: number) => ({ zxid: lastZxids[sid - 1]!, peerEpoch: 1 })

const formatVote = (vote: Vote | null): string =>
  vote === null || vote.leader === nobody ? 'nobody' : `server ${vote.leader}`

export const electionRun: Runnable = {
  machines: [electionMachine],
  subsystem: 'election',
  hint: 'Start the server, and send it the votes of the others. Two equal votes of three are a quorum.',
  goals: [
    goal('Become the leader', { target: 'leading' }),
    goal('Follow a better server', { target: 'following' }),
    goal('Join a running leader', { guard: 'isDecidedInRound' }),
  ],
  choices: [
    'it starts',
    'server 2 votes for server 1',
    'server 3 votes for itself',
    'no better vote has come',
    'server 3 says that it leads',
    'it crashes',
  ],
  situations: {
    voter: situation('Server 1, one of three voters', electionMachine, serverOf(1, ensemble), null),
    observer: situation('Server 4, an observer', electionMachine, serverOf(4, ensemble), null),
  },
  conditions: {
    isFromLooking: 'a looking server has a vote that is no better than this one',
    isFromNonVoter: 'the sender is an observer',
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
  offers({ snapshots: [snapshot] }) {
    const { server, round } = snapshot!.context as ElectionContext
    const hears = (
      from: number,
      state: ServerState,
      leader: number,
      text: string,
      ahead = 0,
    ): Offer<null, ElectionEvent> => ({
      event: {
        type: 'NOTIFICATION',
        from,
        state,
        vote: { leader, ...historyOf(leader) },
        round: round + ahead,
      },
      text: `server ${from} ${text}`,
      choice: `server ${from} ${text.split(', with')[0]}`,
      obstacle: round + ahead < 1 && 'There has been no earlier round.',
    })
    const obstacle = snapshot!.matches('stopped') && 'The server is not running.'
    return withOtherEvents<null, ElectionEvent>(
      electionMachine,
      [
        hears(2, 'looking', 2, `votes for itself, with zxid ${historyOf(2).zxid}`),
        hears(2, 'looking', 1, `votes for server 1, with zxid ${historyOf(1).zxid}`),
        hears(3, 'looking', 3, `votes for itself, with zxid ${historyOf(3).zxid}`),
        hears(2, 'looking', 2, 'votes for itself, in a later round', 1),
        hears(2, 'looking', 2, 'votes for itself, in an earlier round', -1),
        hears(3, 'leading', 3, 'says that it leads'),
        hears(2, 'following', 3, 'says that it follows server 3'),
        hears(2, 'looking', 4, 'votes for server 4, which is no voter'),
        {
          ...hears(4, 'looking', 3, 'is an observer, and votes for server 3'),
          obstacle: !server.isVoter && 'There is no other observer.',
        },
        { event: { type: 'NAMED', leader: 3 }, obstacle, isDetour: true },
        { event: { type: 'START', history: historyOf(server.sid) }, text: 'it starts' },
        { event: { type: 'CRASH' }, obstacle },
      ],
      { history: historyOf(server.sid) },
    )
  },
  variables({ snapshots: [snapshot] }) {
    const { server, round, vote, received } = snapshot!.context as ElectionContext
    return {
      'Its last zxid': String(historyOf(server.sid).zxid),
      Round: round === 0 ? 'none yet' : String(round),
      'It votes for': formatVote(vote),
      'Other votes':
        received.map((each) => `server ${each.from} for ${formatVote(each.vote)}`).join('; ') || 'none',
    }
  },
}
