/**
 * A ZooKeeper client: `import { connect } from 'zoospec/client'`.
 * @module
 */
import type { ConnectionOptions } from 'node:tls'
import type { ConnectOptions as OptionsOfAnyHost } from '../client/client-types.js'
import { checkedOptions } from '../client/connect-options.js'
import { readServers } from '../client/connection-string.js'
import { startClient } from '../client/start-client.js'
import type { Client } from '../client/recipes/client.js'
import { authenticationBy, type SaslOptions } from './client-authentication.js'
import { SocketHost } from './socket-host.js'

export type * from '../client/client-types.js'
export type { SaslKerberos, SaslOptions, SaslPassword } from './client-authentication.js'
export type { Held } from '../client/recipes/held.js'
export type { Counter, SettingCall } from '../client/recipes/counter.js'
export type { Lock, LockedCall } from '../client/recipes/lock.js'
export type { Member } from '../client/recipes/member.js'
export type { Item, Queue } from '../client/recipes/queue.js'
export type { Topic } from '../client/recipes/topic.js'
export type { Tree } from '../client/recipes/tree.js'
export type { RecipeClient } from '../client/recipes/recipe-client.js'
export { ZooKeeperError, type Effect, type ErrorDetails } from '../client/zookeeper-error.js'
export { Perms } from '../../spec/vocabulary/records.js'
export type { Client, LockCall } from '../client/recipes/client.js'
export type { Contender } from '../client/recipes/read-contenders.js'

export interface ConnectOptions extends OptionsOfAnyHost {
  /** Options of Node's `tls.connect`, such as `ca`, `cert` and `key`; no TLS by default. */
  readonly tls?: ConnectionOptions
  /** How the client authenticates by SASL: `{ username, password }`, or `{ serverPrincipal: 'zookeeper/HOST' }` for Kerberos. */
  readonly sasl?: SaslOptions
}

/**
 * Connects to one of several servers: `a:2181,b:2181/chroot`. Resolves when the session is open, and tries until the signal aborts.
 * @throws TypeError if the servers or an option can't be read
 */
export async function connect(servers: string, options: ConnectOptions = {}): Promise<Client> {
  const { addresses, chroot } = readServers(servers)
  const { sasl, tls } = checkedOptions(options)
  const authentication = sasl ? await authenticationBy(sasl) : undefined
  const target = { servers: addresses.length, chroot, authentication }
  return startClient(new SocketHost(addresses, tls), target, options)
}
