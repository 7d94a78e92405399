/** The configurations of a simulated ensemble: each leader has the last one, and all follow one another (RECONFIGURATION-80). */
import { readConfigText } from '../../../server/config/dynamic-config.js'
import {
  configText,
  type EnsembleConfig,
  hasSameVotes,
  verifierOf,
} from '../../../server/config/ensemble-config.js'
import { newConfiguration, type Transaction } from '../../../core/tree/txn.js'
import { Violation } from './violation.js'

export class ActiveMembers {
  /** The number of committed changes. */
  changes = 0
  private before: EnsembleConfig | undefined

  /** @param active at the start */
  constructor(private active: EnsembleConfig) {}

  /** The next transaction of the order. */
  committed(transaction: Transaction): void {
    this.before = undefined
    const text = newConfiguration(transaction)
    if (text === undefined) return
    this.changes++
    this.follow(readConfigText(Buffer.from(text).toString(), 'the reconfiguration'))
  }

  /** A leader is established, and with it the last configuration that it has seen (RECONFIGURATION-42). */
  leads(sid: bigint, active: EnsembleConfig): void {
    this.before = undefined
    const [found, known] = [versionOf(active), versionOf(this.active)]
    if (found < known || (found === known && !hasSameVotes(active, this.active)))
      throw new Violation(
        'RECONFIGURATION-81',
        `server ${sid} leads with the configuration ${shown(active)}, but ${shown(this.active)} is active`,
      )
    if (found > known) this.follow(active)
  }

  /** The voters whose quorums decided about the last commit or leader: those of two configurations while one follows the other. */
  get voters(): readonly ReadonlySet<bigint>[] {
    return [this.before, this.active].flatMap((each) => (each === undefined ? [] : [verifierOf(each).voters]))
  }

  private follow(next: EnsembleConfig): void {
    this.before = this.active
    this.active = next
  }
}

const versionOf = ({ version = 0n }: EnsembleConfig): bigint => version

const shown = (ensemble: EnsembleConfig): string => configText(ensemble).replaceAll('\n', ' ')
