/**
 * This class is one session in the model of an ensemble. It holds the states of three machines, for the session's life
 * (`step`), its time as a local session (`stepLocal`), and each server's view of it (`stepServer`). Each of these methods
 * sends an event to its machine, and returns the names of the resulting actions, which `session-requests.ts` performs.
 */
import { type AnyStateMachine, initialTransition, type SnapshotFrom, transition } from 'xstate'
import { type LocalSessionEvents, localSessionMachine } from '../local-session-machine.js'
import { type SessionEvents, type SessionInput, sessionMachine } from '../session-machine.js'
import { type SessionServerEvent, sessionServerMachine } from './session-server-machine.js'
import { ErrorCode, type SessionId } from '../../vocabulary/index.js'

/** SESSION-12: the server that has given out an id. Its sid is the id's top byte. */
export const creatorOf = (id: SessionId): number => Number(id >> 56n)

/** The ensemble around a session: its current leader, and a callback that measures the coverage of transitions. */
export interface Setting {
  readonly leader: { readonly sid: number }
  onTransition(taken: ReturnType<AnyStateMachine['getTransitionData']>[number]): void
}

export class TrackedSession {
  readonly id: SessionId
  /** The timeout that was negotiated at the session's creation, in milliseconds. */
  readonly created: number
  /** Each server's view of the session, by sid. An entry is created on first use, and dropped when the server's role ends. */
  readonly parts = new Map<number, SnapshotFrom<typeof sessionServerMachine>>()
  private life: SnapshotFrom<typeof sessionMachine>
  private local: SnapshotFrom<typeof localSessionMachine> | undefined
  private isUpgraded = false

  /** @param local the input of a local session's machine */
  constructor(
    private readonly setting: Setting,
    input: SessionInput,
    local?: { readonly mayBecomeGlobal: boolean },
  ) {
    this.life = initialTransition(sessionMachine, input)[0]
    this.local = local && initialTransition(localSessionMachine, local)[0]
    this.id = input.id
    this.created = this.life.context.timeOut
  }

  get state(): SnapshotFrom<typeof sessionMachine>['value'] {
    return this.life.value
  }

  get localState(): SnapshotFrom<typeof localSessionMachine>['value'] | undefined {
    return this.local?.value
  }

  /** Whether the session began as a local one, and was never upgraded. */
  get isLocal(): boolean {
    return this.local !== undefined && !this.isUpgraded
  }

  get connection(): number | null {
    return this.life.context.connection
  }

  /** The timeout of the last touch, in milliseconds. */
  get timeOut(): number {
    return this.life.context.timeOut
  }

  /** SESSION-30: when the session becomes overdue. */
  get expiresAt(): number {
    return this.life.context.expiresAt
  }

  /** SESSION-50: the server through which the session was last opened or renewed. */
  get owner(): number | null {
    return this.parts.get(this.setting.leader.sid)?.context.owner ?? null
  }

  /** Steps one server's view; by default the leader's. */
  stepServer(event: SessionServerEvent, sid = this.setting.leader.sid): readonly string[] {
    const before = this.parts.get(sid) ?? this.firstPart(sid)
    for (const taken of sessionServerMachine.getTransitionData(before, event))
      this.setting.onTransition(taken)
    const [part, actions] = transition(sessionServerMachine, before, event)
    this.parts.set(sid, part)
    return actions.map(({ type }) => type)
  }

  step(event: SessionEvents): readonly string[] {
    for (const taken of sessionMachine.getTransitionData(this.life, event)) this.setting.onTransition(taken)
    const [life, actions] = transition(sessionMachine, this.life, event)
    this.life = life
    return actions.map(({ type }) => type)
  }

  /** @returns undefined if the local session's machine doesn't decide, because the session is global or has ended */
  stepLocal(event: LocalSessionEvents): readonly string[] | undefined {
    if (this.local?.status !== 'active') return undefined
    for (const taken of localSessionMachine.getTransitionData(this.local, event))
      this.setting.onTransition(taken)
    const [local, actions] = transition(localSessionMachine, this.local, event)
    this.local = local
    this.isUpgraded ||= local.value === 'becomingGlobal'
    return actions.map(({ type }) => type)
  }

  /**
   * SESSION-26: restarts the timeout. `timeOut` is the timeout of the connection that carried the request, which may not be
   * the session's newest connection. The machine has no event that changes the timeout, so this method overwrites its context
   * first.
   */
  touch(timeOut: number, now: number): void {
    this.life = sessionMachine.resolveState({ value: this.state, context: { ...this.life.context, timeOut } })
    this.step({ type: 'TOUCH', now })
  }

  /**
   * SESSION-51: sends a write to the machine for the leader's view of the session, and returns the write's error code.
   * @param through the sid of the server that has received the write from the client
   */
  check(through: number): number {
    const isAlive = this.state !== 'closing' && this.state !== 'ended'
    const actions = this.stepServer({ type: 'WRITE', from: through, isAlive })
    if (actions.includes('failExpired')) return ErrorCode.SessionExpired
    return actions.includes('failMoved') ? ErrorCode.SessionMoved : ErrorCode.Ok
  }

  /** A server's initial view. It never times out, because only injected faults separate servers in this model. */
  private firstPart(sid: number): SnapshotFrom<typeof sessionServerMachine> {
    this.parts.set(sid, initialTransition(sessionServerMachine, { sid, maxSilence: Infinity })[0])
    this.stepServer({ type: sid === this.setting.leader.sid ? 'LEAD' : 'FOLLOW' }, sid)
    return this.parts.get(sid)!
  }
}
