/**
 * A ZooKeeper client: `import { connect } from 'zoospec/client'`.
 *
 * {@link connect} returns a {@link Client}, which has all operations and recipes. They fail with a {@link ZooKeeperError}.
 * Monitoring tools can subscribe to `tracing:zookeeper:request` through `node:diagnostics_channel`.
 * @module
 */
import type { ConnectionOptions } from 'node:tls'
import { findKeyProblem } from '../../base/io/tls-options.js'
import type { ConnectOptions as OptionsOfAnyHost } from '../client-types.js'
import { checkedOptions } from '../connect-options.js'
import { readServers } from '../connection-string.js'
import { startClient } from '../start-client.js'
import type { Client } from '../recipes/client.js'
import { authenticationBy, type SaslOptions } from './client-authentication.js'
import { SocketHost } from './socket-host.js'

export type * from '../client-types.js'
export type { SaslKerberos, SaslOptions, SaslPassword } from './client-authentication.js'
export type { Held } from '../recipes/held.js'
export type { Counter, SettingCall } from '../recipes/counter.js'
export type { Lock, LockedCall } from '../recipes/lock.js'
export type { Member } from '../recipes/member.js'
export type { Item, Queue } from '../recipes/queue.js'
export type { Topic } from '../recipes/topic.js'
export type { Tree } from '../recipes/tree.js'
export type { RecipeClient } from '../recipes/recipe-client.js'
export { ZooKeeperError, type Effect, type ErrorDetails } from '../zookeeper-error.js'
export { Perms } from '../../../spec/vocabulary/records.js'
export type { Client, LockCall } from '../recipes/client.js'
export type { Contender } from '../recipes/read-contenders.js'

/** The options of {@link connect}. */
export interface ConnectOptions extends OptionsOfAnyHost {
  /** Options of Node's `tls.connect`, such as `ca`, `cert` and `key`; no TLS by default. */
  readonly tls?: ConnectionOptions
  /** How the client authenticates by SASL: `{ username, password }`, or `{ serverPrincipal: 'zookeeper/HOST' }` for Kerberos. */
  readonly sasl?: SaslOptions
}

/**
 * Opens a session on one of the servers. It retries until a server answers or the signal aborts.
 * @param servers addresses, and an optional chroot: `a:2181,b:2181/app`
 * @throws TypeError if the connection string or an option is invalid
 * @throws AuthFailed if the server rejects `auth` or `sasl`
 * @throws NoNode if the chroot doesn't exist
 * @throws NoAuth if the client has credentials or a chroot, and {@link Client.exists} is refused for its root
 * @throws SessionExpired if the `session` to continue has ended, or has another password
 * @throws SaslError if `sasl` needs Kerberos, which isn't installed
 * @example
 * ```js
 * import { connect } from 'zoospec/client'
 *
 * const client = await connect('127.0.0.1:2181', { signal: AbortSignal.timeout(60_000) })
 * console.log(client.state) // connected
 * await client.close()
 * ```
 */
export async function connect(servers: string, options: ConnectOptions = {}): Promise<Client> {
  const { addresses, chroot } = readServers(servers)
  const { sasl, tls } = checkedOptions(options)
  const keyProblem = tls && findKeyProblem({ ...tls })
  if (keyProblem) throw new TypeError(`connect: the option tls can't be used: ${keyProblem}`)
  const authentication = sasl ? await authenticationBy(sasl) : undefined
  const target = { servers: addresses.length, chroot, authentication }
  return startClient(new SocketHost(addresses, tls), target, options)
}
