/** Explains the steps of an election. */
import type { Notification, Vote } from '../../../../spec/election/election-types.js'
import { nobody } from '../../../../spec/election/vote.js'
import { aside, type Narrated, type ServerStep } from './server-step.js'

/** Null for a step that is not the election's. */
export function narrateElection({ sid, before, after, event }: ServerStep): Partial<Narrated> | null {
  const [was, now] = [before.election, after.election]
  if (was === undefined || now === undefined) return null
  switch (event.type) {
    case 'RESEND':
      return aside(`Server ${sid} has received nothing new, and sends its vote again.`)
    case 'SETTLE': {
      const leader = now.vote?.leader
      // The server has not seen the votes of all that vote like this.
      const note = `More than half of the servers have voted for server ${leader}`
      const then = leader === sid ? `server ${sid} becomes the leader` : `server ${sid} follows it`
      return {
        text: `${note}, and no better vote has arrived: ${then}.`,
        passage: { id: 'elected', who: sid, note },
      }
    }
    case 'NOTIFICATION':
      return narrateNotification(sid, was, now, event.message as Notification, event.from!)
    default:
      return null
  }
}

type Election = NonNullable<ServerStep['before']['election']>

function narrateNotification(
  sid: number,
  was: Election,
  now: Election,
  { state, vote }: Notification,
  from: number,
): Partial<Narrated> {
  const joining = { id: 'joining', who: null }
  if (!was.value.startsWith('looking'))
    return {
      text: `Server ${sid} already ${now.value === 'leading' ? 'leads' : 'has a leader'}, and reports it to server ${from}.`,
      passage: joining,
    }
  if (now.value === 'leading')
    return { text: `Server ${sid} learns from a quorum that it leads.`, passage: { ...joining, who: sid } }
  if (!now.value.startsWith('looking'))
    return {
      text: `Server ${sid} learns from a quorum that server ${now.vote?.leader} leads, and follows it.`,
      passage: { ...joining, who: sid },
    }
  if (state !== 'looking')
    return { text: `Server ${from} says that server ${vote.leader} leads.`, passage: joining }
  if (vote.leader === nobody)
    return { text: `Server ${from} is an observer, and asks server ${sid} who leads.`, passage: joining }
  if (now.vote?.leader === sid && was.vote?.leader !== sid)
    return {
      text: `Server ${from} votes in a later round. Server ${sid} joins it, and votes for itself again.`,
      passage: { id: 'next round', who: sid },
    }
  const passage = { id: 'votes', who: sid }
  if (now.vote?.leader !== was.vote?.leader) {
    const note = whyBetter(vote, was.vote)
    return {
      text: `Server ${sid} now votes for server ${vote.leader} as well: ${note}.`,
      passage: { ...passage, note },
    }
  }
  if (vote.leader === was.vote?.leader)
    return {
      text: `Server ${from} votes for ${from === vote.leader ? 'itself' : `server ${vote.leader}`} too.`,
      passage,
    }
  const note = whyBetter(was.vote!, vote)
  return {
    text: `Server ${sid} receives a vote for server ${vote.leader}, and keeps its own: ${note}.`,
    passage: { ...passage, note },
  }
}

/** ELECTION-20: the later epoch, then the later write, then the larger number. */
function whyBetter(better: Vote, worse: Vote | null): string {
  if (worse?.leader === nobody) return 'it had no vote of its own'
  if (worse === null || better.peerEpoch !== worse.peerEpoch)
    return `server ${better.leader} knows a later epoch`
  if (better.zxid !== worse.zxid) return `server ${better.leader} has later writes`
  return `${better.leader} is the larger number`
}
