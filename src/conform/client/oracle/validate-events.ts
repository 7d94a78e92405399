/**
 * Checks of the client suite's test oracle (`validate-run.ts`): the client delivers no spurious or duplicate watch event, and
 * misses none.
 *
 * A watch `isLeft` if the client has reconnected since setting it. A library may then restore it, or drop it and report the lost
 * connection. `finding` takes the rule, a code, what was found, and what is allowed.
 */
import { toApplication } from '../../../../spec/client/chroot-model.js'
import { reaching } from '../../../../spec/watcher/watch-life-machine.js'
import type { Deviation } from '../../suite/oracle/deviation.js'
import { clipped } from '../transcript.js'
import { eventFor } from './changes.js'
import { finding } from './finding.js'
import { type ServedRequest, type ClientHistory } from './history.js'
import { type Event, isOneTime, type Watch, Watches } from './watches.js'
import { masked } from '../../suite/oracle/failure-code.js'

/** The right to one event: a one-time watch has one, and a persistent watch has one for each change. */
interface Claim {
  readonly watch: Watch
  readonly path: string
  readonly allows: (event: Event) => boolean
}

export class EventOracle {
  readonly watches: Watches
  /** Whether the library restores watches after a reconnection: by `setWatches`, or by requests that no API call asked for. */
  private readonly isRestoring: boolean

  constructor(private readonly history: ClientHistory) {
    this.watches = new Watches(history)
    const ofCalls = new Set(history.calls.flatMap(({ sent }) => sent))
    const setsWatch = ({ request }: ServedRequest): boolean =>
      request.op === 'addWatch' || ('watch' in request && request.watch)
    this.isRestoring =
      sendsSetWatches(history) ||
      history.exchanges.some(
        (each) =>
          setsWatch(each) && each.reply && !ofCalls.has(each) && each.conversation.readUntil >= each.reply.at,
      )
  }

  /** The first spurious event: one that a bipartite matching of events to claims leaves unmatched. */
  findUnfounded(): Deviation | undefined {
    const claims = Map.groupBy(
      this.watches.all.flatMap((watch) => this.claimsOf(watch)),
      ({ path }) => path,
    )
    const taken = new Map<Claim, Event>()
    // Searches an augmenting path: an earlier event releases its claim if it can take another one.
    const assign = (event: Event, tried: Set<Claim>): boolean =>
      (claims.get(event.path) ?? []).some((claim) => {
        if (tried.has(claim) || !claim.allows(event) || this.isDropped(claim.watch)) return false
        const rival = taken.get(claim)
        if (rival !== undefined && !assign(rival, tried.add(claim))) return false
        taken.set(claim, event)
        return true
      })
    const unfounded = this.watches.events.find((event) => !assign(event, new Set()))
    return unfounded && this.explain(unfounded, claims.get(unfounded.path) ?? [])
  }

  /** The first change that a watch hasn't reported. @param isDropped whether to look at the watches that CLIENT-82 can excuse */
  findUnreported(isDropped: boolean): Deviation | undefined {
    const { watches, history } = this
    const silent = watches.all.filter(
      (watch) => (watch.isLeft && !this.isRestoring) === isDropped && watches.unreported(watch),
    )
    const [watch] = silent
    if (watch === undefined) return undefined
    const { kind, path } = watches.unreported(watch)!
    const others = silent.length > 1 ? `, nor do ${silent.length - 1} other watches report their changes` : ''
    const why = `the watch of call ${watch.id} doesn't report the change${others}`
    const expected = `${eventFor(kind)} ${toApplication(history.recording.chroot, path)}`
    const change = `${kind} ${masked(path)}`
    const extent = silent.length > 1 ? 'several' : 'one'
    if (isDropped && history.toldOf('Disconnected').length === 0)
      return finding(
        'CLIENT-82',
        `loss-unreported ${change}`,
        'neither the event nor the lost connection is reported',
        expected,
      )
    if (watch.isLeft && !this.isNotified(watch, path, () => true))
      return finding(
        'CLIENT-41',
        `watch-lost ${change} ${extent}`,
        `${why} after the client has connected again`,
        expected,
      )
    return finding(
      isOneTime(watch.kind) ? 'CLIENT-45' : 'CLIENT-46',
      `event-missing ${change} ${extent}`,
      why,
      expected,
    )
  }

  private claimsOf(watch: Watch): readonly Claim[] {
    if (isOneTime(watch.kind))
      return [{ watch, path: watch.path, allows: (event) => this.watches.allows(watch, event) }]
    return watch.changes
      .filter(({ kind }) => reaching[watch.kind].includes(kind))
      .map(({ kind, path, date }) => ({
        watch,
        path,
        allows: (event) => event.kind === kind && event.date >= date,
      }))
  }

  /** CLIENT-82: the watch has ended with its connection, before any notification for it. */
  private isDropped(watch: Watch): boolean {
    if (!watch.isLeft || this.isRestoring || watch.kind === 'recursive') return false
    const own = watch.replies.map(({ conversation }) => conversation.connection)
    return !this.isNotified(watch, watch.path, (connection) => own.some((each) => each === connection))
  }

  /** Whether a server sent a notification for `path` after the watch was set, on a connection that `isOn` accepts. */
  private isNotified({ replies }: Watch, path: string, isOn: (connection: object) => boolean): boolean {
    return this.history.recording.frames.some(
      ({ message, connection, at, isLost }) =>
        message.type === 'notification' &&
        message.notification.event.path === path &&
        !isLost &&
        at > replies[0]!.reply.at &&
        isOn(connection),
    )
  }

  /**
   * Names the fault behind a spurious event: a dropped watch fired, or the event is a duplicate, invented, or a garbled due
   * event.
   */
  private explain(event: Event, claims: readonly Claim[]): Deviation {
    const { all } = this.watches
    const got = `${event.kind} ${masked(event.shownPath)}`
    const gets = `the application gets ${eventFor(event.kind)} ${clipped(event.shownPath)}`
    const rule = all.some(({ kind }) => !isOneTime(kind)) ? 'CLIENT-46' : 'CLIENT-45'
    const fitting = claims.filter((claim) => claim.allows(event))
    const kept = fitting.find(({ watch }) => this.isDropped(watch))
    if (kept)
      return finding(
        'CLIENT-41',
        'watch-not-set-again',
        `the client keeps the watch of call ${kept.watch.id} on a new connection, but doesn't set it again`,
        'setWatches',
        'a watch that is dropped never fires (CLIENT-82)',
      )
    if (fitting.length > 0)
      return finding(rule, `event-repeated ${got}`, `${gets} once too often`, 'one event for each watch')
    const missing = all.flatMap((watch) => this.watches.unreported(watch) ?? [])
    const { chroot } = this.history.recording
    const meant =
      missing.find(({ path }) => path === event.path) ?? missing.find(({ kind }) => kind === event.kind)
    if (meant === undefined)
      return finding(
        rule,
        `invented-event ${got}`,
        `${gets}, but no watch of it has seen such a change`,
        'no event',
      )
    const isPathWrong = chroot !== '' && meant.path !== event.path
    return finding(
      isPathWrong ? 'CLIENT-48' : rule,
      `wrong-event ${got} ${meant.kind} ${masked(meant.path)}`,
      gets,
      `${eventFor(meant.kind)} ${toApplication(chroot, meant.path)}`,
    )
  }
}

export const sendsSetWatches = ({ exchanges }: ClientHistory): boolean =>
  exchanges.some(({ request }) => 'relativeZxid' in request)
