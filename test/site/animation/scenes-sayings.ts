/** What the texts of scenes say about their pictures: about the first and the last one, and an outcome about the last one. */
import type { Picture } from '../../../src/site/animation/picture.js'
import { logNames, onDisk, type CaptionCheck } from './scenery.js'

const leaderOf = ({ servers }: Picture) =>
  servers.find(({ role, isServing }) => role === 'leading' && isServing)
const whoHas = ({ servers }: Picture, write: string): string =>
  servers.flatMap((server) => (onDisk(server, write) ? [server.name] : [])).join()
const unanswered = ({ clients }: Picture): boolean => clients.at(-1)!.mood === 'failed'

export const scenesSayings: readonly CaptionCheck[] = [
  // Always
  [/^Server (\d) leads\.$/, ({ picture }, name) => leaderOf(picture)?.name === name],
  [
    /^All servers have write (\d)\.$/,
    ({ picture: { servers } }, write) => servers.every((server) => onDisk(server, write!)),
  ],
  [
    /^Write (\d) was never committed, and the new leader lacks it/,
    ({ picture }, write) => !picture.committed.includes(write!) && !onDisk(leaderOf(picture)!, write!),
  ],
  [/^(?:Again, )?the client has no answer/i, ({ picture }) => unanswered(picture)],
  [
    /^Client (\w) can continue it on another server/,
    ({ client }, name) => client(name!).sessionLeft !== null,
  ],
  [
    /^The znode of client (\d) is gone/,
    ({ picture: { tree = [] } }, name) => tree.every(({ owner }) => owner !== name),
  ],
  // At the end
  [
    /^Yes: the leader and server (\d) are two of three/,
    ({ server, picture: { servers, committed } }, name) =>
      onDisk(server(name!), committed.at(-1)!) && servers.filter(({ role }) => role === 'down').length === 1,
  ],
  [
    /^The others have write (\d) on disk, but the leader has crashed/,
    ({ picture }, write) =>
      picture.servers.every((server) => onDisk(server, write!)) &&
      picture.servers.some(({ role }) => role === 'down') &&
      unanswered(picture),
  ],
  [
    /^Yes: the new leader has write (\d) in its log/,
    ({ picture }, write) => onDisk(leaderOf(picture)!, write!),
  ],
  [/^No: write (\d) is gone/, ({ picture }, write) => whoHas(picture, write!) === ''],
  [
    /^Write (\d) has reached only the disk of server (\d)/,
    ({ picture }, write, name) => whoHas(picture, write!) === name,
  ],
  [
    /^Server (\d) has write (\d), which it couldn’t commit/,
    ({ picture }, name, write) => whoHas(picture, write!) === name && !picture.committed.includes(write!),
  ],
  [
    /^The others have write (\d)/,
    ({ picture }, write) => whoHas(picture, write!).length > 1 && picture.committed.includes(write!),
  ],
  [
    /^The client was told that write (\d) is done(, and no server has it)?/,
    ({ picture }, write, gone) =>
      picture.committed.includes(write!) && (gone === undefined || whoHas(picture, write!) === ''),
  ],
  [
    /^Servers (\d) and (\d) have it on disk/,
    ({ picture }, a, b) => whoHas(picture, picture.committed.at(-1)!) === `${a},${b}`,
  ],
  [
    /^So its disk claims to have all data of the leader of epoch (\d), and lacks write (\d)/,
    ({ picture: { servers } }, epoch, write) =>
      servers.some((server) => server.epoch === Number(epoch) && !onDisk(server, write!)),
  ],
  [/^Server (\d) has crashed in between/, ({ server }, name) => server(name!).role === 'down'],
  [
    /^Server (\d) leads without write (\d), so server (\d) had to remove it/,
    ({ server, picture }, name, write, other) =>
      server(name!).role === 'leading' &&
      !whoHas(picture, write!).includes(other!) &&
      logNames(server(name!)) === logNames(server(other!)),
  ],
  [
    /^(?:No: s|S)erver (\d) had to remove write (\d)/,
    ({ server }, name, write) => !onDisk(server(name!), write!),
  ],
]
