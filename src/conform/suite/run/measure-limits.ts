/** Measures the longest frame and the number of connections that a server accepts. Cases adapt to both, so only a baseline notices a change. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Client } from '../../../client/recording-client.js'
import { defaultMaxBuffer } from '../../../core/wire/index.js'
import { UnusableTarget } from '../../io/unusable-target.js'
import { defaultReplyTimeout, NoAnswer } from '../ask-within.js'
import { connect, disconnect } from '../suite-sessions.js'
import type { Address } from '../target/target.js'
import { maxConnections, type OpenTarget, ownSessionTimeout } from './open-target.js'

/** A server may count a connection for this many milliseconds after its client has closed it. */
const lingerTime = 1000

export async function measureLimits({
  supervisor,
  detected,
  frameLimit,
  options,
}: OpenTarget): Promise<void> {
  const { configured, replyTimeout = defaultReplyTimeout } = options
  const measure = async () => ({
    maxConnections: await countConnections(detected.address, replyTimeout),
    ...(frameLimit.canRead && {
      maxBuffer: await frameLimit.findUpTo(Math.min(configured?.maxBuffer ?? Infinity, defaultMaxBuffer)),
    }),
  })
  if (supervisor.lost !== undefined) return
  try {
    // A refusal looks like a crash, so the servers are always checked.
    const { value, failure } = await supervisor.runProbe(measure, () => false)
    if (failure === undefined) Object.assign(detected.measured.behaviours, value)
  } catch (error) {
    // The cases report a server that leaves ordinary requests unanswered.
    if (!(error instanceof NoAnswer || error instanceof UnusableTarget)) throw error
  }
}

/** WIRE-18: includes the suite's own connection. They are opened one by one, because a server may miscount simultaneous ones. */
async function countConnections(address: Address, replyTimeout: number): Promise<number> {
  const opened: Client[] = []
  const open = () => connect(address, ownSessionTimeout, replyTimeout).catch(() => undefined)
  while (opened.length + 1 < maxConnections) {
    const client = (await open()) ?? (await sleep(lingerTime).then(open))
    if (client === undefined) break
    opened.push(client)
  }
  // A server may accept a connection and close it a moment later.
  const accepted = opened.filter(({ isClosed }) => !isClosed)
  await Promise.all(accepted.map(disconnect))
  return accepted.length + 1
}
