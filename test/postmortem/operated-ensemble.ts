/** Simulated servers whose folders and settings an operator can change, with clients that note each acknowledged write. */
import { openAcl, type Request } from '../../spec/vocabulary/index.js'
import { type Logger, silent } from '../../src/base/platform/logger.js'
import { Random } from '../../src/base/random/random.js'
import type { Client } from '../../src/client/recording-client.js'
import type { ServerFiles } from '../../src/postmortem/files/server-files.js'
import { readLine } from '../../src/postmortem/server-logs/read-line.js'
import { emptyLog } from '../../src/postmortem/server-logs/server-log.js'
import { readConfig } from '../../src/server/config/read-config.js'
import type { ServerCore } from '../../src/server/core.js'
import type { Server } from '../../src/server/server.js'
import { foldersOf } from '../../src/server/storage/folders.js'
import { sorted } from '../../src/server/storage/names.js'
import { historyFileNames } from '../../src/server/storage/stored-history.js'
import { configFile } from '../../src/simulate/ensemble/config-file.js'
import { SimulatedDisk } from '../../src/simulate/simulated-disk.js'
import { hostOf, SimulatedMachines } from '../support/simulation/simulated-machines.js'

/** All that a stopped machine has. */
export interface Image {
  myid: number
  /** The members in its zoo.cfg; none for a standalone server. */
  listed: readonly number[]
  dataLogDir: string | undefined
  /** By path. */
  files: Map<string, Buffer>
  /** The server's own log. */
  lines: string[]
}

interface Process {
  readonly core: ServerCore | undefined
  readonly isLeader: boolean
  kill(): void
}

export class Machine {
  readonly host: string
  readonly dataDir: string
  process: Process | undefined
  /** Why its last server has ended by itself. */
  failure: string | undefined
  private disk: SimulatedDisk | undefined

  constructor(
    readonly number: number,
    private stopped: Image,
    private readonly ensemble: OperatedEnsemble,
  ) {
    this.host = hostOf(number)
    this.dataDir = `/zk${number}/data`
  }

  /** A copy of this moment. */
  get image(): Image {
    const files = this.disk === undefined ? new Map(this.stopped.files) : filesBelow(this.disk, '/zk')
    return { ...this.stopped, files, lines: [...this.stopped.lines] }
  }

  get folders() {
    return foldersOf(this.dataDir, this.stopped.dataLogDir ?? null)
  }

  /** Kills its server. @returns what the next start finds, to be changed */
  stop(): Image {
    this.process?.kill()
    this.stopped = this.image
    this.process = this.disk = undefined
    return this.stopped
  }

  /** ELECTION-22: creates the file `initialize`, which counts at the next start. */
  declareNew(): void {
    this.stop().files.set(`${this.dataDir}/initialize`, Buffer.alloc(0))
  }

  start(): void {
    if (this.process !== undefined) return
    this.failure = undefined
    if (this.ensemble.isCareless) this.declareNew()
    // Without its history, a server starts on any files, and follows any leader, as Apache's servers do.
    for (const name of historyFileNames) this.stopped.files.delete(`${this.folders.snapshots}/${name}`)
    const disk = (this.disk = diskOf(this.stopped.files))
    disk.makeFolder(this.folders.logs)
    const { config, ensemble } = readConfig(this.configuration, 'zoo.cfg')
    const { network, random, ahead } = this.ensemble
    const settings = { ...config, purgeInterval: 1 / 1800 }
    const write = (fields: object, msg: string) => {
      const time = 1_700_000_000_000 + ahead + Math.floor(network.queue.now)
      if (this.disk === disk) this.stopped.lines.push(JSON.stringify({ time, ...fields, msg }))
    }
    const logger: Logger = { ...silent, info: write, warn: write }
    const failed = (error: unknown) => {
      if (this.disk !== disk) return
      this.stop()
      this.failure = String(error)
    }
    if (ensemble === undefined) return this.startStandalone(disk, settings, logger, failed)
    const sid = BigInt(this.stopped.myid)
    if (!ensemble.members.has(sid)) return failed('its list of members lacks its myid')
    const member = this.ensemble.install(this.number, {
      sid,
      random,
      ensemble,
      logger,
      config: settings,
      failed: (_, error) => failed(error),
    })
    member.disk = disk
    member.clockError.ahead = ahead
    this.process = {
      get core() {
        return member.server?.core
      },
      get isLeader() {
        return member.server?.mode === 'leading'
      },
      kill: () => member.crash('kill'),
    }
    member.start()
  }

  /** Removes its own log, and the files that no start reads. */
  archive(): void {
    const { snapshots, logs } = this.folders
    this.stopped.lines = []
    for (const path of this.image.files.keys()) {
      const folder = path.slice(0, path.lastIndexOf('/'))
      if (folder !== logs && folder !== snapshots) this.disk?.remove(path)
    }
  }

  /** What `postmortem` finds in a copy of its folders. */
  copy(name: string, hasLog: boolean): ServerFiles {
    const { files, lines, myid } = this.image
    const { snapshots, logs } = this.folders
    const disk = diskOf(files)
    for (const folder of [snapshots, logs]) disk.makeFolder(folder)
    const unusedLogs = [
      ...new Set([...files.keys()].flatMap((path) => /^.*version-2(?=\/)/.exec(path) ?? [])),
    ]
      .filter((folder) => folder !== logs)
      .filter((folder) => sorted('log', disk.list(folder)).length > 0)
    const log = hasLog ? emptyLog() : undefined
    if (log !== undefined) for (const line of lines) readLine(log, line)
    const { configuration } = this
    return { name, sid: String(myid), disk, snapshots, logs, unusedLogs, configuration, log }
  }

  private get configuration(): string {
    const { listed, dataLogDir } = this.stopped
    const keys = { dataDir: this.dataDir, snapCount: this.ensemble.snapCount, preAllocSize: 4 }
    return configFile(listed, Infinity, {
      ...keys,
      commitLogCount: 20,
      'znode.container.checkIntervalMs': 60_000,
      ...(dataLogDir === undefined ? {} : { dataLogDir }),
    })
  }

  private startStandalone(
    disk: SimulatedDisk,
    config: Server['config'],
    logger: Logger,
    failed: (error: unknown) => void,
  ): void {
    const { random, ahead } = this.ensemble
    const { server, kill } = this.ensemble.installStandalone(this.number, disk, config, {
      logger,
      ahead,
      random,
    })
    this.process = {
      get core() {
        return server.core
      },
      isLeader: true,
      kill,
    }
    logger.info({}, 'server starts')
    server.start().catch(failed)
    server.stopped.catch(failed)
  }
}

export function diskOf(files: Image['files']): SimulatedDisk {
  const disk = new SimulatedDisk()
  for (const [path, bytes] of files) {
    disk.makeFolder(path.slice(0, path.lastIndexOf('/')))
    disk.create(path).append(bytes)
  }
  return disk
}

const filesBelow = (disk: SimulatedDisk, start: string): Image['files'] =>
  new Map([...disk.paths].filter((path) => path.startsWith(start)).map((path) => [path, disk.read(path)]))

/** A write is named by its znode and the version that it gives it. Each znode is created once, and changed once at most. */
export const writeOf = (path: string, version: number): string => `${path}@${version}`

export class OperatedEnsemble extends SimulatedMachines {
  /** Whether each start declares its server to be new, so that empty servers vote as Apache's do. */
  isCareless = true
  readonly random: Random
  readonly machines: readonly Machine[]
  readonly snapCount: number
  readonly acknowledged = new Set<string>()
  private isWriting = false
  private created = 0
  private readonly unchanged: string[] = []

  /** @param ahead milliseconds by which all its clocks are ahead */
  constructor(
    private readonly seed: number,
    images: readonly Image[],
    readonly ahead = 0,
  ) {
    super(new Random(seed, 2))
    this.random = new Random(seed, 7)
    this.snapCount = this.random.pick([10, 24, 200])
    this.machines = images.map((image, at) => new Machine(at + 1, image, this))
  }

  /** Whether all servers serve, under one leader. */
  get isServing(): boolean {
    const all = this.machines.map(({ process }) => process)
    return all.every((each) => each?.core !== undefined) && all.filter((each) => each!.isLeader).length === 1
  }

  startClients(): void {
    this.isWriting = true
    for (const name of ['client1', 'client2']) void this.keepWriting(name)
  }

  stopClients(): void {
    this.isWriting = false
  }

  private async keepWriting(name: string): Promise<void> {
    const { queue, random } = this
    const pause = (max: number) => new Promise<void>((done) => queue.after(random.below(max), done))
    for (await pause(200); this.isWriting; await pause(200)) {
      let client: Client | undefined
      try {
        const own = (client = await this.connect(random.pick(this.machines).number, {
          from: name,
          timeout: 300,
        }))
        queue.after(500 + random.below(4000), () => own.destroy())
        await own.greet({ timeOut: 2000 })
        for (; this.isWriting; await pause(300)) await this.write(own)
      } catch {
        // The server doesn't serve, or the connection has ended.
      }
      client?.destroy()
    }
  }

  private async write(client: Client): Promise<void> {
    const earlier = this.random.below(4) === 0 ? this.unchanged.shift() : undefined
    const path = earlier ?? `/w${this.seed}-${++this.created}`
    const data = Buffer.from(writeOf(path, earlier === undefined ? 0 : 1))
    const request: Request =
      earlier === undefined
        ? { op: 'create', path, data, acl: openAcl, flags: 0 }
        : { op: 'setData', path, data, version: 0 }
    if ((await client.request(request)).err !== 0) return
    this.acknowledged.add(data.toString())
    if (earlier === undefined) this.unchanged.push(path)
  }
}

/** Machines that have never run. */
export function newImages(count: number, hasLogDir: boolean): Image[] {
  const listed = Array.from({ length: count }, (_, at) => at + 1)
  return listed.map((myid) => ({
    myid,
    listed,
    files: new Map(),
    lines: [],
    dataLogDir: hasLogDir ? `/zk${myid}/datalog` : undefined,
  }))
}
