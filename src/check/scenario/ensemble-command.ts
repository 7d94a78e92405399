/**
 * Parses the commands of the ensemble's scenario files. One line each; servers by sid.
 *
 *     servers 3                  participants 1, 2, 3; the first commands say what there is
 *     observers 1                and observer 4
 *     history 2                  writes of epoch 1 that all servers have
 *     members 1 2 3              the members at first, if they change; each further line has those that clients ask for next
 *     members 1 2 observers 3    the same, with an observer
 *     backup 3                   a backup whose last write is of epoch 3
 *     snap                       every learner is sent a snapshot
 *     hold                       uncommitted proposals, and commits, wait for UPTODATE
 *
 *     elect 3 by 2 3             servers 2 and 3 elect 3 (ENSEMBLE-20)
 *     join 1 to 3                1 learns that 3 leads
 *     deliver 1 to 3             the oldest packet from 1 to 3, or the end of the connection
 *     write 3                    what 3 began to write is on disk
 *     log 3                      the log of 3 takes the oldest waiting transaction
 *     synchronize 1              what 1 lacks goes out to it
 *     synchronize 1 fuzzy 2 3    the same; its snapshot caught writes 2 and 3
 *     request 3                  a client asks 3 for a write
 *     snapshot 3                 3 takes a snapshot
 *     give up 1                  1 gives up its leader, or its leading
 *     hand over 3                3 stops leading, though a quorum follows it
 *     reconfigure 3 to 1 2       a client asks 3 for these members
 *     take over 2                2 leads, since the last leader has named it
 *     restore 3                  3 restores the backup
 *     crash 2                    also start 2, disk error 2
 *     cut 1 2                    1 and 2 lose each other; heal 1 2
 *     silence 2                  2 hears nothing and is not heard, and no connection ends; hear 2
 *
 *     deliver all                every packet, and what comes of it, until nothing is in flight
 *     run                        that, and all that servers do by themselves: write, log, synchronize
 *     run 1 3                    the same of 1 and 3, and between them, only
 *     quietly run                any command; consecutive quiet commands print only their net result
 *     picture discovery          what follows is drawn as `docs/diagrams/flow-discovery.svg`, up to `picture end`
 */
import type { Event } from '../../../spec/ensemble/ensemble-server.js'
import type { Sid } from '../../../spec/broadcast/zxid.js'
import type { ChangingStep } from '../../../spec/reconfiguration/own-elections.js'
import type { RestoringStep } from '../../../spec/restoration/restoring-world.js'
import type { NetworkAction } from '../model/network.js'

export type EnsembleAction = NetworkAction<Event>

export type EnsembleCommand =
  | { readonly type: 'servers' | 'observers' | 'history' | 'backup'; readonly count: number }
  | { readonly type: 'members'; readonly sids: readonly Sid[]; readonly observers: readonly Sid[] }
  | { readonly type: 'snap' | 'hold' }
  | { readonly type: 'picture'; readonly name: string }
  | { readonly type: 'quietly'; readonly command: EnsembleCommand }
  | { readonly type: 'deliverAll' }
  /** `among` has process indexes (sid - 1); null means all servers. */
  | { readonly type: 'run'; readonly among: readonly number[] | null }
  /** A single action, as its command. */
  | { readonly type: 'action'; readonly text: string }

/** An invalid line. */
export class EnsembleCommandError extends Error {
  override readonly name = 'EnsembleCommandError'
}

const actionForms = [
  /^elect \d+ by( \d+)+$/,
  /^join \d+ to \d+$/,
  /^deliver \d+ to \d+$/,
  /^synchronize \d+( fuzzy( \d+)+)?$/,
  /^(write|log|request|snapshot|crash|start|give up|hand over|disk error|silence|hear|take over|restore) \d+$/,
  /^reconfigure \d+ to( \d+)+$/,
  /^(cut|heal) \d+ \d+$/,
]

/** Reads a line. Throws {@link EnsembleCommandError}. */
export function parseEnsembleCommand(line: string): EnsembleCommand {
  const text = line.trim().replace(/\s+/g, ' ')
  const [verb = '', ...words] = text.split(' ')
  if (actionForms.some((form) => form.test(text))) return { type: 'action', text }
  if (verb === 'quietly') return { type: verb, command: parseEnsembleCommand(words.join(' ')) }
  if (text === 'deliver all') return { type: 'deliverAll' }
  if (text === 'snap' || text === 'hold') return { type: text }
  if (/^picture [a-z-]+$/.test(text)) return { type: 'picture', name: words[0]! }
  if (/^run( \d+)*$/.test(text))
    return { type: 'run', among: words.length === 0 ? null : words.map((word) => Number(word) - 1) }
  if (/^(servers|observers|history|backup) \d+$/.test(text))
    return { type: verb as 'servers' | 'observers' | 'history' | 'backup', count: Number(words[0]) }
  if (/^members( \d+)+( observers( \d+)+)?$/.test(text)) {
    const [sids = [], observers = []] = text.split('observers').map((part) => part.match(/\d+/g)!.map(Number))
    return { type: 'members', sids, observers }
  }
  throw new EnsembleCommandError(`"${line}" is not a command of ensemble scenarios`)
}

/** The command of an action; null if it has none, since no scenario needs it. */
export function commandOf(action: EnsembleAction): string | null {
  if (action.kind === 'deliver') return `deliver ${action.from + 1} to ${action.to + 1}`
  if (action.kind === 'lose') return null
  if (action.kind === 'world') return worldCommand(action.action as ExecutedWorldAction)
  const { process, event } = action
  if (event.type === 'WRITE') return `write ${process + 1}`
  if (event.type === 'LOG') return `log ${process + 1}`
  if (event.type !== 'SYNCHRONIZED') return null
  const { to, fuzzy } = event
  return `synchronize ${to}${fuzzy.length === 0 ? '' : ` fuzzy ${fuzzy.join(' ')}`}`
}

type ExecutedWorldAction = ChangingStep['action'] | RestoringStep['action']

function worldCommand(action: ExecutedWorldAction): string {
  switch (action.do) {
    case 'reconfigure':
    case 'compete':
      return `reconfigure ${action.server} to ${action.members.participants.join(' ')}`
    case 'elect':
      return `elect ${action.leader} by ${action.quorum.join(' ')}`
    case 'join':
      return `join ${action.server} to ${action.leader}`
    case 'cut':
    case 'heal':
      return `${action.do} ${action.between.join(' ')}`
    default:
      return `${action.do} ${action.server}`
  }
}
