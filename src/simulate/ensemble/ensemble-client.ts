/** The interface through which the simulation starts, pauses and kills its clients, and the options that all kinds of clients share. */
import type { ConnectResponse, SessionId } from '../../../spec/vocabulary/index.js'
import type { Link, LinkListener, PeerNetwork } from '../../base/platform/peer-network.js'
import type { Random } from '../../base/random/random.js'
import { clientPort } from './config-file.js'
import type { EventQueue } from './event-queue.js'
import type { ClientHistory } from './oracle/client-history.js'
import type { Greeting, Hello } from './oracle/handshake.js'
import type { Requests } from './workload.js'

/** Session timeouts in milliseconds. Some clients get longer ones, some shorter ones. */
export const requestedTimeouts = [4000, 4000, 1500, 100, 60_000]

export interface EnsembleClient {
  /** Its machine in the network. */
  readonly name: string
  /** It has a session on a connection. */
  readonly isReady: boolean
  /** It has had no reply since the faults ended, so they can still expire its session. */
  readonly isRecovering?: boolean
  /** 0 without a session. */
  readonly sessionId: SessionId
  start(): void
  /** Does nothing for some milliseconds, like a process that is stopped. */
  pause(ms: number): void
  /** Ends pauses, because no more faults occur. */
  endFaults(): void
  /** Ends its load, but keeps its session. */
  stopLoad(): void
  /** Disappears like a killed client, so that its session must expire. */
  vanish(): void
  /** Shuts down gracefully. */
  end(): void
}

export interface ClientMachine {
  readonly network: PeerNetwork
  readonly queue: EventQueue
  readonly random: Random
  /** Where the servers are. */
  readonly hosts: readonly string[]
}

export interface EnsembleClientOptions extends ClientMachine {
  /** The last epoch in which the server of a host has served. */
  readonly epochAt: (host: string) => number
  readonly name: string
  /** The session timeout that it requests, in milliseconds. */
  readonly timeOut: number
  /** Milliseconds between two rounds of the usual requests, at least. Long runs are cheaper with it. */
  readonly minPause?: number
  /** Whether settings let a healthy server refuse a handshake. */
  readonly mayBeRefused?: boolean
  /** Its requests, instead of the usual ones. */
  readonly requests?: Requests
  historyOf(session: SessionId, connection: number): ClientHistory
  /** Called when the client sends its handshake to a host. */
  greeted(host: string, greeting: Greeting): Hello
  sessionOpened(asked: Hello, response: ConnectResponse): void
  /** Runs the checks of what it receives. */
  validate(work: () => void): void
}

/** Connects to a server that is drawn at random. */
export function connectToAny(
  { network, hosts, random }: ClientMachine,
  timeout: number,
  listener: (link: Link, host: string) => LinkListener,
): Promise<Link> {
  const host = random.pick(hosts)
  return network.connect({ host, port: clientPort }, timeout, (link) => listener(link, host))
}
