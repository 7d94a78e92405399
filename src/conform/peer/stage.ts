/** The test fixture of `zoospec conform peer`: one real server process, in an ensemble whose other members are test doubles that a case scripts. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Client, Hello } from '../../client/recording-client.js'
import { openClient } from '../../client/io/client-socket.js'
import {
  type Member,
  memberLine,
  membersOn,
  portsOfMember,
  portsPerMember,
} from '../../base/io/ensemble-processes.js'
import { freePorts } from '../../base/io/free-ports.js'
import { ScratchFolder } from '../../base/io/scratch-folder.js'
import { SocketPeerNetwork } from '../../server/io/peers/socket-peer-network.js'
import type { Notification } from '../../core/wire/peer/notification.js'
import { DataFolder } from '../io/data-folder.js'
import { RetriedProcess } from '../io/retried-process.js'
import { DeviationError } from '../suite/oracle/deviation.js'
import { SkippedCase } from '../suite/scripted-cases.js'
import { UnusableTarget } from '../io/unusable-target.js'
import { withLimit } from '../suite/with-limit.js'
import type { PortRange } from './port-range.js'
import { maxSession } from './leader-connection.js'
import { ScriptedMember } from './scripted-member.js'
import type { Ports } from './scripted-voter.js'
import { describeVote, Transcript } from './transcript.js'
import { holdsWithin, waitUntil } from '../suite/wait-until.js'
import { checkFirstVote } from './wrong-vote.js'

export interface StageOptions {
  /** The shell command that starts the server under test (see `ServerProcess`). */
  readonly command: string
  /** Milliseconds. */
  readonly tickTime: number
  /** Time limit for answers, in milliseconds. */
  readonly replyTimeout: number
  /** The ports of all members; by default any free ones. */
  readonly ports?: PortRange | undefined
}

/** The ensemble of a case. */
export interface Setup {
  /** How many servers there are, the one under test among them. */
  readonly servers: number
  /** The limits that the case waits for, which must be short. */
  readonly awaited?: readonly Limit[]
  /** The sids in the server's list of members; by default all. */
  readonly listed?: readonly number[]
  /** Whether the server under test is an observer. */
  readonly isObserver?: boolean
  /** Additional lines of zoo.cfg. The case is skipped if the server exits with them. */
  readonly settings?: readonly string[]
}

const host = '127.0.0.1'
/** The server's `initLimit` in ticks, for cases that wait for it. */
export const initLimit = 20
/** The server's `syncLimit` in ticks, for cases that wait for it. */
export const syncLimit = 10
const shortLimits = { initLimit, syncLimit }
export type Limit = keyof typeof shortLimits

/**
 * A limit in ticks. One that the case doesn't wait for outlasts several of its waits, whatever the reply timeout is. Otherwise the server's
 * timeout could close a connection that the server should have refused.
 */
function ticksOf(limit: Limit, { awaited = [] }: Setup, { tickTime, replyTimeout }: StageOptions): number {
  if (awaited.includes(limit)) return shortLimits[limit]
  return Math.ceil((4 * replyTimeout) / tickTime) + 10 * shortLimits[limit]
}

/** Time limit for a start, in milliseconds. */
const maxStart = 30_000

export class Stage {
  readonly transcript = new Transcript()
  /** The sid of the server under test: some are greater, some less. */
  readonly sid: number
  readonly others: readonly ScriptedMember[]
  readonly tickTime: number
  readonly replyTimeout: number
  /** The server's `syncLimit` in ticks. */
  readonly syncLimit: number
  /** The election port of the server under test. */
  readonly electionPort: number
  private readonly clients: Client[] = []
  private hasVoted = false
  /** The first bytes of the server that were no message. */
  private garbled: DeviationError | undefined

  private constructor(
    options: StageOptions,
    readonly setup: Setup,
    /** All servers, listed or not. */
    readonly members: readonly Member[],
    private readonly folder: ScratchFolder,
    private readonly server: RetriedProcess,
    own: Ports,
    others: readonly Ports[],
    private readonly releasePorts: () => void,
  ) {
    const { tickTime } = options
    // The time for an answer begins when the awaited limit is over.
    const replyTimeout =
      options.replyTimeout + tickTime * Math.max(0, ...(setup.awaited ?? []).map((each) => shortLimits[each]))
    this.tickTime = tickTime
    this.replyTimeout = replyTimeout
    this.syncLimit = ticksOf('syncLimit', setup, options)
    this.sid = own.sid
    this.electionPort = own.election.port
    const garbled = (fault: DeviationError): void => void (this.garbled ??= fault)
    const isObserved = setup.isObserver === true
    const shared = { network: new SocketPeerNetwork(), server: own, transcript: this.transcript, garbled }
    this.others = others.map(
      (ports) => new ScriptedMember({ ...ports, ...shared, tickTime, replyTimeout, isObserved }),
    )
  }

  /** Creates the ensemble: the scripted members listen, and the server does not run yet. */
  static async set(setup: Setup, options: StageOptions): Promise<Stage> {
    const { servers, isObserver = false, listed } = setup
    const { ports: range } = options
    const ports = await (range?.take(portsPerMember * servers) ?? freePorts(portsPerMember * servers))
    const sid = Math.ceil(servers / 2)
    const members = membersOn(ports).map((each) => ({ ...each, isObserver: isObserver && each.sid === sid }))
    const portsOf = ({ sid, quorum, election }: (typeof members)[0]): Ports => ({
      sid,
      quorum: { host, port: quorum },
      election: { host, port: election },
    })
    const own = members[sid - 1]!
    const { command, tickTime } = options
    const folder = new ScratchFolder('peer')
    const server = new RetriedProcess(
      {
        command,
        folder: folder.path,
        settings: [
          `tickTime=${tickTime}`,
          `initLimit=${ticksOf('initLimit', setup, options)}`,
          `syncLimit=${ticksOf('syncLimit', setup, options)}`,
          `maxSessionTimeout=${maxSession}`,
          `clientPortAddress=${host}`,
          'admin.enableServer=false',
          ...addedSettings(setup),
          ...members.filter((each) => listed?.includes(each.sid) ?? true).map(memberLine),
        ],
        clientPort: own.client,
        sid,
        isDeclaredNew: true,
      },
      portsOfMember(own),
    )
    const others = members.filter((each) => each !== own).map(portsOf)
    const release = () => range?.release(ports)
    const stage = new Stage(options, setup, members, folder, server, portsOf(own), others, release)
    const listening = await Promise.allSettled(stage.others.map((other) => other.listen()))
    const refused = listening.find((each) => each.status === 'rejected')
    if (refused === undefined) return stage
    await stage.clear()
    throw refused.reason
  }

  other(sid: number): ScriptedMember {
    return this.others.find((each) => each.sid === sid)!
  }

  /** The one with the greatest sid. */
  get last(): ScriptedMember {
    return this.others.at(-1)!
  }

  get first(): ScriptedMember {
    return this.others[0]!
  }

  /**
   * Starts the server and waits for its first vote. Throws {@link UnusableTarget} if none comes, and `DeviationError` if the server had
   * voted before it was killed.
   */
  async start(): Promise<void> {
    this.transcript.note(`server ${this.sid} starts`)
    this.mark()
    this.server.start()
    const votes = () => this.others.flatMap(({ voter }) => voter.newVotes)
    await holdsWithin(() => votes().length > 0 || this.garbled !== undefined || !this.isRunning, maxStart)
    if (this.garbled !== undefined) throw this.garbled
    const [vote] = votes()
    if (vote !== undefined && this.isRunning) {
      if (!this.hasVoted) checkFirstVote(this.sid, vote, this.setup.isObserver)
      this.hasVoted = true
      this.server.noteAnswer()
      return
    }
    if (this.hasVoted)
      this.deviates(
        'BROADCAST-80',
        this.isRunning ? 'does-not-vote' : 'exits-at-start',
        `after a crash the server ${this.isRunning ? 'does not vote' : 'does not start'}`,
        ['it looks for a leader'],
      )
    const added = addedSettings(this.setup)
    if (!this.isRunning && added.length > 0)
      throw new SkippedCase(`the server exits with ${added.join(', ')}`)
    const printed = this.server.output === '' ? 'it printed nothing' : `it printed:\n${this.server.output}`
    const what = this.isRunning ? `sends no vote within ${maxStart / 1000} s` : 'exits'
    throw new UnusableTarget(`the server that the command starts ${what}; ${printed}`)
  }

  /** Starts the server, runs a script against it, and tears the fixture down. */
  async run(run: () => Promise<void>): Promise<void> {
    try {
      await this.start()
      await run()
      if (this.garbled !== undefined) throw this.garbled
    } catch (error) {
      this.server.demandPorts()
      // The suite has closed the connection of such bytes, and other deviations follow from that.
      throw this.garbled ?? error
    } finally {
      await this.clear()
    }
  }

  private async clear(): Promise<void> {
    for (const client of this.clients) client.destroy()
    await this.server.kill()
    await Promise.all(this.others.map((other) => other.close()))
    this.folder.remove()
    this.releasePorts()
  }

  /** Ends it as a crash would. */
  async kill(): Promise<void> {
    await this.server.kill()
    this.transcript.note(`server ${this.sid} is killed`)
  }

  /** From now on, only new notifications count. */
  mark(): void {
    for (const other of this.others) other.mark()
  }

  pause(milliseconds: number): Promise<void> {
    return sleep(milliseconds)
  }

  /** Fails the case because of a wrong notification. */
  deviates(rule: string, code: string, found: string | Notification, allowed: readonly string[]): never {
    throw new DeviationError(rule, code, typeof found === 'string' ? found : describeVote(found), allowed)
  }

  /** Checks that the server does not connect to a member as its learner, for longer than any election takes. */
  async expectLooking(rule: string, member: ScriptedMember): Promise<void> {
    if (await holdsWithin(() => member.hasLearner, 600))
      this.deviates(rule, 'follows', `it follows server ${member.sid}`, ['it keeps looking'])
  }

  /** Whether its process runs. */
  get isRunning(): boolean {
    return this.server.isRunning
  }

  /** The names of its complete snapshots, and of its logs; none if it stores its data in another way (FILES-11). */
  get files(): readonly string[] {
    return new DataFolder(this.server.dataFolder).listComplete()
  }

  /** A client with a session, as soon as the server serves; undefined if it doesn't within `within` ms. */
  client(within = this.replyTimeout): Promise<Client | undefined> {
    return this.greeted({ timeOut: maxSession }, within)
  }

  /** A client of an earlier session, as soon as the server serves; undefined if it doesn't accept the client in time. */
  returningClient(hello: Hello, within = this.replyTimeout): Promise<Client | undefined> {
    return this.greeted(hello, within)
  }

  private greeted(hello: Hello, within: number): Promise<Client | undefined> {
    return waitUntil(async () => {
      const client = await this.open()
      const response =
        client && (await withLimit(client.greet(hello), this.replyTimeout).catch(() => undefined))
      return response === undefined || response.timeOut === 0 ? undefined : client
    }, within)
  }

  /** Requests a session, again if the server closes the connection, until `isHeard`. */
  async requestSession(isHeard: () => boolean): Promise<void> {
    await waitUntil(async () => {
      const client = await this.open()
      if (client === undefined) return undefined
      void client.greet({ timeOut: maxSession }).catch(() => {})
      await holdsWithin(() => isHeard() || client.isClosed, this.replyTimeout)
      return isHeard() || !client.isClosed || undefined
    }, this.replyTimeout)
  }

  /** A connection to the client port, without a handshake; undefined if it is refused. */
  private async open(): Promise<Client | undefined> {
    const client = await openClient({ port: this.server.clientPort }).catch(() => undefined)
    if (client !== undefined) this.clients.push(client)
    return client
  }

  /** The newest client. */
  get latestClient(): Client {
    return this.clients.at(-1)!
  }
}

function addedSettings({ isObserver = false, settings = [] }: Setup): readonly string[] {
  return isObserver ? ['peerType=observer', ...settings] : settings
}
