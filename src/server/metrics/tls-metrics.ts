/** The TLS handshakes of clients. They end before the server's core learns of a connection, so the listener counts them. */
import { type Family, gauge } from './family.js'
import { MetricGroup } from './metric-group.js'

export class TlsMetrics extends MetricGroup {
  readonly failed = this.counter('unsuccessful_handshake', 'TLS handshakes of clients that failed')
  readonly exceeded = this.counter(
    'tls_handshake_exceeded',
    'TLS connections beyond netty.server.outstandingHandshake.limit',
  )
  /** A port for TLS replaces it when it opens. */
  countPending = (): number => 0

  override families(): readonly Family[] {
    return [
      ...super.families(),
      gauge('outstanding_tls_handshake', this.countPending(), 'TLS handshakes in progress'),
    ]
  }
}
