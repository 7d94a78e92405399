/** Applies reconfigurations to a running member for `ensemble-server.ts`: updates its elections, `/zookeeper/config` and its client ports. */
import type { DataTree } from '../../core/tree/data-tree.js'
import type { ClientPorts } from '../client-ports.js'
import { ClientAddress } from './client-address.js'
import type { EnsembleOptions, EnsembleOutside } from './ensemble-options.js'
import { configText } from '../config/ensemble-config.js'

interface ReconfiguredParts {
  readonly tree: DataTree
  /** The voters, or their quorums, have changed. */
  membersChanged(): void
  fail(error: unknown): void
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
    configuration.watch(
      (isActive) => this.changed(isActive),
      (error) => server.fail(error),
    )
    const { listener } = outside
    const common = { sid, config, configuration, logger, listener }
    this.addresses = [
      new ClientAddress({ ...common, kind: 'plain', moved: (port) => void (ports.port = port) }),
      new ClientAddress({ ...common, kind: 'secure', moved: (port) => void (ports.securePort = port) }),
    ]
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
