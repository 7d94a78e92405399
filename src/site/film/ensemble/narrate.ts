/** Explains a step of an ensemble in one sentence, for readers who are new to ZooKeeper. */
import type { WorldAction } from '../../../../spec/ensemble/ensemble-world.js'
import { nobody } from '../../../../spec/election/vote.js'
import type { ChangingStep } from '../../../../spec/reconfiguration/own-elections.js'
import type { Told } from '../../../check/model/model.js'
import { type EnsembleState, partsOf } from './ensemble-picture.js'
import type { EnsembleAction } from './natural-pace.js'
import { narrateElection } from './narrate-election.js'
import { narrateBroadcast } from './narrate-broadcast.js'
import type { Narrated, ServerStep, TakenEvent } from './server-step.js'

export function narrate(
  before: EnsembleState,
  action: EnsembleAction,
  after: EnsembleState,
  { text, rules, process }: Told,
): Narrated {
  const own = { text: `${text.charAt(0).toUpperCase()}${text.slice(1)}.`, rules }
  if (action.kind === 'world') return { ...own, ...narrateWorld(before, after, action.action as WorldAction) }
  if (process === undefined) return own
  const step: ServerStep = {
    sid: process + 1,
    before: partsOf(before.locals[process]!),
    after: partsOf(after.locals[process]!),
    event: eventOf(before, action),
    all: after.locals.map(partsOf),
    sender: action.kind === 'deliver' ? partsOf(before.locals[action.from]!) : {},
    behind: action.kind === 'deliver' ? before.channels[action.lane]![action.from]![action.to]!.slice(1) : [],
    committed: (after.world.committed ?? []).slice((before.world.committed ?? []).length),
    voters: after.locals.filter(
      (local) => !partsOf(local).server?.peer.ensemble.observers.includes(process + 1),
    ).length,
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
): Partial<Narrated> {
  const ofServer = (text: string): Partial<Narrated> => ({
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
      // The model says why.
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
        text: `${action.quorum.length === 1 ? 'Server' : 'Servers'} ${list(action.quorum)} ${action.quorum.length === 1 ? 'elects' : 'elect'} server ${action.leader}.`,
      }
    default:
      return (action as { readonly do: string }).do === 'find'
        ? { text: 'The servers begin with what earlier leaders have left on their disks.' }
        : narrateNewMembers(action)
  }
}

/** Null members for another step. */
function narrateNewMembers(action: object): Partial<Narrated> {
  const { server, members } = action as Partial<
    Extract<ChangingStep['action'], { readonly members: unknown }>
  >
  if (members === undefined) return {}
  const { participants } = members
  return {
    text: `A client asks server ${server} for a change of the members: from now on, only ${participants.length === 1 ? 'server' : 'servers'} ${list(participants)} shall vote.`,
  }
}

const list = (sids: readonly number[]): string =>
  sids.length < 2 ? String(sids[0]) : `${sids.slice(0, -1).join(', ')} and ${sids.at(-1)}`
