/** Provokes Apache's servers and its Java client, and returns the whole logs that they write. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { ExecutionContext } from 'ava'
import { freeMembers, memberLine } from '../../src/base/io/ensemble-processes.js'
import { ServerProcess } from '../../src/base/io/server-process.js'
import { apacheJars, type ApacheRelease, loggerClassPath } from '../../tools/install/apache-releases.js'
import { temporaryFolder } from '../support/folders.js'
import { java, logsToFile, populate, releaseCommand } from './apache.js'
import { MixedEnsemble } from './mixed-ensemble.js'
import { replyTimeout } from './process-ensemble.js'

function readLog(folder: string): string {
  const file = join(folder, 'zookeeper.log')
  return existsSync(file) ? readFileSync(file, 'utf8') : ''
}

async function untilLogged(folder: string, text: string): Promise<void> {
  for (const end = Date.now() + replyTimeout; !readLog(folder).includes(text); await sleep(50))
    if (Date.now() > end) throw new Error(`"${text}" is not in this log:\n${readLog(folder)}`)
}

export interface Mistake {
  readonly isMember?: true
  /** The last lines of zoo.cfg. */
  readonly settings?: readonly string[]
  /** Files of the server's folder. `null` removes one. */
  readonly files?: Readonly<Record<string, string | null>>
  readonly takenPort?: 'client' | 'election' | 'admin'
}

/** The log of a server that exits because of a mistake. */
export async function failToStart(
  t: ExecutionContext,
  release: ApacheRelease,
  { isMember, settings = [], files = {}, takenPort }: Mistake,
): Promise<string> {
  const folder = temporaryFolder(t)
  const members = await freeMembers(3)
  const ports = { ...members[0]!, admin: members[1]!.client }
  if (takenPort !== undefined) {
    const holder = createServer().listen(ports[takenPort], '127.0.0.1')
    t.teardown(() => void holder.close())
    await once(holder, 'listening')
  }
  const server = new ServerProcess({
    command: releaseCommand(release, ...logsToFile),
    folder,
    settings: [
      ...['tickTime=1000', 'initLimit=5', 'syncLimit=2', 'clientPortAddress=127.0.0.1'],
      `admin.enableServer=${takenPort === 'admin'}`,
      ...['admin.serverAddress=127.0.0.1', `admin.serverPort=${ports.admin}`],
      ...(isMember ? members.map(memberLine) : []),
      ...settings,
    ],
    clientPort: ports.client,
    sid: 1,
  })
  for (const [name, content] of Object.entries(files)) {
    const file = join(folder, name)
    mkdirSync(dirname(file), { recursive: true })
    if (content === null) rmSync(file)
    else writeFileSync(file, content)
  }
  server.start()
  try {
    await untilLogged(folder, 'Exiting JVM with code')
  } finally {
    await server.kill()
  }
  return readLog(folder)
}

/** The logs of three members that lose a follower, and then their leader. */
export async function failOver(t: ExecutionContext, release: ApacheRelease): Promise<string> {
  const ensemble = await MixedEnsemble.of([release, release, release], [], [], logsToFile)
  t.teardown(() => ensemble.stop())
  const folderOf = (sid: number) => join(ensemble.folder, String(sid))
  ensemble.start(1)
  ensemble.start(2)
  const leader = await ensemble.untilServing(1, 2)
  const follower = 3 - leader
  await populate(ensemble.clientPort(follower), 'a')
  ensemble.start(3)
  await ensemble.untilServing(1, 2, 3)
  await ensemble.kill(3)
  await untilLogged(folderOf(leader), 'GOODBYE')
  await ensemble.kill(leader)
  // A slow first election may have timed out already, so that line alone doesn't show the failover.
  await untilLogged(folderOf(follower), 'Exception when following the leader')
  await untilLogged(folderOf(follower), 'Notification time out')
  await ensemble.kill(follower)
  return ensemble.sids.map((sid) => readLog(folderOf(sid))).join('')
}

/** The logs of a client and its standalone server, which freezes until the client has lost its session. */
export async function loseSession(
  t: ExecutionContext,
  release: ApacheRelease,
): Promise<{ client: string; server: string }> {
  const [folder, clientFolder] = [temporaryFolder(t), temporaryFolder(t)]
  const port = (await freeMembers(1))[0]!.client
  const server = new ServerProcess({
    command: releaseCommand(release, ...logsToFile),
    folder,
    settings: ['tickTime=500', 'clientPortAddress=127.0.0.1', 'admin.enableServer=false'],
    clientPort: port,
  })
  const startClient = () => {
    const child = spawn(
      java,
      [
        ...['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'],
        ...logsToFile.map((option) => option.replace('{dir}', clientFolder)),
        ...['-cp', [...apacheJars(release), ...loggerClassPath(release)].join(':')],
        ...['org.apache.zookeeper.ZooKeeperMain', '-server', `127.0.0.1:${port}`, '-timeout', '3000'],
      ],
      { stdio: ['pipe', 'ignore', 'ignore'] },
    )
    t.teardown(() => void child.kill('SIGKILL'))
    return child
  }
  t.teardown(() => server.kill())
  server.start()
  await untilLogged(folder, 'checkIntervalMs')
  const client = startClient()
  await untilLogged(clientFolder, 'Session establishment complete')
  server.pause()
  await untilLogged(clientFolder, 'Client session timed out')
  client.kill('SIGSTOP')
  server.resume()
  await untilLogged(folder, 'Expiring session')
  client.kill('SIGCONT')
  await untilLogged(clientFolder, 'EventThread shut down')
  await server.kill()
  return { client: readLog(clientFolder), server: readLog(folder) }
}
