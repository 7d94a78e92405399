/**
 * WIRE-83: a token bucket that limits how fast clients open and renew sessions. It can also drop handshakes at random, with a probability that
 * rises while the bucket is empty, so that clients retry at different times.
 */
import type { ServerConfig } from './config/config.js'

type SessionKind = 'global' | 'local' | 'renewed'

export class ConnectionThrottle {
  private readonly capacity: number
  private readonly tokensPerFill: number
  private tokens: number
  private filledAt: number
  /** The probability that a session is refused. */
  probability = 0
  private changedAt: number

  /** @param now milliseconds @param random as `Math.random` */
  constructor(
    private readonly config: ServerConfig,
    now: number,
    private readonly random: () => number,
  ) {
    // The settings count global sessions, so scale them to tokens.
    const weight = this.weightOf('global')
    this.capacity = config.connectionThrottleTokens * weight
    this.tokensPerFill = config.connectionThrottleFillCount * weight
    this.tokens = this.capacity
    this.filledAt = this.changedAt = now
  }

  /** Tokens that the bucket lacks. */
  get deficit(): number {
    return this.capacity - this.tokens
  }

  /** Takes the tokens for a session, if there are enough. A capacity of 0 switches the throttle off. */
  admits(kind: SessionKind, now: number): boolean {
    if (this.capacity === 0) return true
    this.fill(now)
    this.changeProbability(now)
    const weight = this.weightOf(kind)
    if (this.random() < this.probability || this.tokens < weight) return false
    this.tokens -= weight
    return true
  }

  private fill(now: number): void {
    const { connectionThrottleFillTime: interval } = this.config
    const times = Math.floor((now - this.filledAt) / interval)
    this.filledAt += times * interval
    this.tokens = Math.min(this.capacity, this.tokens + times * this.tokensPerFill)
  }

  /** Once per freeze time (-1: never), raises the probability if the bucket is empty, or lowers it if it is full enough. */
  private changeProbability(now: number): void {
    const { config, capacity, tokens } = this
    const { connectionThrottleFreezeTime: interval } = config
    if (interval === -1 || now - this.changedAt < interval) return
    this.changedAt = now
    const change =
      tokens < this.weightOf('local')
        ? config.connectionThrottleDropIncrease
        : capacity - tokens <= capacity * config.connectionThrottleDecreaseRatio
          ? -config.connectionThrottleDropDecrease
          : 0
    this.probability = Math.min(1, Math.max(0, this.probability + change))
  }

  /** The tokens that a session costs. No kind costs less than a local session. */
  private weightOf(kind: SessionKind): number {
    const { config } = this
    if (!config.connectionThrottleWeightEnabled) return 1
    const local = config.connectionThrottleLocalSessionWeight
    if (kind === 'local') return local
    const own =
      kind === 'global'
        ? config.connectionThrottleGlobalSessionWeight
        : config.connectionThrottleRenewSessionWeight
    return Math.max(own, local)
  }
}
