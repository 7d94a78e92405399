/** Runs commands on a server's election connections and on the model of their rules, and compares what they do. */
import assert from 'node:assert/strict'
import { ElectionConnections, type KnownPeers } from '../../../src/core/election/election-connections.js'
import { type Log, silent } from '../../../src/base/platform/logger.js'
import { assertSameTrace } from './compare-votes.js'
import {
  firstPeers,
  initialBytes,
  messages,
  notificationBytes,
  ownSid,
  type PortCommand,
  strayBytes,
} from './port-commands.js'
import { connectTimeout, introductionTimeout, PortModel, silenceTimeout } from './port-model.js'
import { MemoryNetwork } from '../../support/memory-network.js'

/** Rejects at the first difference, or if the server leaves something open when it closes. */
export async function comparePort(commands: readonly PortCommand[]): Promise<void> {
  const model = new PortModel()
  const port = new RealPort(model)
  const { connections, network } = port
  const listen = (at: number) =>
    connections.listen(async (accept) => [await network.listen(addressOf(at), accept)])
  await listen(ownSid + 10)
  await listen(ownSid)
  assert.deepEqual(
    [...network.listening.keys()],
    [ownSid],
    'a server that has moved listens only at its new port',
  )
  for (const [at, command] of commands.entries()) {
    port.run(command)
    assertSameTrace(await network.drain(), model.run(command), at, commands)
  }
  await connections.close()
  await network.drain()
  connections.connectAll()
  await listen(ownSid)
  assert.deepEqual(await network.drain(), [], 'a closed server connects to nobody')
  assert.equal(network.listening.size, 0, 'a closed server does not listen')
  const open = [...network.links.values()].filter(({ isOpen }) => isOpen).map(({ name }) => name)
  assert.deepEqual(open, [], 'a closed server has no connections')
  // A port that is being moved may be closed already when the server stops.
  await connections.close()
}

const addressOf = (port: number) => ({ host: 'host', port })
const toKnown = (peers: readonly (readonly [number, number])[]): KnownPeers =>
  new Map(peers.map(([sid, port]) => [BigInt(sid), [addressOf(port)]]))

/** The bytes that the rules allow this server to send, with their words. */
const allowed = new Map(
  [
    ...[2, 12].map((port) => [initialBytes(ownSid, [port]), `initial message with port ${port}`] as const),
    ...Array.from(
      { length: 10 },
      (_, round) => [notificationBytes(round), `notification of round ${round}`] as const,
    ),
  ].map(([bytes, words]) => [bytes.toString('hex'), words]),
)

const vote = { state: 'FOLLOWING', leader: 3n, zxid: 7n << 32n } as const

class RealPort {
  readonly network = new MemoryNetwork((bytes) => allowed.get(bytes.toString('hex')) ?? bytes.toString('hex'))
  readonly connections = new ElectionConnections({
    sid: BigInt(ownSid),
    addresses: [addressOf(ownSid)],
    peers: toKnown(firstPeers),
    network: this.network,
    connectTimeout,
    introductionTimeout,
    logger: { ...silent, info: this.recordLog('notice'), warn: this.recordLog('warning') },
    heard: (from, { state, leader, zxid, round, peerEpoch, config }) => {
      const isIntact = state === vote.state && leader === vote.leader && zxid === vote.zxid && round === 5n
      this.network.record(`heard ${from}`, isIntact ? `epoch ${peerEpoch}, ${config}` : 'another vote')
    },
    unreachable: (sid) => this.network.record(`server ${sid}`, 'unreachable'),
  })
  private now = 0

  /** @param model knows which connection the other servers use; it runs each command after this port */
  constructor(private readonly model: PortModel) {}

  /** The words of the log are free, but an operator must learn of each failure, and of its end. */
  private recordLog(level: string): Log {
    return ({ server, peer, from }) => {
      const subject = (peer ?? from) === undefined ? 'log without the sender' : 'log'
      this.network.record(typeof server === 'string' ? `server ${server}` : subject, level)
    }
  }

  run(command: PortCommand): unknown {
    const { connections, network, model } = this
    const linkWith = (sid: number) => network.links.get(model.linkWith(sid) ?? '')
    switch (command.type) {
      case 'send': {
        const notification = { ...vote, round: BigInt(command.round), peerEpoch: 8n, config: 'version=1' }
        return connections.send(BigInt(command.to), notification)
      }
      case 'repeat':
        return connections.repeat(BigInt(command.to))
      case 'connectAll':
        return connections.connectAll()
      case 'retract':
        return connections.retract()
      case 'reconnectSilent':
        return connections.reconnectSilent([BigInt(command.of)], this.now, silenceTimeout)
      case 'announce':
        return connections.announce([addressOf(command.port)])
      case 'follow':
        return connections.updatePeers(toKnown(command.peers))
      case 'tick':
        return connections.tick((this.now += command.ms))
      case 'dial':
        return network.dial().deliver(initialBytes(command.sid, command.ports), command.chunk)
      case 'stray':
        return network.dial().deliver(strayBytes[command.sends].bytes)
      case 'message':
        return linkWith(command.from)?.deliver(messages[command.form].bytes, 17)
      case 'hangUp':
        return linkWith(command.of)?.hangUp()
      case 'clog':
      case 'unclog': {
        const link = linkWith(command.of)
        if (link !== undefined) link.unsent = command.type === 'clog' ? 1 : 0
        return command.type === 'unclog' && link?.listener.drained()
      }
      case 'leave':
        return network.links.get(model.oldestUnused ?? '')?.hangUp()
      case 'up':
        return network.down.delete(command.port)
      case 'down':
        return network.down.add(command.port)
      case 'hold':
        return (network.held ??= [])
      case 'release':
        for (const resume of network.held ?? []) resume()
        return (network.held = undefined)
    }
  }
}
