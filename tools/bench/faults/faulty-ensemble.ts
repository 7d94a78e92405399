/** An ensemble of processes in which each member's disk and links can fail. */
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { freeMembers, type Member, memberLine } from '../../../src/base/io/ensemble-processes.js'
import { statusOf } from '../../../src/base/io/four-letter-words.js'
import { ScratchFolder } from '../../../src/base/io/scratch-folder.js'
import { execCommand, ServerProcess } from '../../../src/base/io/server-process.js'
import { Relay } from '../../../test/support/relay.js'
import { apache, type ContenderName, zoospec } from '../contenders.js'
import { SlowDisk } from '../disks/slow-disk.js'

export interface Setup {
  readonly limits: readonly [tickTime: number, initLimit: number, syncLimit: number]
  /** Further lines of zoo.cfg. */
  readonly lines?: readonly string[]
  readonly voters?: number
  readonly observers?: number
  /** A relay accepts a connection that its target would refuse, so only faults of links use relays. */
  readonly isRelayed?: true
}

export interface FaultyMember {
  readonly port: number
  readonly quorumPort: number
  readonly process: ServerProcess
  readonly disk: SlowDisk
  /** The relays to the other members. A leader's packets are their answers. */
  readonly relays: readonly Relay[]
}

const startTimeout = 180_000
/** The loads are light, and optimizing compilers would take the processors from the other rows. */
const lightJvm = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC']

export class FaultyEnsemble {
  /** The first leader, its followers, then the observers. */
  readonly members: FaultyMember[] = []
  private readonly folder = new ScratchFolder('bench')
  private readonly resources: { close(): unknown }[] = []

  constructor(readonly name: ContenderName) {}

  get leader(): FaultyMember {
    return this.members[0]!
  }

  get last(): FaultyMember {
    return this.members.at(-1)!
  }

  /** Resolves when all members serve. */
  async start(setup: Setup): Promise<void> {
    const { members } = this
    const { voters = 3, observers = 0 } = setup
    const all = (await freeMembers(voters + observers)).map((each) => ({
      ...each,
      isObserver: each.sid > voters,
    }))
    for (const own of all) members.push(await this.launch(own, all, setup))
    for (const deadline = Date.now() + startTimeout; ; await sleep(500)) {
      const modes = await Promise.all(members.map(async ({ port }) => (await statusOf(port))?.mode))
      const missing = members[modes.indexOf(undefined)]
      if (missing === undefined) return void members.unshift(...members.splice(modes.indexOf('leader'), 1))
      if (Date.now() > deadline || !missing.process.isRunning)
        throw new Error(`${this.name}: a server did not start:\n${missing.process.output}`)
    }
  }

  /** Closes a client or a relay when the ensemble stops. */
  own<Resource extends { close(): unknown }>(resource: Resource): Resource {
    this.resources.push(resource)
    return resource
  }

  async stop(): Promise<void> {
    await Promise.all(this.members.map(({ process }) => process.kill()))
    await Promise.allSettled(this.resources.map((resource) => Promise.resolve(resource.close())))
    this.folder.remove()
  }

  private async launch(
    own: Member,
    all: readonly Member[],
    { limits, isRelayed, lines = [] }: Setup,
  ): Promise<FaultyMember> {
    const relays: Relay[] = []
    const relay = async (port: number): Promise<number> => {
      relays.push(this.own(await Relay.to(port)))
      return relays.at(-1)!.port
    }
    const settings = [
      ...['tickTime', 'initLimit', 'syncLimit'].map((key, at) => `${key}=${limits[at]}`),
      'clientPortAddress=127.0.0.1',
      'admin.enableServer=false',
      'standaloneEnabled=false',
      'maxSessionTimeout=300000',
      ...lines,
    ]
    for (const other of all) {
      const isDirect = other === own || isRelayed !== true
      const ports = isDirect
        ? {}
        : { quorum: await relay(other.quorum), election: await relay(other.election) }
      settings.push(memberLine({ ...other, ...ports }))
    }
    const folder = join(this.folder.path, String(own.sid))
    mkdirSync(folder)
    const disk = new SlowDisk(folder)
    const [program, args] = this.name === 'apache' ? apache('{dir}', '{config}') : zoospec('{config}')
    const process = new ServerProcess({
      command: execCommand(program, ...(this.name === 'apache' ? lightJvm : []), ...args),
      folder,
      settings,
      clientPort: own.client,
      sid: own.sid,
      variables: () => disk.variables,
    })
    process.start()
    return { port: own.client, quorumPort: own.quorum, process, disk, relays }
  }
}
