/** Applies reconfigurations to a running member for `ensemble-server.ts`: updates its elections, `/zookeeper/config` and its client ports. */
import type { DataTree } from '../../core/tree/data-tree.js'
import { configPath } from '../../core/tree/paths.js'
import type { ClientPorts } from '../client-ports.js'
import { ClientAddress } from './client-address.js'
import type { EnsembleOptions, EnsembleOutside } from './ensemble-options.js'
import { configText } from '../config/ensemble-config.js'

interface ReconfiguredParts {
  readonly tree: DataTree
  /** The voters, or their quorums, have changed. */
  membersChanged(): void
}

export class FollowedConfiguration {
  private readonly addresses: readonly ClientAddress[]

  constructor(
    private readonly outside: EnsembleOutside,
    private readonly options: EnsembleOptions,
    private readonly server: ReconfiguredParts,
    ports: { -readonly [Port in keyof ClientPorts]: number },
  ) {
    const { config, configuration, logger, sid } = options
    configuration.watch((isActive) => this.changed(isActive))
    const { listener } = outside
    const common = { sid, config, configuration, logger, listener }
    this.addresses = [
      new ClientAddress({ ...common, kind: 'plain', moved: (port) => void (ports.port = port) }),
      new ClientAddress({ ...common, kind: 'secure', moved: (port) => void (ports.securePort = port) }),
    ]
  }

  /** The server has read its disk. */
  loaded(): void {
    const data = this.server.tree.get(configPath)?.data
    this.options.configuration.recall(Buffer.from(data ?? []).toString())
  }

  /** A port that could not be opened is tried again. Call it from time to time. */
  tick(): void {
    for (const address of this.addresses) address.follow(this.outside.clock.elapsed())
  }

  private changed(isActive: boolean): void {
    this.server.membersChanged()
    if (!isActive) return
    this.tick()
    const { active, version } = this.options.configuration
    this.server.tree.setConfig(Buffer.from(configText(active)), version, this.outside.clock.now())
  }
}
