/**
 * What a server measures from its start to its end, through all of its roles. Each part of the server gets its own group, and
 * readers get them all.
 */
import { AdminMetrics } from './admin-metrics.js'
import { ClientMetrics } from './client-metrics.js'
import { DiskMetrics } from './disk-metrics.js'
import type { Family } from './family.js'
import { QuorumMetrics } from './quorum-metrics.js'
import { MetricGroup } from './metric-group.js'
import { TlsMetrics } from './tls-metrics.js'

/** The event loop, on which all requests run. */
class EventLoopMetrics extends MetricGroup {
  readonly pauses = this.summary('jvm_pause_time_ms', 'How late the event loop was', 'quantiles')
}

export class ServerMetrics {
  readonly clients = new ClientMetrics()
  readonly disk = new DiskMetrics()
  readonly quorum = new QuorumMetrics()
  readonly eventLoop = new EventLoopMetrics()
  readonly admin = new AdminMetrics()
  private readonly groups: readonly MetricGroup[]

  constructor(tls = new TlsMetrics()) {
    this.groups = [this.clients, this.disk, this.quorum, this.eventLoop, this.admin, tls]
  }

  families(): readonly Family[] {
    return this.groups.flatMap((group) => group.families())
  }

  /** For the word `srst`. */
  reset(): void {
    for (const group of this.groups) group.reset()
  }
}
