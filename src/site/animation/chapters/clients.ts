/** Chapters of the site's animated tutorial about the guarantees for clients: sessions, watches, versions and ACLs. */
import { ClientsAnimation } from '../clients/clients-animation.js'
import { settle } from '../animator.js'
import { type Chapter, Storyteller } from './chapter.js'

const clients = (...names: readonly string[]) => new Storyteller(new ClientsAnimation(3, names))

export const movingSession: Chapter = {
  id: 'session',
  title: 'Sessions',
  tell: () =>
    clients('A', 'B')
      .scene(
        'A client gets a session',
        'ZooKeeper keeps a tree of small values, called znodes. An ephemeral one lasts only as long as its client’s session. So programs can hold locks, or show that they are alive.',
        'A connect 1',
        settle,
        'A create /lock data=A mode=ephemeral',
      )
      .scene(
        'The session moves to another server',
        'A session belongs to all servers, not to one connection. Client A can continue it on another server.',
        'A disconnect',
        'A connect 2',
      )
      .scene(
        'The session expires',
        'The connection will break again, and this time client A won’t come back.',
        'A disconnect',
      )
      .scene(
        'Another client takes the lock',
        'The lock is free, so client B will take it. What does client A learn when it returns?',
        'B connect 3',
        settle,
        'B create /lock data=B mode=ephemeral',
        settle,
        'A connect 1',
      ),
}

export const oneWatch: Chapter = {
  id: 'watch',
  title: 'Watches',
  tell: () =>
    clients('A', 'B')
      .scene(
        'Client B watches a znode',
        'Client A will store a configuration. Client B will read it, and set a watch in the same request, so that it misses no change in between.',
        'A connect 1',
        'B connect 2',
        settle,
        'A create /config data=blue',
        settle,
        'B getData /config watch',
      )
      .scene(
        'The watch fires',
        'A watch tells a client that a value has changed. It doesn’t bring the new value.',
        'A setData /config data=green',
      )
      .scene(
        'A change without a notification',
        'A watch fires only once. Client A will change the value again before client B has read it.',
        'A setData /config data=red',
      )
      .scene(
        'Read, and watch again',
        'A client that does this may miss values in between, but never the last one.',
        'B getData /config watch',
      ),
}

export const versions: Chapter = {
  id: 'versions',
  title: 'Versions',
  tell: () =>
    clients('A', 'B')
      .scene(
        'Both read the same version',
        'Two clients want to add one to a counter. Each of them has to read it first.',
        'A connect 1',
        'B connect 2',
        settle,
        'A create /counter data=5',
        settle,
        'A getData /counter',
        'B getData /counter',
      )
      .scene(
        'Only one write succeeds',
        'Both have read 5, so both will write 6, and expect version 0. Without versions, one of the two additions would be lost.',
        'A setData /counter data=6 version=0',
        'B setData /counter data=6 version=0',
      )
      .scene(
        'Read again, then write',
        'The client that was refused can read the new version, and try again.',
        'B getData /counter',
        settle,
        'B setData /counter data=7 version=1',
      ),
}

export const permissions: Chapter = {
  id: 'acl',
  title: 'ACLs',
  tell: () =>
    clients('A', 'B')
      .scene(
        'Each znode has an ACL',
        'An access control list gives permissions to identities: create, delete, read, write and admin, in short cdrwa. Client A will prove that it is alice, keep all five on /app, and let anyone read it.',
        'A connect 1',
        'B connect 2',
        settle,
        'A auth digest alice:secret',
        settle,
        'A create /app data=1 acl=auth::cdrwa;world:anyone:r',
      )
      .scene(
        'Reading is allowed, writing is not',
        'A request needs an entry that has its permission, for anyone or for an identity of its connection. No entry forbids anything.',
        'B getData /app',
        settle,
        'B setData /app data=2',
      )
      .scene(
        'An ACL is not inherited',
        'Client A will create a child that gives anyone all permissions. Only that list decides who can write to the child.',
        'A create /app/job data=1 acl=world:anyone:cdrwa',
        settle,
        'B setData /app/job data=2',
      )
      .scene(
        'The parent’s ACL decides a delete',
        'Creating or deleting a znode needs the permission on its parent. The list of the znode itself doesn’t count.',
        'B delete /app/job',
      )
      .scene(
        'An identity belongs to a connection',
        'Any client that knows the password can prove the identity. Client B will do so, and try again.',
        'B auth digest alice:secret',
        settle,
        'B delete /app/job',
      ),
}
