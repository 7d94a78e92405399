/** A faulty server that writes a field of its notifications or packets wrongly. The first argument names the mistake. */
import { Socket } from 'node:net'
import { main as serve } from '../../../src/cli/serve/serve-command.js'
import { PacketType } from '../../../src/core/wire/peer/quorum-packet.js'

const [mistake = '', ...args] = process.argv.slice(2)
const { write } = Socket.prototype

/** Where the fields of a notification begin, after its length (ELECTION-73). */
const at = { zxid: 16, round: 24, epoch: 32 }

type Change = (bytes: Buffer) => Buffer | void

const inVotes =
  (change: Change): Change =>
  (bytes) =>
    bytes.length >= 48 && bytes.readInt32BE(0) === bytes.length - 4 ? change(bytes) : bytes

const inPackets =
  (type: number, change: Change): Change =>
  (bytes) =>
    bytes.length >= 20 && bytes.readInt32BE(0) === type ? change(bytes) : bytes

const mistakes: Readonly<Record<string, Change>> = {
  'round-for-epoch': inVotes((bytes) => {
    const [round, epoch] = [bytes.readBigInt64BE(at.round), bytes.readBigInt64BE(at.epoch)]
    bytes.writeBigInt64BE(epoch, at.round)
    bytes.writeBigInt64BE(round, at.epoch)
  }),
  // Right in the first vote of a new server.
  'zxid-without-epoch': inVotes((bytes) => void bytes.writeInt32BE(0, at.zxid)),
  'long-vote': inVotes((bytes) => void bytes.writeInt32BE(bytes.length << 8, 0)),
  'short-info': inPackets(PacketType.FOLLOWERINFO, (bytes) => bytes.subarray(0, -4)),
  'short-ack': inPackets(PacketType.ACK, (bytes) => bytes.subarray(0, -4)),
  'epoch-without-data': inPackets(PacketType.ACKEPOCH, (bytes) =>
    Buffer.concat([bytes.subarray(0, 12), Buffer.alloc(8, 0xff)]),
  ),
}

const garbled = (bytes: Buffer): Buffer => mistakes[mistake]!(bytes) ?? bytes

Socket.prototype.write = function (this: Socket, bytes: Uint8Array | string, ...rest: never[]) {
  return write.call(this, Buffer.isBuffer(bytes) ? garbled(Buffer.from(bytes)) : bytes, ...rest)
} as typeof write

process.exitCode = await serve(args)
