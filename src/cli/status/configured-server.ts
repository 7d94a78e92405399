/** Finds the addresses that `zoospec status` probes, from a `zoo.cfg` or a container's environment variables. */
import { resolve } from 'node:path'
import type { ConnectionOptions } from 'node:tls'
import { addressText } from '../../base/platform/connect-first.js'
import { silent } from '../../base/platform/logger.js'
import { findOwnLine, listsOnDisk } from '../../server/io/disk/configuration-files.js'
import { readSid } from '../../server/io/member.js'
import type { ProbedPort } from '../../server/io/probe/probe-port.js'
import { TlsContext } from '../../server/io/tls/tls-context.js'
import { dropUnnamedPort, takeClientAddress } from '../../server/config/client-addresses.js'
import { adminPortOf, hasAdmin, type ServerConfig } from '../../server/config/config.js'
import { ConfigError } from '../../server/config/config-error.js'
import type { Environment } from '../../server/config/environment/environment.js'
import type { ReadConfig } from '../../server/config/read-config.js'
import type { TlsSettings } from '../../base/tls/tls-settings.js'
import { serverSettings } from '../serve/server-settings.js'
import { foldersOf } from '../../server/storage/folders.js'

export interface ConfiguredServer {
  /** The client port, or the reason why the settings don't determine it. */
  readonly port: ProbedPort | { readonly unknown: string }
  /** Its admin server; undefined if there is none, or none with a known port. */
  readonly admin: { readonly commands: string; readonly tls: ConnectionOptions } | undefined
  /** The folder of the snapshots, in the form in which the admin server reports it. */
  readonly dataDir: string
}

/** @param file undefined for the container's variables. Throws {@link ConfigError}. */
export async function configuredServer(
  file: string | undefined,
  environment: Environment,
): Promise<ConfiguredServer> {
  const read = serverSettings(file, environment)
  const { config } = read
  return {
    port: await clientPort(read, file),
    admin: await adminOf(config),
    dataDir: foldersOf(resolve(config.dataDir), null).snapshots,
  }
}

async function clientPort(read: ReadConfig, file: string | undefined): Promise<ConfiguredServer['port']> {
  const { config, places } = read
  try {
    takeOwnLine(read, file)
  } catch (error) {
    // A reconfig may have removed its line, and the server goes on as a follower without a vote.
    if (error instanceof ConfigError) return { unknown: error.message }
    throw error
  }
  const isPlain = config.clientPort !== null
  const key = isPlain ? 'clientPort' : 'secureClientPort'
  const port = config[key]!
  if (port === 0)
    return {
      unknown: `${places.get(key) ?? key}: ${key} is 0, so the server has chosen a free port; expected the port that its log names: zoospec status PORT`,
    }
  return {
    host: reachable(config[`${key}Address`]),
    port,
    kind: isPlain ? 'plain' : 'secure',
    tls: isPlain ? {} : await ownCertificate(config.tls),
  }
}

/** Copies the client ports of the member's `server.N` line into `config`. N is in `myid`, which may be unreadable. */
function takeOwnLine({ config, ensemble, membersFile, places }: ReadConfig, file: string | undefined): void {
  if (ensemble === undefined) return
  const dataDir = resolve(config.dataDir)
  let sid: bigint
  try {
    sid = readSid(dataDir, ensemble, membersFile, file)
  } catch (error) {
    if (!places.has('clientPort') && !places.has('secureClientPort')) throw error
    dropUnnamedPort(config, places)
    return
  }
  const name = `server.${sid}`
  const place = places.get(name) ?? membersFile
  takeClientAddress(config, { name, place, ...findOwnLine(sid, ensemble, file, dataDir)! }, places)
  // A reconfig may have moved the ports, and the data directory has the newer line.
  const { active } = listsOnDisk(sid, ensemble, file, config, silent).decide()
  const moved = active === ensemble ? undefined : active.members.get(sid)
  if (moved?.client !== undefined || moved?.secureClient !== undefined)
    takeClientAddress(config, { name, place, ...moved }, new Map())
}

export async function adminOf(config: ServerConfig): Promise<ConfiguredServer['admin']> {
  const { adminAddress, adminCommandUrl, adminForceHttps, quorumTls } = config
  const port = adminPortOf(config)
  if (!hasAdmin(config) || port === 0) return undefined
  const address = addressText({ host: reachable(adminAddress), port })
  const origin = `${adminForceHttps ? 'https' : 'http'}://${address}`
  return {
    commands: `${origin}${adminCommandUrl}`,
    tls: adminForceHttps ? await ownCertificate(quorumTls) : {},
  }
}

/** The server's own certificate, for a port that demands one. Without it a probe still finds out whether the server is alive. */
async function ownCertificate(settings: TlsSettings): Promise<ConnectionOptions> {
  try {
    return (await TlsContext.load(settings, silent)).clientOptions('localhost')
  } catch {
    return {}
  }
}

/** The host to connect to for a listening address: a wildcard becomes the loopback address. */
function reachable(host: string | null): string {
  if (host === null || host === '0.0.0.0') return '127.0.0.1'
  return host === '::' ? '::1' : host
}
