/** One session in the spec's machines. Each step returns the names of the machine's actions, which the model then carries out. */
import { initialTransition, type SnapshotFrom, transition } from 'xstate'
import { type LocalSessionEvents, localSessionMachine } from '../../../spec/session/local-session-machine.js'
import {
  type SessionEvents,
  type SessionInput,
  sessionMachine,
} from '../../../spec/session/session-machine.js'
import { check } from '../../../spec/session/session-model.js'
import type { SessionId } from '../../../spec/vocabulary/index.js'
import type { TransitionCoverage } from '../support/transition-coverage.js'

/** SESSION-12: the server that has given out an id. */
export const creatorOf = (id: SessionId): number => Number(id >> 56n)

export class SpecSession {
  readonly id: SessionId
  /** The timeout of its creation. */
  readonly created: number
  /** SESSION-50; null after an election. */
  owner: number | null = null
  private life: SnapshotFrom<typeof sessionMachine>
  private local: SnapshotFrom<typeof localSessionMachine> | undefined
  private isUpgraded = false

  /** @param local the input of a local session's machine */
  constructor(
    private readonly coverage: TransitionCoverage,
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

  /** Only its own server knows it, or knew it. */
  get isLocal(): boolean {
    return this.local !== undefined && !this.isUpgraded
  }

  get connection(): number | null {
    return this.life.context.connection
  }

  step(event: SessionEvents): readonly string[] {
    for (const taken of sessionMachine.getTransitionData(this.life, event)) this.coverage.add(taken)
    const [life, actions] = transition(sessionMachine, this.life, event)
    this.life = life
    return actions.map(({ type }) => type)
  }

  /** @returns undefined if the local session's machine doesn't decide, because the session is global or has ended */
  stepLocal(event: LocalSessionEvents): readonly string[] | undefined {
    if (this.local?.status !== 'active') return undefined
    for (const taken of localSessionMachine.getTransitionData(this.local, event)) this.coverage.add(taken)
    const [local, actions] = transition(localSessionMachine, this.local, event)
    this.local = local
    this.isUpgraded ||= local.value === 'becomingGlobal'
    return actions.map(({ type }) => type)
  }

  /** SESSION-26: with the timeout of the connection that the request came on, which may be an earlier one. */
  touch(timeOut: number, now: number): void {
    this.life = sessionMachine.resolveState({ value: this.state, context: { ...this.life.context, timeOut } })
    this.step({ type: 'TOUCH', now })
  }

  /** SESSION-51: the error of a write that comes through a server. */
  check(through: number): number {
    const session = { ...this.life.context, owner: this.owner, closing: this.state === 'closing' }
    return check(new Map(this.state === 'ended' ? [] : [[this.id, session]]), this.id, through)
  }
}
