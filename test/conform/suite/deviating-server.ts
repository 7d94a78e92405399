/** Relays in front of a correct server, which give it one deviation everywhere. Several of them form an ensemble. */
import { createConnection, createServer, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { ExecutionContext } from 'ava'
import { ErrorCode, type Request, Xid } from '../../../spec/vocabulary/index.js'
import { absentPath } from '../../../src/conform/suite/target/own-requests.js'
import type { Address } from '../../../src/conform/suite/target/target.js'
import { requestNames } from '../../../src/core/wire/index.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { eachFrame, framed } from '../../support/relay.js'
import { listen } from '../../support/sockets.js'

export type Operation = Request['op']

export interface Deviation {
  /** Changes a reply in place. It starts with its xid. */
  readonly alter?: (reply: Buffer, op: Operation) => void
  /** It refuses this operation, and closes the connection. */
  readonly missing?: Operation
  /** Its replies to pings overtake those to writes. */
  readonly hasOvertakingPings?: boolean
  /** How long its one disk takes for each write, in milliseconds. */
  readonly writeTime?: number
}

const writes: readonly Operation[] = ['create', 'create2', 'delete', 'setData', 'setACL', 'multi']

export class DeviatingServer {
  readonly addresses: Address[] = []
  /** The most writes that have waited for the disk. */
  maxBacklog = 0
  onRequest: ((frame: Buffer) => void) | undefined
  private backlog = 0
  private readonly clients = new Set<Socket>()
  private diskFree = 0

  private constructor(
    private readonly port: number,
    private readonly deviation: Deviation,
  ) {}

  static async start(t: ExecutionContext, deviation: Deviation, members: number): Promise<DeviatingServer> {
    const behind = await startServer({ config: { maxClientCnxns: 0, forceSync: 'no' } })
    t.teardown(() => behind.stop())
    const server = new DeviatingServer(behind.port, deviation)
    while (server.addresses.length < members) {
      const lagging = members > 1 ? new Set<() => void>() : undefined
      const listener = createServer({ noDelay: true }, (client) => server.serve(client, lagging))
      server.addresses.push({ host: '127.0.0.1', port: await listen(listener) })
      t.teardown(() => void listener.close())
    }
    return server
  }

  /** Closes all connections, as an election may. */
  cut(): void {
    for (const client of this.clients) client.destroy()
  }

  /** @param lagging sends a member's notifications, which it delays until a reply would show their changes */
  private serve(client: Socket, lagging: Set<() => void> | undefined): void {
    const { alter, missing, hasOvertakingPings, writeTime } = this.deviation
    const behind = createConnection({ port: this.port, host: '127.0.0.1', noDelay: true })
    const asked: { readonly xid: number; readonly op: Operation; readonly showsTree: boolean }[] = []
    let sending: Promise<unknown> = Promise.resolve()
    const inTurn = (step: () => unknown) => void (sending = sending.then(step))
    const send = (frame: Buffer) => inTurn(() => client.write(framed(frame)))
    const delayed: Buffer[] = []
    const catchUp = () => delayed.splice(0).forEach(send)
    lagging?.add(catchUp)
    this.clients.add(client)
    let [isGreeted, isWelcome] = [false, false]

    const takeRequest = (frame: Buffer): unknown => {
      const op = isGreeted ? requestNames.get(frame.readInt32BE(4)) : undefined
      isGreeted = true
      this.onRequest?.(frame)
      if (op === undefined) return behind.write(framed(frame))
      const xid = frame.readInt32BE(0)
      if (op === missing) return client.end(framed(refusal(xid)))
      asked.push({ xid, op, showsTree: op !== 'ping' && !frame.includes(absentPath) })
      return behind.write(framed(frame))
    }
    const takeReply = (frame: Buffer): unknown => {
      const xid = isWelcome ? frame.readInt32BE(0) : undefined
      isWelcome = true
      if (xid === Xid.notification && lagging !== undefined) return delayed.push(frame)
      const at = asked.findIndex((each) => each.xid === xid)
      if (at === -1) return send(frame)
      const { op, showsTree } = asked.splice(at, 1)[0]!
      if (hasOvertakingPings === true && op === 'ping') return client.write(framed(frame))
      if (hasOvertakingPings === true && writes.includes(op)) inTurn(() => sleep(5))
      if (showsTree) for (const each of lagging ?? []) each()
      if (writeTime !== undefined && writes.includes(op)) {
        const written = this.write(writeTime)
        inTurn(() => written)
      }
      alter?.(frame, op)
      return send(frame)
    }
    client.on(
      'data',
      eachFrame(takeRequest, (rest) => behind.write(rest), Infinity),
    )
    behind.on(
      'data',
      eachFrame(takeReply, (rest) => client.write(rest), Infinity),
    )
    behind.on('close', () => inTurn(() => client.end()))
    client.on('close', () => {
      lagging?.delete(catchUp)
      this.clients.delete(client)
      behind.destroy()
    })
    for (const socket of [client, behind]) socket.on('error', () => socket.destroy())
  }

  private async write(ms: number): Promise<void> {
    this.maxBacklog = Math.max(this.maxBacklog, ++this.backlog)
    this.diskFree = Math.max(this.diskFree, performance.now()) + ms
    await sleep(Math.max(0, this.diskFree - performance.now()))
    this.backlog--
  }
}

function refusal(xid: number): Buffer {
  const bytes = Buffer.alloc(16)
  bytes.writeInt32BE(xid)
  bytes.writeBigInt64BE(-1n, 4)
  bytes.writeInt32BE(ErrorCode.Unimplemented, 12)
  return bytes
}
