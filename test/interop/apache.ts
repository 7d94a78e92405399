/** Runs a release of Apache's server as a process, and fills and reads the whole tree of any server. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { openAcl } from '../../spec/vocabulary/index.js'
import type { Client } from '../../src/client/recording-client.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { statusOf } from '../../src/base/io/four-letter-words.js'
import { freePort } from '../../src/base/io/free-ports.js'
import { execCommand, ServerProcess } from '../../src/base/io/server-process.js'
import { root } from '../../tools/checkout.js'
import {
  apacheJars,
  type ApacheRelease,
  apacheReleases,
  currentRelease,
  isReleaseInstalled,
  loggerClassPath,
} from '../../tools/install/apache-releases.js'
import { newFolder, removeFolder } from '../support/folders.js'
import { create } from '../support/requests.js'
import type { TemporaryServer } from '../support/server.js'
import { findProgram } from '../support/find-program.js'

/** The release that tests run unless they name one: `APACHE=3.8.7 npm test` takes another. */
export const apacheRelease = chosenRelease(process.env.APACHE ?? currentRelease)

function chosenRelease(name: string): ApacheRelease {
  const release = apacheReleases.find((each) => each === name)
  if (release === undefined) throw new Error(`APACHE=${name}: choose one of ${apacheReleases.join(', ')}`)
  return release
}

/** Whether the release under test is this one, or a later one. */
export const isAtLeast = (release: ApacheRelease): boolean =>
  apacheReleases.indexOf(apacheRelease) >= apacheReleases.indexOf(release)

export const apacheClassPath = apacheJars(apacheRelease).join(':')
export const java = findProgram('java')

/** Written by `archive-classes.ts`. Java ignores one of other jars. */
export const classArchive = (release: ApacheRelease): string =>
  join(root, `node_modules/.cache/zoospec-apache-${release}.jsa`)

export const canRun = (...releases: readonly ApacheRelease[]): boolean =>
  releases.every(isReleaseInstalled) && existsSync(java)

export const isApacheInstalled = canRun(apacheRelease)

/** The server and the client of 3.9.6 refuse DIGEST-MD5 without this option. */
export const allowsDigestMd5 = '-Dzookeeper.fips-mode=false'

/** Options with which a server writes `zookeeper.log` into its folder. Without them it has no logger. */
export const logsToFile = ['-Dzookeeper.log.dir={dir}', '-Dzookeeper.root.logger=INFO,ROLLINGFILE']

/**
 * The command for {@link ServerProcess} and `--launch`.
 * @param options Java's, such as `-Dname=value`
 */
export function releaseCommand(release: ApacheRelease, ...options: readonly string[]): string {
  const archive = classArchive(release)
  const logger = options.includes(logsToFile[0]!) ? loggerClassPath(release) : []
  return execCommand(
    ...[java, '-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData'],
    // Most servers live for seconds, and compiling takes more than it saves.
    '-XX:CompileThresholdScaling=8',
    ...(existsSync(archive) ? [`-XX:SharedArchiveFile=${archive}`] : []),
    ...options,
    ...['-cp', [...apacheJars(release), ...logger].join(':')],
    ...['org.apache.zookeeper.server.quorum.QuorumPeerMain', '{config}'],
  )
}

/** {@link releaseCommand} for the release under test. */
export const apacheCommand = (...options: readonly string[]): string =>
  releaseCommand(apacheRelease, ...options)

/** Apache's server ended instead of serving. */
export class ApacheRefuses extends Error {}

/**
 * Starts Apache's server and waits until it serves.
 * @param dataDir a temporary folder by default @param settings lines of zoo.cfg @param options as in {@link apacheCommand}
 */
export async function startApache(
  dataDir?: string,
  settings: readonly string[] = [],
  options: readonly string[] = [],
  release = apacheRelease,
): Promise<TemporaryServer> {
  const port = await freePort()
  const folder = newFolder()
  const server = new ServerProcess({
    command: releaseCommand(release, ...options),
    folder,
    ...(dataDir === undefined ? {} : { dataFolder: dataDir }),
    settings: ['tickTime=2000', 'clientPortAddress=127.0.0.1', 'admin.enableServer=false', ...settings],
    clientPort: port,
  })
  const stop = async (): Promise<void> => {
    await server.stop()
    removeFolder(folder)
  }
  server.start()
  for (const until = Date.now() + 30_000; Date.now() < until; await sleep(50)) {
    if (!server.isRunning) break
    if ((await statusOf(port))?.mode !== undefined) return { port, stop }
  }
  const Failure = server.isRunning ? Error : ApacheRefuses
  await stop()
  throw new Failure(`Apache ZooKeeper does not serve: ${server.output}`)
}

/** Creates znodes of every kind below a path. */
export async function populate(port: number, name: string): Promise<void> {
  const client = await connectClient({ port })
  await client.request({ op: 'auth', authType: 0, scheme: 'digest', auth: Buffer.from('ann:secret') }, -4)
  const top = `/${name}`
  const anns = [{ perms: 31, id: { scheme: 'auth', id: '' } }]
  const large = Buffer.alloc(5000, 7)
  await client.request({ op: 'create', path: top, data: Buffer.from('ü'), acl: openAcl, flags: 0 })
  await client.request({ op: 'create2', path: `${top}/private`, data: large, acl: anns, flags: 0 })
  await client.request(create(`${top}/empty`))
  await client.request({
    op: 'createContainer',
    path: `${top}/container`,
    data: null,
    acl: openAcl,
    flags: 4,
  })
  await client.request({
    op: 'createTTL',
    path: `${top}/ttl`,
    data: null,
    acl: openAcl,
    flags: 5,
    ttl: 3_600_000n,
  })
  for (let i = 0; i < 5; i++) {
    await client.request(create(`${top}/s-`, 2, openAcl, Buffer.from(`${i}`)))
  }
  await client.request({ op: 'delete', path: `${top}/s-0000000005`, version: -1 })
  await client.request({ op: 'setData', path: top, data: Buffer.from('second'), version: 0 })
  await client.request({ op: 'setACL', path: `${top}/empty`, acl: anns, version: 0 })
  await client.request({
    op: 'multi',
    ops: [
      { op: 'create', path: `${top}/multi`, data: Buffer.from('m'), acl: openAcl, flags: 0 },
      { op: 'setData', path: `${top}/multi`, data: Buffer.from('n'), version: 0 },
      { op: 'check', path: top, version: 1 },
    ],
  })
  await client.request({ op: 'multi', ops: [{ op: 'check', path: top, version: 99 }] })
  await client.request({ op: 'delete', path: '/nowhere', version: -1 })
  await client.request({ op: 'setData', path: '/', data: Buffer.from(name), version: -1 })
  await client.request({ op: 'setACL', path: '/', acl: openAcl, version: -1 })
  await client.request({ op: 'create', path: `${top}/ephemeral`, data: large, acl: openAcl, flags: 1 })
  // Releases of Apache differ in WIRE-54 and FILES-22. Each must open what zoospec logs for these, with release=3.8.
  if (name.startsWith('zoospec')) {
    await client.request({ op: 'check', path: top, version: 1 })
    const part = { op: 'create2', path: `${top}/with-stat`, data: null, acl: openAcl, flags: 0 } as const
    await client.request({ op: 'multi', ops: [part] })
  }
  await client.close()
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

/** Waits until the client's server has applied all earlier writes. Apache's leader may answer `sync` sooner (SERVICE-33), but not a failing write. */
export async function catchUp(client: Client): Promise<void> {
  await client.request({ op: 'delete', path: '/absent', version: -1 })
}
