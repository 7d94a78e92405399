/**
 * Generates the animation's caption for a step of the ensemble model: one sentence, for readers who are new to ZooKeeper.
 *
 * The model's own text (`StepDescription`) is the fallback. Consecutive steps with the same `passage.id` are later merged into one sentence.
 * The "world" is the model's environment: faults, clients and election results. A `process` is a sid minus 1.
 */
import type { Notification, Vote } from '../../../../spec/election/election-types.js'
import { nobody } from '../../../../spec/election/vote.js'
import type { WorldAction } from '../../../../spec/ensemble/ensemble-world.js'
import type { ChangingStep } from '../../../../spec/reconfiguration/own-elections.js'
import type { StepDescription } from '../../../check/model/model.js'
import { type EnsembleState, findReconfigs, partsOf } from './ensemble-picture.js'
import { narrateBroadcast } from './narrate-broadcast.js'
import type { EnsembleAction } from './natural-pace.js'
import { type Narration, type ServerStep, type TakenEvent, aside } from './server-step.js'
import { capitalize } from '../../../base/text/capitalize.js'
import { joinWords } from '../../../base/text/join-words.js'

export function narrate(
  before: EnsembleState,
  action: EnsembleAction,
  after: EnsembleState,
  { text, rules, process }: StepDescription,
): Narration {
  const own = { text: `${capitalize(text)}.`, rules }
  if (action.kind === 'world') return { ...own, ...narrateWorld(before, after, action.action as WorldAction) }
  if (process === undefined) return own
  const countAcks = ({ channels }: EnsembleState): number =>
    channels
      .flatMap((lane) => lane[process]!.flat())
      .filter((sent) => sent && 'type' in sent && sent.type === 'ACK').length
  const step: ServerStep = {
    acknowledges: countAcks(after) > countAcks(before),
    sid: process + 1,
    before: partsOf(before.locals[process]!),
    after: partsOf(after.locals[process]!),
    event: eventOf(before, action),
    all: after.locals.map(partsOf),
    sender: action.kind === 'deliver' ? partsOf(before.locals[action.from]!) : {},
    behind: action.kind === 'deliver' ? before.channels[action.lane]![action.from]![action.to]!.slice(1) : [],
    committed: (after.world.committed ?? []).slice((before.world.committed ?? []).length),
    reconfigs: findReconfigs(after.world),
  }
  return { ...own, ...(narrateElection(step) ?? narrateBroadcast(step)) }
}

function eventOf(before: EnsembleState, action: EnsembleAction): TakenEvent {
  if (action.kind === 'local') return action.event
  if (action.kind !== 'deliver') return { type: 'CLOSED' }
  const [message] = before.channels[action.lane]![action.from]![action.to]!
  const from = action.from + 1
  if (!message) return { type: 'CLOSED', from }
  return { type: 'round' in message ? 'NOTIFICATION' : message.type, from, message }
}

function narrateWorld(
  before: EnsembleState,
  { locals }: EnsembleState,
  action: WorldAction,
): Partial<Narration> {
  const ofServer = (text: string): Partial<Narration> => ({
    text,
    ...('server' in action ? { passage: { id: action.do, who: action.server } } : {}),
  })
  switch (action.do) {
    case 'start': {
      const { election } = partsOf(locals[action.server - 1]!)
      const then =
        election === undefined
          ? `Server ${action.server} starts, and looks for a leader.`
          : election.vote?.leader === nobody
            ? `Server ${action.server} starts. It is an observer: it has no vote, and asks who leads.`
            : `Server ${action.server} starts. It knows of no leader, so it votes for itself.`
      return ofServer(then)
    }
    case 'crash':
      return ofServer(`Server ${action.server} crashes. Its memory is lost, and its disk stays.`)
    case 'cut':
    case 'heal': {
      const note = action.between.join()
      const then = action.do === 'cut' ? `can't reach each other any more` : 'reach each other again'
      return {
        text: `Servers ${action.between.join(' and ')} ${then}.`,
        passage: { id: action.do, who: null, note },
      }
    }
    case 'give up':
      // Keep the model's own text, which has the reason.
      return {
        passage: {
          id: partsOf(before.locals[action.server - 1]!).server?.life === 'leading' ? 'stopped' : 'timeout',
          who: action.server,
        },
      }
    case 'silence':
      return ofServer(
        `Server ${action.server} loses its network. No connection ends, but its heartbeats stop.`,
      )
    case 'hear':
      return ofServer(`Server ${action.server} has its network again.`)
    case 'request': {
      const { server } = partsOf(locals[action.server - 1]!)
      const then = server?.life === 'leading' ? 'proposes it to its followers' : 'forwards it to the leader'
      return {
        text: `A client asks server ${action.server} for a write, and the server ${then}.`,
        passage: { id: 'asked', who: action.server },
      }
    }
    case 'elect':
      return {
        text: `${action.quorum.length === 1 ? 'Server' : 'Servers'} ${joinWords(action.quorum)} ${action.quorum.length === 1 ? 'elects' : 'elect'} server ${action.leader}.`,
      }
    default:
      return (action as { readonly do: string }).do === 'find'
        ? { text: 'The servers begin with what earlier leaders have left on their disks.' }
        : narrateNewMembers(action)
  }
}

/** The caption for a reconfiguration request; empty for any other action. */
function narrateNewMembers(action: object): Partial<Narration> {
  const { server, members } = action as Partial<
    Extract<ChangingStep['action'], { readonly members: unknown }>
  >
  if (members === undefined) return {}
  const { participants } = members
  return {
    text: `A client asks server ${server} for a change of the members: once it is committed, only ${participants.length === 1 ? 'server' : 'servers'} ${joinWords(participants)} will vote.`,
  }
}

/** Explains a step of an election; null for any other step. */
function narrateElection({ sid, before, after, event }: ServerStep): Partial<Narration> | null {
  const [was, now] = [before.election, after.election]
  if (was === undefined || now === undefined) return null
  switch (event.type) {
    case 'RESEND':
      return aside(`Server ${sid} has received nothing new, and sends its vote again.`)
    case 'SETTLE': {
      const leader = now.vote?.leader
      // Name no voters: this server may not have seen all who vote alike.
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
): Partial<Narration> {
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
