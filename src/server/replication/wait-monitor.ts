/** Measures how long writes wait for their zxid, and logs the cause of a long wait. A timer samples it, so requests pay nothing. */
import type { Logger } from '../../base/platform/logger.js'
import type { QuorumMetrics } from '../metrics/quorum-metrics.js'
import type { ProposalWindow } from './proposal-window.js'

type Cause = NonNullable<ProposalWindow['waitCause']>

const longWaitMs = 2000

/** The cause `batch` is never logged. Each batch is brief, so consecutive samples see different batches. */
const descriptions: Readonly<Record<Exclude<Cause, 'batch'>, string>> = {
  commit: 'the commit of earlier writes',
  log: "this server's log",
  learner: 'a learner that is behind',
}

export class WaitMonitor {
  cause: Cause | undefined
  /** Milliseconds for which the cause has stayed the same. */
  private waited = 0

  constructor(
    private readonly metrics: QuorumMetrics,
    private readonly logger: Logger,
  ) {}

  sample(passedMs: number, { waitCause: cause, waiting }: ProposalWindow): void {
    const before = cause === this.cause ? this.waited : 0
    this.cause = cause
    this.waited = before + passedMs
    if (cause === undefined) return
    this.metrics.writeWaits[cause].value += Math.round(passedMs)
    if (cause !== 'batch' && before < longWaitMs && this.waited >= longWaitMs)
      this.logger.warn({ waiting }, `writes have waited ${longWaitMs} ms for ${descriptions[cause]}`)
  }
}
