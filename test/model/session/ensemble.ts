/** Real members on simulated machines. Network and disks take no time, and the commands choose the leader. */
import { ErrorCode, type Reply, type Request, type SessionId } from '../../../spec/vocabulary/index.js'
import type { ClientEvent } from '../../../src/client/recorded-events.js'
import type { Client } from '../../../src/client/recording-client.js'
import { Random } from '../../../src/base/random/random.js'
import { parseRequest } from '../../../src/compare/scenario/scenario-command.js'
import { readConfig } from '../../../src/server/config/read-config.js'
import type { ServerCore } from '../../../src/server/core.js'
import { configFile } from '../../../src/simulate/ensemble/config-file.js'
import { SimulatedNetwork } from '../../../src/simulate/ensemble/network.js'
import { SteppedElections } from '../../../src/simulate/steered/one-step-elections.js'
import type { Transaction } from '../../../src/core/tree/txn.js'
import { JuteWriter, writeConnectRequest } from '../../../src/core/wire/index.js'
import {
  pathOf,
  phase,
  type RequestKind,
  type SessionKind,
  settings,
  sids,
  type Step,
  voters,
} from './commands.js'
import {
  formatReply,
  formatResponse,
  formatServer,
  formatTransaction,
  type Observation,
} from './observation.js'
import { hostOf, SimulatedMachines } from '../../support/simulation/simulated-machines.js'

class InstantNetwork extends SimulatedNetwork {
  override delay(): number {
    return 0
  }

  override chunkOf(length: number): number {
    return length
  }
}

interface Connection {
  readonly client: Client
  readonly server: number
  /** The number of its events that were observed. */
  observed: number
  /** The response to a four-letter word, since the last observation. */
  text: string[]
}

export class Ensemble extends SimulatedMachines {
  /** The transactions that the leader has ordered since the last observation. */
  ordered: Transaction[] = []
  leader = 1
  private readonly elections = new SteppedElections()
  private readonly connections = new Map<number, Connection>()
  /** The syncs that wait for `commit`; undefined while the disks work. */
  private held: (() => void)[] | undefined

  /** @param syncLimit by default, no learner is given up for lagging */
  constructor(kind: SessionKind, syncLimit = 1000) {
    super(new Random(1), InstantNetwork)
    const keys = {
      // SESSION-21: the shortest timeout is the default one.
      tickTime: settings.tickTime,
      maxSessionTimeout: settings.maxSessionTimeout,
      syncLimit,
      // A learner without data gets a snapshot.
      'zookeeper.snapshotSizeFactor': -1,
      preAllocSize: 1,
      'observer.election.DelayMs': 0,
      'readonlymode.enabled': true,
      localSessionsEnabled: kind !== 'global',
      localSessionsUpgradingEnabled: kind === 'upgraded',
    }
    const { config, ensemble } = readConfig(configFile(sids, voters.length, keys), 'zoo.cfg')
    for (const sid of sids)
      this.install(sid, {
        random: new Random(sid),
        config,
        ensemble: ensemble!,
        elect: (decided) => this.elections.service(sid, decided),
        holdsSync: (finish) => {
          if (this.held === undefined) this.queue.after(0, finish)
          else this.held.push(finish)
          return true
        },
        appended: (_, transaction) => {
          if (sid === this.leader) this.ordered.push(transaction)
        },
      })
    this.queue.now = phase
  }

  async perform(step: Step): Promise<void> {
    await this.begin(step)
    await this.pass(0)
    if (this.failures.length > 0) throw this.failures[0]!
  }

  /** The id that a server has given to its newest connection. Its client may not know it yet. */
  newestSession(sid: number): SessionId {
    return [...(this.coreOf(sid)?.connections.values() ?? [])].at(-1)?.session.id ?? 0n
  }

  /** @param isUncertain whether the spec leaves open that a server lists a session */
  observe(isUncertain: (sid: number, session: SessionId) => boolean): Observation {
    const ordered = this.ordered.splice(0).map(({ header, txn }) => {
      const op = txn.op === 'createSession' || txn.op === 'closeSession' ? txn.op : 'write'
      return formatTransaction(header.zxid, op, header.clientId)
    })
    const outputs = [...this.connections].flatMap(([number, connection]) => {
      const events = connection.client.events.slice(connection.observed)
      connection.observed += events.length
      return [...connection.text.splice(0), ...events.map(formatEvent)].map((line) => `${number}: ${line}`)
    })
    const servers = sids.flatMap((sid) => {
      const core = this.coreOf(sid)
      if (core === undefined) return []
      const sessions = core.context.parts.sessions.entries().filter(([id]) => !isUncertain(sid, id))
      const znodes = [...core.state.tree.entries()].filter(([path]) => path.startsWith('/n'))
      return formatServer(
        sid,
        sessions,
        znodes.map(([path, node]) => [path, core.state.tree.stat(node).ephemeralOwner]),
      )
    })
    return { ordered, outputs, servers }
  }

  private async begin(step: Step): Promise<void> {
    switch (step.type) {
      case 'connect':
        return void this.greet(step)
      case 'word':
        return void this.sendWord(step)
      case 'disconnect':
        return this.network.reset(
          `client${step.connection}`,
          hostOf(this.connections.get(step.connection)!.server),
        )
      case 'send':
        for (const { kind, number } of step.requests) {
          const { client } = this.connections.get(step.connection)!
          if (kind === 'badFrame') client.sendRaw(Buffer.alloc(4, 0xff))
          else void client.request(requestOf(kind, number), number)
        }
        return
      case 'tick':
        return this.finishTick()
      case 'hold':
        this.held ??= []
        return
      case 'commit':
        return this.releaseDisks()
      case 'lag':
        return this.network.cut(hostOf(this.leader), hostOf(step.server))
      case 'catchUp':
        return this.network.healAll()
      case 'restart':
        if (step.losesDisk) this.member(step.server).wipe()
        else this.member(step.server).crash('kill')
        await this.startAll()
        return this.join([step.server])
      case 'elect':
        return this.elect(step.server, step.keepsHeld)
      case 'loseQuorum':
        for (const sid of sids) if (sid !== step.server) this.member(sid).crash('kill')
        await this.finishTick()
        return this.finishTick()
      case 'setClocks':
        for (const { clockError } of this.members.values()) clockError.ahead += step.hours * 3_600_000
    }
  }

  private async dial(number: number, server: number): Promise<Connection> {
    const connection = {
      client: await this.connect(server, { from: `client${number}` }),
      server,
      observed: 0,
      text: [],
    }
    this.connections.set(number, connection)
    return connection
  }

  private async sendWord({ connection, server }: Extract<Step, { type: 'word' }>): Promise<void> {
    const { client, text } = await this.dial(connection, server)
    client.received = (bytes) => void text.push(bytes.toString())
    client.sendRaw(Buffer.from('ruok'))
  }

  private async greet({ connection, server, request }: Extract<Step, { type: 'connect' }>): Promise<void> {
    const { client } = await this.dial(connection, server)
    // `client.greet` would add the `readOnly` byte that an old client lacks.
    const writer = new JuteWriter()
    writeConnectRequest(writer, request)
    client.sendRaw(writer.take())
  }

  private async elect(preferred: number, keepsHeld: boolean): Promise<void> {
    if (keepsHeld) {
      // Every log gets the held transactions, but the leader gets no ACK.
      for (const sid of sids) this.network.cut(hostOf(sid), hostOf(this.leader))
      this.releaseDisks()
      await this.pass(0)
      this.member(this.leader).crash('kill')
    } else {
      for (const member of this.members.values()) member.crash('synced')
      this.held = undefined
    }
    await this.startAll()
    // All have the same writes, but a snapshot may have left a server with the later zxid of an epoch (SERVICE-62).
    const leader = (this.leader = this.elections.best(voters, preferred))
    await this.join([leader, ...sids.filter((sid) => sid !== leader)])
  }

  /** Starts the servers that are down, and waits until they look for a leader. */
  private async startAll(): Promise<void> {
    this.network.healAll()
    for (const member of this.members.values()) member.startIfDown()
    await this.pass(100)
  }

  /** These servers find the leader, in this order. */
  private async join(joining: readonly number[]): Promise<void> {
    for (const sid of joining) {
      this.elections.choose(sid, this.leader)
      await this.pass(0)
    }
    await this.finishTick()
  }

  private releaseDisks(): void {
    for (const finish of this.held ?? []) this.queue.after(0, finish)
    this.held = undefined
  }

  private finishTick(): Promise<void> {
    return this.pass(settings.tickTime - ((this.queue.now - phase) % settings.tickTime))
  }

  private coreOf(sid: number): ServerCore | undefined {
    const { server } = this.member(sid)
    return server?.core ?? server?.readOnly
  }
}

function requestOf(kind: Exclude<RequestKind, 'badFrame'>, number: number): Request {
  const path = pathOf({ kind, number })
  const texts = {
    read: 'exists /',
    auth: 'auth ip any',
    badAuth: 'auth unknown any',
    write: `create ${path}`,
    own: `${number % 2 === 0 ? 'create' : 'create2'} ${path} mode=ephemeral`,
    ownInMulti: `multi check /; create ${path} mode=ephemeral`,
    lock: `create ${path} mode=ephemeral`,
    close: 'closeSession',
  }
  return parseRequest(texts[kind])
}

function formatEvent(event: ClientEvent): string {
  if (event.type === 'connected') return formatResponse(event.response)
  return event.type === 'reply' ? formatReply(event.reply.xid, errorOf(event.reply)) : event.type
}

/** TREE-81: a multi has its error in the part that failed. */
function errorOf({ err, result }: Reply): number {
  if (result?.op !== 'multi') return err
  const errors = result.results.map((part) => (part.op === 'error' ? part.err : ErrorCode.Ok))
  return errors.find((each) => each !== ErrorCode.Ok) ?? ErrorCode.Ok
}
