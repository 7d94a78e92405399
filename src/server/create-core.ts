/** Builds a `ServerCore` and its subsystems from a recovered tree. A member of an ensemble builds a new one for each role. */
import { ServerCore } from './core.js'
import { deriveLimits } from './limits.js'
import type { Outside } from './outside.js'
import type { ServerParts } from './server-context.js'
import { type Location, ServerInspection } from './inspect.js'
import type { ServerMetrics } from './metrics/server-metrics.js'
import { connectSubsystems, type SubsystemOptions } from './subsystems.js'

/** The parts that are passed on to the core unchanged. */
type ForwardedPartName = 'logger' | 'tracer' | 'isReadOnly' | 'epochZxid' | 'passwords'

interface CoreParts extends Pick<ServerParts, ForwardedPartName>, SubsystemOptions {
  readonly outside: Outside
  readonly metrics: ServerMetrics
  /** The server's ports and folders. Its `member` is undefined on a standalone server. */
  readonly location: Location
}

/**
 * Parts that need the core get callbacks, because they are built before it. `outside` is the platform: clock, disk and
 * network.
 */
export function createCore(parts: CoreParts): ServerCore {
  const { outside, location, config, logger, tracer, isReadOnly, epochZxid, metrics } = parts
  const { clock, hash, listener, random, sasl } = outside
  const limits = deriveLimits(config, outside.scale)
  const wall = (): number => clock.now()
  const { state, sessions, replication } = connectSubsystems({
    ...parts,
    hash,
    transactionBytes: location.member === undefined ? limits.standaloneTransaction : limits.transaction,
    now: () => core.now(),
    wall,
    warn: (...line) => core.context.warn(...line),
  })
  const core: ServerCore = new ServerCore({
    config,
    logger,
    tracer,
    isReadOnly,
    epochZxid,
    passwords: parts.passwords,
    limits,
    clock,
    state,
    sessions,
    replication,
    metrics: metrics.clients,
    inspection: new ServerInspection(() => core, state, sessions, outside, metrics, location),
    transport: listener,
    random,
    now: () => clock.steady(),
    wall,
    sasl,
  })
  return core
}
