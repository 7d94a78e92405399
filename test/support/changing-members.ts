/** Simulated servers of an ensemble whose members change. A broken rule counts among their failures. */
import type { Reply, Request } from '../../spec/vocabulary/index.js'
import { MemberValidator } from '../../src/compare/traces/member-validator.js'
import type { Client } from '../../src/client/recording-client.js'
import type { Logger } from '../../src/base/platform/logger.js'
import { Random } from '../../src/base/random/random.js'
import type { ServerConfig } from '../../src/server/config/config.js'
import { readConfigText } from '../../src/server/config/dynamic-config.js'
import { configText, type EnsembleConfig } from '../../src/server/config/ensemble-config.js'
import { CommitOrder } from '../../src/simulate/ensemble/oracle/commit-order.js'
import { Violation } from '../../src/simulate/ensemble/oracle/violation.js'
import type { Crash } from '../../src/simulate/ensemble/simulated-member.js'
import type { TraceEvent } from '../../src/server/trace/trace-event.js'
import { reconfigOf } from './reconfig-requests.js'
import { hostOf, SimulatedMachines } from './simulation/simulated-machines.js'

const clientPort = 2181

/** A server's line in the configuration. */
export const line = (sid: number, role = 'participant', port = 2888, forClients = clientPort): string =>
  `server.${sid}=server${sid}:${port}:3888:${role};0.0.0.0:${forClients}`

export class ChangingMembers extends SimulatedMachines {
  readonly steps: TraceEvent[] = []
  /** Each server's steps are replayed on the spec. */
  private readonly spec = new Map<string, MemberValidator>()
  /** All servers commit the same transactions, and each leader has them. */
  private readonly commits = new CommitOrder(() => {})

  constructor(
    private readonly seed = 1,
    private readonly config: Partial<ServerConfig> = {},
    private readonly logger?: (sid: number) => Logger,
  ) {
    super(new Random(seed, 1))
  }

  /** Starts servers that have this list in their `zoo.cfg`. */
  start(
    sids: readonly number[],
    list: readonly string[] | EnsembleConfig = sids.map((sid) => line(sid)),
  ): void {
    const ensemble = 'members' in list ? list : readConfigText(list.join('\n'), 'the list')
    for (const sid of sids) this.create(sid, ensemble).start()
  }

  /** Sets up a server with an empty disk, and doesn't start it. */
  create(sid: number, ensemble: EnsembleConfig, config: Partial<ServerConfig> = {}) {
    return this.install(sid, {
      random: new Random(this.seed, 100 + sid),
      ensemble,
      config: {
        tickTime: 500,
        initLimit: 6,
        syncLimit: 4,
        preAllocSizeInKb: 64,
        reconfigEnabled: true,
        skipAcl: true,
        ...this.config,
        ...config,
      },
      ...(this.logger === undefined ? {} : { logger: this.logger(sid) }),
      appended: (...of) => this.validate(() => this.commits.appended(...of)),
      committed: (...of) => this.validate(() => this.commits.committed(...of)),
      established: (of, epoch, isLeader, data) =>
        this.validate(() => (isLeader ? this.commits.leads(of, epoch, data) : this.commits.serves(of, data))),
      stepped: (event) => this.validate(() => this.check(event)),
    })
  }

  private check(event: TraceEvent): void {
    this.steps.push(event)
    // A server's first event begins a new process.
    if (event.seq === 1) this.spec.set(event.server, new MemberValidator())
    const rejection = this.spec.get(event.server)!.accept(event)
    if (rejection === undefined) return
    const { rule, why, allowed } = rejection
    throw new Violation(rule, `${why}; the spec allows ${allowed.join(', ')}`)
  }

  private validate(work: () => void): void {
    try {
      work()
    } catch (error) {
      this.failures.push(error as Error)
    }
  }

  crash(sid: number, kind: Crash = 'kill'): void {
    this.member(sid).crash(kind)
  }

  /** Nothing passes between a server and some others. */
  cut(sid: number, others: readonly number[]): void {
    for (const other of others) {
      this.network.cut(hostOf(sid), hostOf(other))
      this.network.cut(hostOf(other), hostOf(sid))
      this.network.reset(hostOf(sid), hostOf(other))
    }
  }

  /** `/zookeeper/config` on a server, without the addresses: `1 2 3o @100000000`. */
  shown(sid: number): string {
    const data = this.server(sid).core?.state.tree.get('/zookeeper/config')?.data
    const { members, version = 0n } = readConfigText(Buffer.from(data ?? []).toString(), 'the znode')
    const each = [...members].map(([of, { role }]) => `${of}${role === 'observer' ? 'o' : ''}`)
    return `${each.join(' ')} @${version.toString(16)}`
  }

  /** A list with a server that is not in it yet, as its operator writes it. */
  listWith(ensemble: EnsembleConfig, sid: number): EnsembleConfig {
    const lines = configText(ensemble).split('\n').slice(0, -1)
    return readConfigText([...lines, line(sid)].join('\n'), 'the list')
  }

  ask(client: Client, request: Request): Promise<Reply> {
    return this.finish(client.request(request))
  }

  reconfigure(client: Client, asked: Parameters<typeof reconfigOf>[0]): Promise<Reply> {
    return this.ask(client, reconfigOf(asked))
  }
}

/** Three members, led by server 3. */
export async function threeMembers(): Promise<ChangingMembers> {
  const members = new ChangingMembers()
  members.start([1, 2, 3])
  await members.until('a leader', () => members.modes === '1 following, 2 following, 3 leading')
  return members
}
