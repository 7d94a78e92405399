/** Measures each transaction that is applied to the tree, and the watches that it fires. */
import { EventType } from '../../../spec/vocabulary/index.js'
import type { MultiTxnPart, Transaction, Txn } from '../../core/tree/txn.js'
import type { ClientMetrics } from './client-metrics.js'
import { NamespaceSizes } from './namespace-sizes.js'
import type { Summary } from './summary.js'

export class WriteMeter {
  private readonly sizes: NamespaceSizes
  private input = -1
  private time = 0
  private readonly watches: Partial<Readonly<Record<EventType, Summary>>>

  /** @param wall milliseconds since 1970, as in transactions */
  constructor(
    private readonly metrics: ClientMetrics,
    private readonly wall: () => number,
  ) {
    this.sizes = new NamespaceSizes(metrics.written)
    this.watches = {
      [EventType.NodeCreated]: metrics.createdWatches,
      [EventType.NodeDeleted]: metrics.deletedWatches,
      [EventType.NodeDataChanged]: metrics.changedWatches,
      [EventType.NodeChildrenChanged]: metrics.childrenWatches,
    }
  }

  /** @param input the sequence number of the server's current event. All commits of one event share a reading of the clock */
  applied({ header, txn }: Transaction, input: number): void {
    if (input !== this.input) this.time = this.wall()
    this.input = input
    this.metrics.commits.value++
    this.metrics.propagation.add(this.time - header.time)
    if (txn.op === 'multi') for (const part of txn.txns) this.wrote(part)
    else this.wrote(txn)
  }

  /** A change has fired some watches. */
  fired(type: EventType, watches: number): void {
    this.watches[type]?.add(watches)
  }

  private wrote(txn: Txn | MultiTxnPart): void {
    switch (txn.op) {
      case 'setData':
      case 'create':
      case 'create2':
      case 'createContainer':
      case 'createTTL':
        return this.sizes.of(txn.path)?.add(txn.path.length + (txn.data?.length ?? 0))
      case 'delete':
      case 'deleteContainer':
      case 'setACL':
        return this.sizes.of(txn.path)?.add(txn.path.length)
      default: // writes no znode, or was looked at in its parts
        txn.op satisfies 'multi' | 'check' | 'error' | 'createSession' | 'closeSession'
    }
  }
}
