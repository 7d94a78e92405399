/** Generates an animation from the ensemble's model: schedules its enabled actions in time, and records a captioned frame for each. */
import type { WorldAction } from '../../../../spec/ensemble/ensemble-world.js'
import type { ChangingStep } from '../../../../spec/reconfiguration/own-elections.js'
import type { AnyModel } from '../../../check/model/space.js'
import { canonical } from '../../../check/values/canonical.js'
import type { AvailableCommand, Animator, AutomaticStep } from '../animator.js'
import { nameWrites } from '../name-writes.js'
import type {
  Animation,
  Flight,
  Frame,
  Picture,
  ServerPicture,
  ClientMood,
  ClientPicture,
} from '../picture.js'
import { drawEnsemble, type EnsembleState, partsOf } from './ensemble-picture.js'
import { followMessages, type FlightsByChannel } from './follow-messages.js'
import { narrate } from './narrate.js'
import { durationOf, type EnsembleAction } from './natural-pace.js'

/** The least time between two steps, so that each can be seen. */
const gap = 0.15
/** The time before a user's command. */
const pause = 0.8

interface AllowedAction {
  readonly action: EnsembleAction
  readonly key: string
  /** When it became possible, in seconds from the start. */
  readonly since: number
}

/** The whole state after a step. It is immutable, so an animation can continue from any of them. */
interface Moment {
  readonly frame: Frame
  readonly state: EnsembleState
  readonly flights: readonly Flight[]
  readonly onTheirWay: FlightsByChannel
  readonly asked: readonly RequestedWrite[]
  readonly possible: readonly AllowedAction[]
}

export class EnsembleAnimation implements Animator {
  readonly canHold = true
  private readonly moments: Moment[]

  constructor(
    private readonly model: AnyModel,
    first: unknown = model.initial()[0],
    moments: readonly Moment[] = [],
  ) {
    this.moments = [...moments]
    if (moments.length === 0)
      this.add(first as EnsembleState, [], new Map(), [], { at: 0, text: '', rules: [], actor: null })
  }

  get animation(): Animation {
    return { frames: this.moments.map(({ frame }) => frame), flights: this.last.flights }
  }

  get end(): number {
    return this.last.frame.at
  }

  /** The model's state after the last step: another animation can begin with it. */
  get state(): unknown {
    return this.last.state
  }

  next(withRoutine: boolean): AutomaticStep | undefined {
    let first: AutomaticStep | undefined
    for (const { action, since } of this.last.possible) {
      if (!withRoutine && action.kind === 'local' && action.event.type === 'RESEND') continue
      if (action.kind === 'deliver' && this.last.frame.held?.includes(this.oldestOn(action) ?? -1)) continue
      const duration = durationOf(action, this.last.state)
      if (duration === null || (first !== undefined && first.due <= since + duration)) continue
      first = { due: since + duration, take: () => this.take(action) }
    }
    return first
  }

  doable(): readonly AvailableCommand[] {
    return this.last.possible.flatMap(({ action }) =>
      action.kind === 'world' ? doableOf(action.action as WorldAction) : [],
    )
  }

  do(command: string, moment?: number): void {
    const [, message] = /^(?:hold|release) (\d+)$/.exec(command) ?? []
    if (message !== undefined) return this.hold(Number(message), command.startsWith('hold'), moment)
    const found = this.last.possible.find(
      ({ action }) => action.kind === 'world' && commandOf(action.action as WorldAction) === command,
    )
    if (found === undefined) throw new Error(`"${command}" is not possible here`)
    this.take(found.action, moment)
  }

  upTo(moment: number): EnsembleAnimation {
    const moments = this.moments.filter(({ frame }) => frame.at <= moment)
    return new EnsembleAnimation(this.model, undefined, moments)
  }

  /** Takes a step at a moment, or when it comes by itself. Throws an Error for one that the model does not allow. */
  take(action: EnsembleAction, moment?: number): void {
    const { frame, state: before, possible, flights, onTheirWay, asked } = this.last
    const key = canonical(action)
    const allowed = possible.find((each) => each.key === key)
    if (allowed === undefined) throw new Error(`the model does not allow ${key} here`)
    const duration = durationOf(action, before)
    const natural = duration === null ? this.end + pause : allowed.since + duration
    const at = Math.max(this.end + gap, moment ?? natural)
    const after = this.model.next(before, allowed.action) as EnsembleState
    const description = this.model.tell(before, allowed.action, after)
    const messageFlights = followMessages(flights, onTheirWay, before, action, after, at)
    const actor = description.process === undefined ? null : (`server ${description.process}` as const)
    this.add(
      after,
      messageFlights.flights,
      messageFlights.onTheirWay,
      followAsked(asked, action, after),
      {
        at,
        ...narrate(before, action, after, description),
        actor,
        held: frame.held ?? [],
      },
      key,
    )
  }

  private get last(): Moment {
    return this.moments.at(-1)!
  }

  private add(
    state: EnsembleState,
    flights: readonly Flight[],
    onTheirWay: FlightsByChannel,
    asked: readonly RequestedWrite[],
    step: Omit<Frame, 'picture'>,
    taken?: string,
  ): void {
    const earlier = new Map(this.moments.at(-1)?.possible.map(({ key, since }) => [key, since]))
    // A step that is possible again after it was taken waits its full time again.
    if (taken !== undefined) earlier.delete(taken)
    const sinceOf = (action: EnsembleAction, key: string): number => {
      const [oldest] = action.kind === 'deliver' ? (onTheirWay.get(channelOf(action)) ?? []) : []
      return oldest === null || oldest === undefined ? (earlier.get(key) ?? step.at) : flights[oldest]!.sentAt
    }
    const possible = (this.model.actions(state) as readonly EnsembleAction[]).map((action) => {
      const key = canonical(action)
      return { action, key, since: sinceOf(action, key) }
    })
    const { servers, ...drawn } = drawEnsemble(state)
    const picture: Picture = {
      ...drawn,
      servers: servers.map((server, at) => withTimeout(server, at + 1, possible, state)),
      clients: clientsOf(asked, drawn.reconfigs),
    }
    this.moments.push({ frame: { ...step, picture }, state, flights, onTheirWay, asked, possible })
  }

  private oldestOn(action: Extract<EnsembleAction, { readonly kind: 'deliver' }>): number | null | undefined {
    return this.last.onTheirWay.get(channelOf(action))?.[0]
  }

  /** Holding is a step of its own, so that a rewind undoes it. */
  private hold(id: number, isHeld: boolean, moment = 0): void {
    const { frame, flights } = this.last
    const message = flights[id]
    if (message === undefined || message.endsAt !== undefined)
      throw new Error(`message ${id} is not in transit`)
    const held = [...(frame.held ?? []).filter((each) => each !== id), ...(isHeld ? [id] : [])]
    const text = isHeld ? `You hold ${message.label} back.` : `You release ${message.label}.`
    const at = Math.max(this.end + gap, moment)
    this.moments.push({
      ...this.last,
      frame: { at, text, rules: [], actor: null, picture: frame.picture, held },
    })
  }
}

/** Adds a countdown to a serving server whose timeout (`give up`) is enabled: it has lost its leader or its quorum. */
function withTimeout(
  server: ServerPicture,
  sid: number,
  actions: readonly AllowedAction[],
  state: EnsembleState,
): ServerPicture {
  const givesUp = actions.find(
    ({ action }) =>
      action.kind === 'world' &&
      (action.action as WorldAction).do === 'give up' &&
      (action.action as { readonly server?: number }).server === sid,
  )
  if (givesUp === undefined || !server.isServing) return server
  const { action, since } = givesUp
  return { ...server, countdown: { since, until: since + durationOf(action, state)! } }
}

const channelOf = ({ lane, from, to }: Extract<EnsembleAction, { readonly kind: 'deliver' }>): string =>
  `${lane} ${from} ${to}`

// The user's commands to an ensemble: `crash 2`, `cut 1-3`. Addresses and chapters contain them.

/** Null for steps that an ensemble takes by itself. */
function commandOf(action: WorldAction): string | null {
  switch (action.do) {
    case 'start':
    case 'crash':
    case 'snapshot':
    case 'silence':
    case 'hear':
      return `${action.do} ${action.server}`
    case 'request':
      return `write ${action.server}`
    case 'cut':
    case 'heal':
      return `${action.do} ${action.between.join('-')}`
    default:
      return null
  }
}

const labels: Readonly<Partial<Record<WorldAction['do'], string>>> = {
  start: 'Start',
  crash: 'Crash',
  request: 'Write',
  snapshot: 'Take a snapshot',
  silence: 'Unplug its network',
  hear: 'Plug its network in',
  cut: 'Cut the link',
  heal: 'Restore the link',
}

function doableOf(action: WorldAction): readonly AvailableCommand[] {
  const command = commandOf(action)
  if (command === null) return []
  const servers = 'between' in action ? action.between : 'server' in action ? [action.server] : []
  return [{ command, label: labels[action.do]!, to: servers.map((sid) => `server ${sid - 1}` as const) }]
}

// Clients of an ensemble: their requests, and whether they were answered. The model has only the requests.

/** A write that a client asked a server for. */
interface RequestedWrite {
  readonly write: number
  /** From 0. */
  readonly server: number
  readonly mood: ClientMood
}

type ChangeOfMembers = Extract<ChangingStep['action'], { readonly do: 'reconfigure' }>

function followAsked(
  writes: readonly RequestedWrite[],
  action: EnsembleAction,
  { locals, world }: EnsembleState,
): readonly RequestedWrite[] {
  const wanted = action.kind === 'world' ? (action.action as WorldAction | ChangeOfMembers) : null
  const all: readonly RequestedWrite[] =
    wanted?.do === 'request' || wanted?.do === 'reconfigure'
      ? [...writes, { write: world.requests!, server: wanted.server - 1, mood: 'waiting' }]
      : writes
  return all.map((each) => {
    const { server } = partsOf(locals[each.server]!)
    if (each.mood !== 'waiting' || server === undefined) return each
    if (server.life === 'down' || server.life === 'looking') return { ...each, mood: 'failed' }
    const isDone = server.peer.database.txns.some(({ request }) => request === each.write)
    return isDone ? { ...each, mood: 'done' } : each
  })
}

/** One client for each server that was asked, with its last request. */
function clientsOf(
  writes: readonly RequestedWrite[],
  reconfigs: Picture['reconfigs'],
): readonly ClientPicture[] {
  const last = new Map(writes.map((each) => [each.server, each]))
  return [...last.values()].map(({ write, server, mood }) => ({
    name: 'client',
    server,
    says: {
      waiting: nameWrites([write], reconfigs),
      // A longer text doesn't fit into the client's box.
      done: reconfigs?.includes(String(write)) === true ? 'reconfig done' : `write ${write} is done`,
      failed: `no answer to ${write}`,
      idle: '',
    }[mood],
    mood,
    watches: [],
    sessionLeft: null,
  }))
}
