/** Connects a learner to the elected leader, which may not listen yet. */
import { type Clock, pause } from '../../base/platform/clock.js'
import { addressText, reasonOf, ignoreEvents } from '../../base/platform/connect-first.js'
import {
  type Link,
  type LinkListener,
  type PeerAddress,
  type PeerNetwork,
  PeerRefusal,
} from '../../base/platform/peer-network.js'

/**
 * Milliseconds between two attempts. The leader decides at about the same time as this server, and clients wait for both
 * (ENSEMBLE-46).
 */
const retryInterval = 10
/** Milliseconds after a refusal. */
const refusedInterval = 1000

export interface Attempt {
  readonly clock: Clock
  readonly network: PeerNetwork
  readonly addresses: readonly PeerAddress[]
  /** Milliseconds. */
  readonly timeout: number
  /** Whether the role has ended. */
  isOver(): boolean
  /** Listens to the first connection. */
  listen(link: Link): LinkListener
  connected(link: Link): void
}

/** Tries all addresses until one answers. @returns each address with the reason why it failed; none once connected */
export async function reachLeader(attempt: Attempt): Promise<readonly string[] | undefined> {
  const { clock, network, addresses, timeout } = attempt
  const until = clock.elapsed() + timeout
  let hasConnected = false
  const isNeeded = () => !hasConnected && !attempt.isOver()

  async function reach(address: PeerAddress): Promise<string> {
    let why = 'no answer'
    for (;;) {
      const left = until - clock.elapsed()
      if (left <= 0 || !isNeeded()) return why
      let interval = retryInterval
      try {
        let isFirst = false
        const link = await network.connect(address, left, (made) => {
          isFirst = isNeeded()
          hasConnected ||= isFirst
          return isFirst ? attempt.listen(made) : ignoreEvents
        })
        if (isFirst) attempt.connected(link)
        else link.close()
        return why
      } catch (error) {
        why = reasonOf(error)
        if (error instanceof PeerRefusal) interval = refusedInterval
      }
      await pause(clock, interval)
    }
  }

  const reasons = await Promise.all(addresses.map(reach))
  return hasConnected ? undefined : addresses.map((address, at) => `${addressText(address)} (${reasons[at]})`)
}
