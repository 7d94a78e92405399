/** The requests of the replication tests, as lines of a case. Each round creates state of every kind, and changes that of the round before. */
import type { Feature } from '../target/target.js'

/** The suite tries these first. On a server without one, the tests omit the requests that need it. */
export const optionalFeatures: readonly Feature[] = [
  ...(['exists', 'sync', 'multi', 'getACL', 'setACL', 'auth', 'closeSession'] as const),
  ...(['watches', 'ephemerals', 'sequential', 'acls', 'resumption'] as const),
]

/** All clients have this identity. */
export const authentication = 'auth digest ann:secret'
const hash = '7RJfAeIvrl4zdj6sS2fXrQHDvHM='

/** Each round has ACLs of its own, because servers keep them in a numbered table. */
const aclFor = (user: string, perms = 'cdrwa'): string =>
  `acl=digest:ann:${hash}:${perms};digest:${user}:${hash}:r`

/** Each has a znode of its own, which shows whether it has taken effect. */
export const pendingWrites: ReadonlyMap<string, string> = new Map([
  ['/pending/created', 'create /pending/created data=pending'],
  ['/pending/changed', 'setData /pending/changed data=pending'],
  ['/pending/deleted', 'delete /pending/deleted'],
  ['/pending/queue', 'create /pending/queue/n- mode=persistentSequential'],
  ['/pending/owned', 'create /pending/owned mode=ephemeral'],
  ['/pending/multi', 'multi create /pending/multi; create /pending/multi/child'],
  ['/pending/lock', 'create /pending/lock data=pending'],
])

/** The majority takes the lock that a pending write asks for. */
export const competingWrite = 'create /pending/lock data=majority'

/** Its answer differs after each round. */
export const readOfRound = 'getData /round'

export const setUp: readonly string[] = [
  ...['/round', '/queue', '/short', '/many', '/pending'],
  ...['/pending/changed', '/pending/deleted', '/pending/queue'],
].map((path) => `create ${path} data=first`)

export type Line = readonly [client: string, request: string]

const by = (client: string, ...requests: readonly string[]): readonly Line[] =>
  requests.map((request) => [client, request])

/** Round `n`, from 1. The session `a<n>` lasts until the next round, and `b<n>` one round longer. */
export const listRound = (n: number, writer: string): readonly Line[] => [
  ...listCreations(n, writer),
  ...(n > 1 ? listChanges(n - 1, writer) : []),
  ...(n > 2 ? by(`b${n - 2}`, 'closeSession') : []),
]

const listCreations = (n: number, writer: string): readonly Line[] => [
  ...by(
    writer,
    `setData /round data=${n}`,
    ...['', '/changed', '/emptied', '/replaced', '/parent', '/parent/child', '/owners'].map(
      (name) => `create /${n}${name} data=first`,
    ),
    ...['guarded', 'deleted', 'restricted'].map(
      (name) => `create /${n}/${name} data=first ${aclFor(`first${n}`)}`,
    ),
    // Apache can't start from a snapshot during which `setACL` has introduced an ACL (ACL-25), so this one exists earlier.
    `create /${n}/readable ${aclFor(`second${n}`, 'ra')}`,
    'create /queue/n- mode=persistentSequential',
    // The counter of sequence numbers then differs from the number of children.
    'multi create /queue/gone; delete /queue/gone',
  ),
  ...by(`a${n}`, `create /${n}/owners/a mode=ephemeral`, `create /${n}/owners/n- mode=ephemeralSequential`),
  ...by(`b${n}`, `create /${n}/owners/b mode=ephemeral`, `create /${n}/released mode=ephemeral`),
]

const listChanges = (n: number, writer: string): readonly Line[] => [
  ...by(
    writer,
    `setData /${n}/changed data=second length=600 version=0`,
    `setData /${n}/emptied data=`,
    `setACL /${n}/restricted ${aclFor(`second${n}`, 'ra')} version=0`,
    ...['deleted', 'parent/child', 'parent', 'replaced', 'released'].map((name) => `delete /${n}/${name}`),
    `create /${n}/replaced data=second`,
    // It must outlive the session that owned its path.
    `create /${n}/released data=second`,
    // Writes that fail are replicated too, and must fail on each member.
    `setData /${n}/changed data=stale version=0`,
    `multi create /${n}/undone; delete /${n}/changed version=0`,
    ...(n > 1 ? [`setData /${n - 1}/restricted data=forbidden`] : []),
  ),
  // A member that evaluates writes itself needs the sessions and identities of the other members' clients.
  ...by(`b${n}`, `setData /${n}/guarded data=second`),
  ...by(`a${n}`, 'closeSession'),
]

/** The watches that the round after `n` fires. */
export const listWatches = (n: number): readonly string[] => [
  `getData /${n}/changed watch`,
  `getData /${n}/parent/child watch`,
  `getData /${n}/owners/a watch`,
  `exists /${n + 1} watch`,
  'getChildren /queue watch',
]

/** A version counts these writes, so it shows one that is skipped or repeated at a snapshot's boundary. */
export const batchOfMany: readonly string[] = [
  ...Array.from({ length: 49 }, (_, at) => `setData /many data=${at}`),
  'create /many/n- mode=persistentSequential',
]
