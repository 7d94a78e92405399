/** Runs Apache's server, as Debian packages it, as a process, and reads the whole tree of any server. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Client } from '../../src/client/recording-client.js'
import { connectClient } from '../../src/runtime/client-socket.js'
import { statusOf } from '../../src/runtime/four-letter-words.js'
import { freePort } from '../../src/runtime/free-ports.js'
import { execCommand, ServerProcess } from '../../src/runtime/server-process.js'

export const apacheJar = '/usr/share/java/zookeeper.jar'
/** Its admin server needs it. */
export const servletJar = '/usr/share/java/servlet-api.jar'
/** The parts of Netty that TLS needs, and that Debian's package leaves out. */
const nettyJars = ['codec', 'resolver'].map((part) => `/usr/share/java/netty-${part}.jar`)
export const apacheClassPath = [apacheJar, ...nettyJars, servletJar].join(':')
export const java = '/usr/bin/java'
/** Written by `archive-classes.ts`. Java ignores one of other jars. */
export const classArchive = join(import.meta.dirname, '../../../node_modules/.cache/zoospec-apache.jsa')

export const isApacheInstalled = existsSync(apacheJar) && existsSync(java)

/** Options with which a server writes `zookeeper.log` into its folder. Debian's package has no logger in its class path. */
export const logsToFile = ['-Dzookeeper.log.dir={dir}', '-Dzookeeper.root.logger=INFO,ROLLINGFILE']
const logger = ':/etc/zookeeper/conf:/usr/share/java/slf4j-log4j12.jar:/usr/share/java/log4j-1.2.jar'

/**
 * The command for {@link ServerProcess} and `--launch`.
 * @param options Java's, such as `-Dname=value`
 */
export const apacheCommand = (...options: readonly string[]): string =>
  execCommand(
    ...[java, '-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData'],
    // Most servers live for seconds, and compiling takes more than it saves.
    '-XX:CompileThresholdScaling=8',
    ...(existsSync(classArchive) ? [`-XX:SharedArchiveFile=${classArchive}`] : []),
    ...options,
    ...[
      '-cp',
      apacheClassPath + (options.includes(logsToFile[0]!) ? logger : ''),
      'org.apache.zookeeper.server.quorum.QuorumPeerMain',
      '{config}',
    ],
  )

/** Apache's server ended instead of serving. */
export class ApacheRefuses extends Error {}

export interface Apache {
  readonly port: number
  stop(): Promise<void>
}

/**
 * Starts Apache's server and waits until it serves.
 * @param dataDir a temporary folder by default @param settings lines of zoo.cfg @param options as in {@link apacheCommand}
 */
export async function startApache(
  dataDir?: string,
  settings: readonly string[] = [],
  options: readonly string[] = [],
): Promise<Apache> {
  const port = await freePort()
  const folder = mkdtempSync(join(tmpdir(), 'zoospec-apache-'))
  const server = new ServerProcess({
    command: apacheCommand(...options),
    folder,
    ...(dataDir === undefined ? {} : { dataFolder: dataDir }),
    settings: ['tickTime=2000', 'clientPortAddress=127.0.0.1', 'admin.enableServer=false', ...settings],
    clientPort: port,
  })
  const stop = async (): Promise<void> => {
    await server.stop()
    rmSync(folder, { recursive: true, force: true })
  }
  server.start()
  for (const until = Date.now() + 30_000; Date.now() < until; await sleep(50)) {
    if (!server.isRunning) break
    if ((await statusOf(port))?.mode !== undefined) return { port, stop }
  }
  await stop()
  throw new ApacheRefuses(`Apache ZooKeeper does not serve: ${server.output}`)
}

/** Every znode of a server with its data, Stat and ACL. */
export async function wholeTree(port: number): Promise<Record<string, unknown>> {
  const client = await connectClient({ port })
  const auth = Buffer.from('ann:secret')
  await client.request({ op: 'auth', authType: 0, scheme: 'digest', auth }, -4)
  const tree: Record<string, unknown> = {}
  await walk(client, '/', tree)
  await client.close()
  return tree
}

async function walk(client: Client, path: string, tree: Record<string, unknown>): Promise<void> {
  const data = await client.request({ op: 'getData', path, watch: false })
  const acl = await client.request({ op: 'getACL', path })
  const children = await client.request({ op: 'getChildren', path, watch: false })
  tree[path] = [data.err, data.result, acl.err, acl.result]
  if (children.result?.op !== 'getChildren') return
  for (const name of [...children.result.children].sort()) {
    await walk(client, path === '/' ? `/${name}` : `${path}/${name}`, tree)
  }
}
