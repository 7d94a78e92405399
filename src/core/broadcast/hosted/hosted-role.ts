/**
 * This is the base class of `Leader` and `Learner`. It turns the effects that both roles share into calls to the host, which
 * is the program that embeds them. It also turns the host's reports about its disk into events.
 */
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import { EffectLoop } from '../effect-loop.js'
import type { LeaderEffect } from '../leader-effects.js'
import type { LeaderEvent } from '../leader-event.js'
import type { LearnerEffect } from '../learner-effects.js'
import type { LearnerEvent } from '../learner-event.js'
import type { RoleHost } from './role-host.js'

/** The events that both roles accept. The intersection of two unions keeps their common members. */
type Report = Extract<
  LeaderEvent & LearnerEvent,
  { readonly type: 'ACCEPTED_EPOCH_WRITTEN' | 'CURRENT_EPOCH_WRITTEN' | 'LOGGED' | 'LOG_FAILED' | 'GIVE_UP' }
>
type RoleEffect = Extract<
  LeaderEffect & LearnerEffect,
  { readonly type: 'WRITE_ACCEPTED_EPOCH' | 'WRITE_CURRENT_EPOCH' | 'APPEND' | 'COMMIT' | 'ESTABLISHED' }
>

export abstract class HostedRole<Effect extends LeaderEffect | LearnerEffect> {
  /**
   * Subclasses handle each event through this loop. It executes all effects of one event before it handles the next event,
   * even if one of those effects triggers the next.
   */
  protected readonly loop = new EffectLoop<Effect>((effect) => this.call(effect))

  constructor(protected readonly host: RoleHost) {}

  acceptedEpochWritten(): void {
    this.take({ type: 'ACCEPTED_EPOCH_WRITTEN' })
  }

  currentEpochWritten(): void {
    this.take({ type: 'CURRENT_EPOCH_WRITTEN' })
  }

  /** The log is durable up to a zxid. */
  logged(zxid: Zxid): void {
    this.take({ type: 'LOGGED', zxid })
  }

  /** Reports that the log or another file can't be written or truncated. */
  logFailed(why: string): void {
    this.take({ type: 'LOG_FAILED', why })
  }

  /** Ends the role. */
  giveUp(why: string): void {
    this.take({ type: 'GIVE_UP', why })
  }

  /** Steps the role's core with an event. */
  protected abstract take(event: Report): void
  /** Executes one effect of a step, by calling the host. */
  protected abstract call(effect: Effect): void

  /** @hidden Calls the host for an effect that both roles have. */
  protected callRole(effect: RoleEffect): void {
    const { host } = this
    switch (effect.type) {
      case 'WRITE_ACCEPTED_EPOCH':
        return host.writeAcceptedEpoch(effect.epoch)
      case 'WRITE_CURRENT_EPOCH':
        return host.writeCurrentEpoch(effect.epoch)
      case 'APPEND':
        return host.append(effect.transaction)
      case 'COMMIT':
        return host.commit(effect.transaction)
      case 'ESTABLISHED':
        return host.established(effect.epoch)
    }
  }
}
