/** The compared servers: each is a process with its own data directory on the same disk, and the same `zoo.cfg`. */
import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { mkdirSync, openSync, closeSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import type { Client } from '../../src/client/recording-client.js'
import { connectClient, openClient } from '../../src/client/io/client-socket.js'
import { freePort } from '../../src/base/io/free-ports.js'
import { apacheJars, newestRelease, isReleaseInstalled, loggerClassPath } from '../install/apache-releases.js'

const cli = fileURLToPath(new URL('../../src/cli/main.js', import.meta.url))
const echo = fileURLToPath(new URL('./echo.js', import.meta.url))

export const hasApache = isReleaseInstalled(newestRelease)

export type ContenderName = 'apache' | 'zoospec'

/** The ports that a load connects to in turn, and the processes whose CPU time it is charged. */
export interface Servers {
  readonly ports: readonly number[]
  readonly pids: readonly number[]
}

/** A running server. */
export interface Contender extends Servers {
  readonly name: ContenderName
  readonly port: number
  /** Milliseconds from the process's start to the first answered request. */
  readonly startMs: number
  /** Resident memory in bytes; of a JVM after a full collection, if `jcmd` is there. */
  memory(): Promise<number>
  stop(): Promise<void>
}

/**
 * Starts a server on a folder (its data in `data`), and waits until it has answered a request.
 * @param settings additional lines of zoo.cfg
 * @param variables additional variables of its environment
 */
export async function startContender(
  name: ContenderName,
  folder: string,
  settings: readonly string[] = [],
  variables: Readonly<Record<string, string>> = {},
): Promise<Contender> {
  const port = await freePort()
  mkdirSync(folder, { recursive: true })
  const config = join(folder, 'zoo.cfg')
  writeFileSync(
    config,
    [
      'tickTime=2000',
      `dataDir=${join(folder, 'data')}`,
      `clientPort=${port}`,
      'clientPortAddress=127.0.0.1',
      'maxClientCnxns=0',
      'maxSessionTimeout=300000',
      // It would use a fixed port.
      'admin.enableServer=false',
      ...settings,
      '',
    ].join('\n'),
  )
  const [command, args] = name === 'apache' ? apache(folder, config) : zoospec(config)
  const output = openSync(join(folder, 'output.txt'), 'a')
  const began = performance.now()
  const env = { ...process.env, ...variables }
  const child = spawn(command, args, { stdio: ['ignore', output, output], cwd: folder, env })
  closeSync(output)
  await answered(child, port, join(folder, 'output.txt'))
  const startMs = performance.now() - began
  return {
    name,
    port,
    ports: [port],
    pids: [child.pid!],
    startMs,
    memory: () => residentAfterCollection(name, child.pid!),
    stop: () => end(child),
  }
}

/** As `zkServer.sh start` starts it, with JMX for this machine and a log file, but with the JVM's own limit of the heap. */
export function apache(folder: string, config: string): [string, string[]] {
  return [
    'java',
    [
      `-Dzookeeper.log.dir=${folder}`,
      '-XX:+HeapDumpOnOutOfMemoryError',
      '-XX:OnOutOfMemoryError=kill -9 %p',
      '-cp',
      [...apacheJars(newestRelease), ...loggerClassPath(newestRelease)].join(':'),
      '-Dcom.sun.management.jmxremote',
      '-Dcom.sun.management.jmxremote.local.only=true',
      'org.apache.zookeeper.server.quorum.QuorumPeerMain',
      config,
    ],
  ]
}

export function zoospec(config: string): [string, string[]] {
  return [process.execPath, [cli, 'serve', config]]
}

/** Starts the server that only echoes. */
export async function startEcho(): Promise<{ port: number; stop(): Promise<void> }> {
  const port = await freePort()
  const child = spawn(process.execPath, [echo, String(port)], { stdio: 'ignore' })
  for (let i = 0; i < 400; i++) {
    const client = await connectClient({ port }).catch(() => undefined)
    if (client !== undefined) {
      client.destroy()
      return { port, stop: () => end(child) }
    }
    await new Promise((resolve) => setTimeout(resolve, 10))
  }
  await end(child)
  throw new Error('the echo server did not start')
}

/**
 * Waits until a handshake and a request are answered. Attempts overlap, because Apache can lose a connection during its start
 * without ever answering.
 */
async function answered(child: ChildProcess, port: number, output: string): Promise<void> {
  let isGone = false
  child.once('exit', () => (isGone = true))
  child.once('error', () => (isGone = true))
  const tries = new Set<Client>()
  let isAnswered = false
  const attempt = async () => {
    const client = await openClient({ port })
    tries.add(client)
    await client.greet()
    await client.request({ op: 'exists', path: '/', watch: false })
    isAnswered = true
    await client.close()
    tries.delete(client)
  }
  while (!isAnswered) {
    if (isGone) throw new Error(`a server did not start:\n${readFileSync(output, 'utf8').slice(-2000)}`)
    const one = attempt().catch(() => {})
    await Promise.race([one, new Promise((resolve) => setTimeout(resolve, 20))])
    if (!isAnswered) await new Promise((resolve) => setTimeout(resolve, 5))
  }
  for (const client of tries) client.destroy()
}

export async function end(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return
  const gone = new Promise<void>((resolve) => child.once('exit', () => resolve()))
  const timer = setTimeout(() => child.kill('SIGKILL'), 10_000)
  child.kill('SIGTERM')
  await gone
  clearTimeout(timer)
}

/** Resident memory in bytes; of a JVM after a full collection, if `jcmd` is there. */
export async function residentAfterCollection(name: ContenderName, pid: number): Promise<number> {
  if (name === 'apache') {
    try {
      await promisify(execFile)('jcmd', [String(pid), 'GC.run'])
    } catch {
      // A JRE has no jcmd: its memory is measured without a collection.
    }
  }
  await new Promise((resolve) => setTimeout(resolve, 1000))
  const status = readFileSync(`/proc/${pid}/status`, 'utf8')
  return Number(/VmRSS:\s+(\d+) kB/.exec(status)?.[1] ?? Number.NaN) * 1024
}
