/** Turns the steps that the servers' machines have taken into a few lines. */
import { ErrorCode, errorName } from '../../../spec/vocabulary/index.js'
import type { Paint } from '../../base/text/colors.js'
import { rulesOf, type WatchedStep } from '../../core/machine/compile.js'
import type { Transaction } from '../../core/tree/txn.js'

export interface ServerStep {
  readonly server: number
  readonly step: WatchedStep
  /** The transaction that the step proposes or commits. */
  readonly transaction?: Transaction
}

interface MachineView {
  readonly subsystem: string
  /** Whether only its outermost states are shown. A change of leader would fill the screen with the inner ones. */
  readonly showsPhases?: true
  /** Whether only `--verbose` shows it, because its steps mirror those of another machine. */
  readonly isDetail?: true
  /** Plain words for actions, by their names in the machine. `(s)` is the ending for a single server, and `IT` the transaction. */
  readonly phrases?: Readonly<Record<string, string>>
}

/** By the machines' ids. The others, which belong to the client and to flow control, are never shown. */
export const machineViews: Readonly<Record<string, MachineView>> = {
  election: { subsystem: 'election', showsPhases: true },
  leader: {
    subsystem: 'broadcast',
    showsPhases: true,
    phrases: {
      propose: 'propose(s) IT',
      ackOwn: 'count(s) its own log as an ACK',
      addAck: 'count(s) an ACK, commit(s) at a quorum',
      dropLearner: 'drop(s) a follower',
      synchronizeLate: 'synchronize(s) a follower',
    },
  },
  learner: {
    subsystem: 'broadcast',
    showsPhases: true,
    phrases: {
      forward: 'forward(s) the request to the leader',
      logProposal: 'log(s) the proposal',
      ackLogged: 'acknowledge(s) it',
      commitOldest: 'commit(s) IT',
      reportSynced: 'receive(s) the response to sync',
      reportRevalidated: 'learn(s) if the session is alive',
    },
  },
  learnerHandler: { subsystem: 'broadcast', isDetail: true },
  sessionLife: { subsystem: 'session', phrases: { report: 'timed out' } },
  connection: { subsystem: 'session' },
  watch: { subsystem: 'watcher', phrases: { hit: 'send(s) an event' } },
  permission: { subsystem: 'ACL' },
  credentials: { subsystem: 'ACL', phrases: { add: 'add(s) an identity' } },
  member: { subsystem: 'member', isDetail: true },
}

const periodicEvents: ReadonlySet<string> = new Set(['PING', 'TOUCH', 'HALF_TICK', 'RESEND'])

/** Whether a step is worth showing at all. A ping or tick only is if it changes the state. */
export function isEventful({ machine, from, to, transitions: [first] }: WatchedStep): boolean {
  if (first === undefined || !(machine in machineViews)) return false
  return from !== to || !periodicEvents.has(first.eventType)
}

/** One line for each step, in their order. Unless `isVerbose`, equal lines are merged into the first, which lists all their servers. */
export function formatSteps(steps: readonly ServerStep[], isVerbose: boolean, paint: Paint): string {
  const lines = new Map<string, { subsystem: string; text: string; rule: string; servers: Set<number> }>()
  // Lines about different kinds of transaction stay apart.
  let proposed = ''
  const add = (server: number, subsystem: string, text: string, rule: string): void => {
    const key = isVerbose ? `${lines.size}` : `${proposed} ${subsystem} ${text} ${rule}`
    if (!lines.has(key)) lines.set(key, { subsystem, text, rule, servers: new Set() })
    lines.get(key)!.servers.add(server)
  }
  for (const { server, step, transaction } of steps) {
    if (!isEventful(step)) continue
    const view = machineViews[step.machine]!
    const text = isVerbose
      ? describeFully(step)
      : describe(step, view).replace('IT', nameTransaction(transaction))
    const rule = findRule(step, view)
    const isProposal = step.machine === 'leader' && transaction !== undefined
    if (isProposal) proposed = nameTransaction(transaction)
    const error = isProposal ? findError(transaction) : undefined
    if (error !== undefined) add(server, 'tree', `refuse(s) the write: ${error}`, 'SERVICE-20')
    if (isVerbose || (text !== '' && rule !== '')) add(server, view.subsystem, text, rule)
  }
  const formatted = Array.from(lines.values(), ({ subsystem, text, rule, servers }) => {
    const ending = servers.size === 1 ? 's' : ''
    const who = `${servers.size === 1 ? 'server' : 'servers'} ${[...servers].sort((a, b) => a - b).join(',')}`
    const what = `${subsystem.padEnd(9)}  ${text.replaceAll('(s)', ending).padEnd(35)}`
    return `  ${paint.faint(who.padEnd(11))}  ${what}  ${paint.rule(rule)}`.trimEnd()
  })
  return formatted.map((line) => `${line}\n`).join('')
}

/** The change of state, and the actions that have a phrase. Empty if there is neither. */
function describe(step: WatchedStep, { showsPhases, isDetail, phrases = {} }: MachineView): string {
  if (isDetail) return ''
  const [from, to] = [step.from, step.to].map((state) =>
    nameState(showsPhases ? state.split('.')[0]! : state),
  )
  const done = listActions(step).flatMap((action) => phrases[action] ?? [])
  return [...(from === to ? [] : [`${from} → ${to}`]), ...done].join(', ')
}

/** These states are named for the spec's states that they stand for. */
const plainStates: Readonly<Record<string, string>> = {
  attachedOrDetached: 'open',
  openingOrBecomingGlobal: 'opening',
}

/** Spells a state in words. One that is named for an error keeps its capitals. */
const nameState = (state: string): string =>
  plainStates[state] ?? (/^[A-Z]/.test(state) ? state : state.replaceAll(/[A-Z]/g, ' $&').toLowerCase())

/** A refused write is broadcast too, so that its response keeps its place among the others. */
function findError(transaction: Transaction | undefined): string | undefined {
  const txn = transaction?.txn
  for (const part of txn?.op === 'multi' ? txn.txns : [txn])
    if (part?.op === 'error' && part.err !== ErrorCode.Ok) return errorName(part.err) ?? `error ${part.err}`
  return undefined
}

function nameTransaction(transaction: Transaction | undefined): string {
  if (findError(transaction) !== undefined) return 'the error, not the write'
  if (transaction?.txn.op === 'createSession') return 'the new session'
  return transaction?.txn.op === 'closeSession' ? "the session's end" : 'the write'
}

/** Of several transitions in one step, the last one that the line shows has decided the outcome. */
function findRule({ transitions }: WatchedStep, { showsPhases }: MachineView): string {
  const deciding = transitions.findLast(
    ({ source, target }) => !showsPhases || source.path[0] !== target?.[0]?.path[0],
  )
  return rulesOf((deciding ?? transitions[0]!).meta)[0] ?? ''
}

function describeFully(step: WatchedStep): string {
  const { machine, from, to, transitions } = step
  const actions = listActions(step).join(', ')
  const change = from === to ? `in ${from}` : `${from} → ${to}`
  return `${machine}: ${transitions[0]!.eventType} ${change}${actions === '' ? '' : ` / ${actions}`}`
}

export function listActions({ transitions }: WatchedStep): string[] {
  return transitions.flatMap(({ actions }) => actions.filter((action) => typeof action === 'string'))
}
