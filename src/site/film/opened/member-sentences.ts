/** Explains a recorded step of a server in one sentence; null for routine steps. */
import type { TraceEvent } from '../../../server/trace/trace-event.js'

/** @param write the step's write, if any */
export function sentenceOf(
  sid: number,
  { subsystem, input, before, after = '' }: TraceEvent,
  write: string,
): string | null {
  const server = `Server ${sid}`
  if (subsystem === 'election') return ofElection(server, input, before, after)
  if (input.type === 'COMMIT' && after.startsWith('synchronization'))
    return `${server} is told to apply write ${write} before it serves clients.`
  const sentences = subsystem === 'leader' ? ofLeader : ofLearner
  return sentences[input.type]?.(server, input, write) ?? null
}

type Input = TraceEvent['input']

function ofElection(server: string, input: Input, before = '', after: string): string | null {
  const wasLooking = before.startsWith('looking')
  if (wasLooking && after === 'leading') return `${server} is elected and starts to lead.`
  if (wasLooking && !after.startsWith('looking')) return `${server} has found a leader.`
  switch (input.type) {
    case 'START':
      return `${server} starts and looks for a leader.`
    case 'LOOK':
      return `${server} has lost its leader and looks for a new one.`
    case 'NOTIFICATION': {
      const { from, state, vote } = input as unknown as {
        from: number
        state: string
        vote: { leader: number }
      }
      return state === 'looking'
        ? `${server} receives server ${from}'s vote for server ${vote.leader}.`
        : `${server} learns from server ${from} that server ${vote.leader} leads.`
    }
    default:
      return null
  }
}

type Sentences = Readonly<Record<string, (server: string, input: Input, write: string) => string>>

const ofLeader: Sentences = {
  FOLLOWERINFO: (server, { sid }) => `Server ${String(sid)} connects to its leader, ${server.toLowerCase()}.`,
  ACKEPOCH: () => 'A follower accepts the new epoch.',
  PROPOSE: (server) => `${server} proposes a write to its followers.`,
  LOGGED: (server, _, write) => `${server} has write ${write} on disk.`,
  ACK: (_, __, write) =>
    `A follower acknowledges ${write === '' ? 'that it has everything' : `write ${write}`}.`,
  CLOSED: (server) => `${server} loses the connection to a follower.`,
  GIVE_UP: (server) => `${server} has no quorum and stops leading.`,
}

const ofLearner: Sentences = {
  LEADERINFO: (server, { epoch }) => `${server} is offered epoch ${String(epoch)}.`,
  DIFF: (server) => `${server} gets the writes that it lacks.`,
  TRUNC: (server) => `${server} must truncate its log.`,
  SNAP: (server) => `${server} gets a copy of the whole tree.`,
  NEWLEADER: (server) => `${server} has received everything, and writes it to disk.`,
  UPTODATE: (server) => `${server} is up to date and serves clients.`,
  PROPOSAL: (server, _, write) => `${server} receives write ${write}.`,
  LOGGED: (server, _, write) => `${server} has write ${write} on disk, and acknowledges it.`,
  COMMIT: (server, _, write) => `${server} applies write ${write}: its clients can read it.`,
  COMMITANDACTIVATE: (server, _, write) =>
    `${server} applies write ${write}, which changes the servers of the ensemble.`,
  CLOSED: (server) => `${server} loses the connection to its leader.`,
  GIVE_UP: (server) => `${server} leaves its leader.`,
}
