/** A client's connection, from the server's side: TLS, the handshake, identities and permissions. */
import type { PosterWords } from '../poster-words.js'

export const wireWords: PosterWords = {
  title: "A client's connection, as the server sees it",
  colour: 'client',
  states: {
    awaitingHandshake: 'the client must say who it is',
    establishing: 'the new session is being stored',
    revalidating: 'the leader knows whether the session lives',
    connected: 'requests and answers, in order',
    finishing: 'earlier requests are answered first',
    closing: 'the last answer is on its way',
  },
  normal: {
    'awaitingHandshake → establishing': 'it wants a new session',
    'establishing → connected': 'the session is stored',
    'connected → finishing': 'the client closes its session',
    'finishing → closing': 'the session is closed',
    'closing → closed': 'the last answer is sent',
  },
  other: {
    'awaitingHandshake → connected': 'its session lives',
    'awaitingHandshake → revalidating': 'it has a session: the leader must be asked',
    'revalidating → connected': 'the session lives',
  },
  errors: {
    'revalidating → closing': 'the session is over',
    'awaitingHandshake → closing': 'its session is over, or a monitor asks for a figure',
    'awaitingHandshake → closed': 'it makes no sense, or comes too late',
    'establishing → closed': 'the client is gone',
    'revalidating → closed': 'the client is gone',
    'connected → closing': 'the request is refused, and the client with it',
    'connected → closed': 'the client is gone or silent, or makes no sense',
    'finishing → closed': 'the client is gone or silent',
  },
}

export const tlsWords: PosterWords = {
  title: 'A connection with TLS',
  colour: 'client',
  states: {
    silent: 'nothing has come yet',
    greeting: 'both sides agree on keys',
    served: 'the protocol of ZooKeeper begins',
  },
  normal: {
    'silent → greeting': 'the first byte is of TLS',
    'greeting → served': 'the keys are agreed, and the certificate is accepted',
  },
  other: { 'silent → served': 'plain text, where it is allowed' },
  errors: {
    'silent → closed': 'the wrong port, or too late',
    'greeting → closed': 'no valid certificate, or too late',
    'served → closed': 'the connection ends',
  },
}

export const authenticationWords: PosterWords = {
  title: 'A client proves who it is',
  colour: 'client',
  states: {
    silent: 'it has proved nothing',
    exchanging: 'proofs go back and forth',
    ended: 'it is known, or allowed without a proof',
  },
  normal: {
    'silent → exchanging': 'it begins a proof',
    'exchanging → ended': 'the proof is complete',
  },
  other: {
    'silent → ended': 'one step is enough',
    'exchanging → exchanging': 'one more step',
    'ended → ended': 'a failed proof changes nothing',
  },
  errors: {
    'silent → refused': 'a proof is demanded, and missing or wrong',
    'exchanging → refused': 'a proof is demanded, and missing or wrong',
    'ended → refused': 'a proof is demanded, and missing or wrong',
  },
}

export const treeWords: PosterWords = {
  title: 'A request to the tree is granted or refused',
  colour: 'client',
  closed: ['create', 'delete', 'reap', 'setData', 'setACL', 'check', 'exists', 'read', 'multi'],
  states: {
    create: 'valid path and ACL, CREATE on the parent, a new name, quota',
    delete: 'DELETE on the parent, znode, version, no children',
    reap: 'an empty container, or one whose time is over',
    setData: 'znode, WRITE on it, quota, version',
    setACL: 'valid ACL, znode, ADMIN on it, version',
    check: 'znode, READ on it, version',
    exists: 'path, znode; READ on it only since 3.8.4 and 3.9.2',
    read: 'znode, READ on it; for getACL, READ or ADMIN',
    multi: 'all parts, or none',
  },
  normal: {
    'asked → create': 'create',
    'asked → delete': 'delete',
    'asked → setData': 'write data',
    'asked → read': 'read',
    'create → granted': 'all is well',
    'delete → granted': 'all is well',
    'setData → granted': 'all is well',
    'read → granted': 'all is well',
  },
  other: {
    'asked → reap': 'remove what is no longer needed',
    'asked → deleteContainer': 'a client asks to reap a container',
    'asked → setACL': 'change permissions',
    'asked → check': 'compare a version',
    'asked → exists': 'does it exist?',
    'asked → getEphemerals': 'what is mine?',
    'asked → multiRead': 'several reads',
    'asked → multi': 'several writes',
    'reap → granted': 'fine',
    'setACL → granted': 'fine',
    'check → granted': 'fine',
    'exists → granted': 'fine',
    'getEphemerals → granted': 'always',
    'multiRead → granted': 'always',
    'multi → granted': 'answered, part by part',
  },
  errors: {
    'create → refused': 'a condition fails',
    'delete → refused': 'a condition fails',
    'reap → refused': 'a condition fails',
    'setData → refused': 'a condition fails',
    'setACL → refused': 'a condition fails',
    'check → refused': 'a condition fails',
    'exists → refused': 'a condition fails',
    'read → refused': 'a condition fails',
    'multi → refused': 'a part is unreadable',
    'deleteContainer → refused': 'only servers may',
  },
}
