/** What captions of clients say, and what their pictures must show then. */
import type { Picture } from '../../../src/site/animation/picture.js'
import type { CaptionCheck } from './scenery.js'

const znode = ({ tree = [] }: Picture, path: string) => tree.find((each) => each.path === path)

export const clientsSayings: readonly CaptionCheck[] = [
  // Holders of a lock
  [/^Client (\d) wants the lock/, ({ client }, name) => client(name!).mood === 'waiting'],
  [
    /^Client (\d) creates (\S+ \S+)\.$/,
    ({ picture: { tree = [] } }, name, path) =>
      tree.some((each) => each.owner === name && each.path.startsWith(path!)),
  ],
  [
    /^Client (\d) lists \/lock\. Its number is the lowest there, so it holds the lock/,
    ({ client, picture: { tree = [] } }, name) =>
      client(name!).says === 'I hold the lock' &&
      tree.find(({ path }) => path.startsWith('/lock'))!.owner === name,
  ],
  [
    /^Client (\d) loses its session, and doesn't know it yet\. The service deletes its znode/,
    ({ client, picture: { tree = [] } }, name) =>
      client(name!).says === 'I hold the lock' && tree.every(({ owner }) => owner !== name),
  ],
  [
    /^Client (\d) writes through the lock\. The service (finds|refuses)/,
    ({ picture, before }, name, how) =>
      how === 'finds'
        ? znode(picture, '/report')!.data === name
        : znode(picture, '/report')!.data === znode(before, '/report')!.data,
  ],
  [
    /^Client (\d) learns that its session has ended\. It opens a new one/,
    ({ client }, name) => client(name!).says === '' && client(name!).sessionLeft === 1,
  ],
  [
    /^Client (\w) connects to server (\d)/,
    ({ client }, name, server) => client(name!).server === Number(server) - 1,
  ],
  [/^Client (\w) has its session/, ({ client }, name) => client(name!).sessionLeft !== null],
  [
    /^Client (\w) asks server (\d)/,
    ({ client }, name, server) =>
      client(name!).server === Number(server) - 1 && client(name!).mood === 'waiting',
  ],
  [/^(\S+) is deleted/, ({ picture }, path) => znode(picture, path!) === undefined],
  [
    /^The server adds this identity to the connection of client (\w)/,
    ({ client }, name) => client(name!).says.startsWith('auth'),
  ],
  [
    /^The request is refused: no entry in the ACL of (\S+) permits/,
    ({ picture }, path) => !znode(picture, path!)!.acl!.includes('anyone cdrwa'),
  ],
  [/^(\S+) is created/, ({ picture }, path) => znode(picture, path!) !== undefined],
  [
    /^(\S+) is changed, and its version is (\d)/,
    ({ picture }, path, version) => znode(picture, path!)?.version === Number(version),
  ],
  [
    /^The server answers from its own copy.* client (\w) watches (\S+)\.$/,
    ({ client }, name, path) => client(name!).watches.includes(path!),
  ],
  [
    /^The server answers from its own copy of the tree/,
    ({ picture }) => picture.clients.some(({ mood }) => mood === 'waiting'),
  ],
  [/^Client (\w) is told that its request succeeded/, ({ client }, name) => client(name!).mood === 'done'],
  [/^Client (\w) is told that its request failed/, ({ client }, name) => client(name!).mood === 'failed'],
  [
    /^The write is refused: (\S+) has version (\d)/,
    ({ picture }, path, version) => znode(picture, path!)?.version === Number(version),
  ],
  [
    /^Client (\w) reads “(.*)”, version (\d)/,
    ({ client }, name, data, version) => client(name!).says === `“${data}”, version ${version}`,
  ],
  [
    /^Client (\w) is notified that (\S+) has changed/,
    ({ client }, name, path) => !client(name!).watches.includes(path!),
  ],
  [
    /^Client (\w) loses its connection/,
    ({ client }, name) => client(name!).server === null && client(name!).sessionLeft !== null,
  ],
  [
    /^Client (\w) is silent/,
    ({ client }, name) => client(name!).server === null && client(name!).sessionLeft !== null,
  ],
  [
    /^Client (\w) was silent .* and (\S+) with it/,
    ({ client, picture }, name, path) =>
      client(name!).sessionLeft === null && znode(picture, path!) === undefined,
  ],
  [/^Client (\w) reconnects too late/, ({ client }, name) => client(name!).sessionLeft === null],
]
