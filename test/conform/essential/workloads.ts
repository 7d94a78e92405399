/**
 * Runs the recipes and caches of Curator and kazoo on a server, and says which of them break.
 *
 * A workload reads one line for each run: its timeout in milliseconds, the server's port, and the ports of relays to it.
 * It prints lines of fields, separated by tabs: `cut PORT` and `mend PORT` for a relay, `broken PART WHY`, and `done`.
 * If it has cleaned up and can run again, it then prints `idle`. Otherwise it exits.
 */
import { type ChildProcessWithoutNullStreams, execFile, spawn } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { promisify } from 'node:util'
import { root } from '../../../tools/checkout.js'
import { curatorJars } from '../../../tools/install/client-libraries.js'
import { curatorCommand, python } from '../../interop/stock.js'
import { newFolder, removeFolder } from '../../support/folders.js'
import { Relay } from '../../support/relay.js'
import { findProgram } from '../../support/find-program.js'

export type Library = 'Curator' | 'kazoo'

export interface BrokenPart {
  readonly library: Library
  readonly part: string
  readonly why: string
}

/** The keys of zoo.cfg that the server needs. Apache takes the last one as a property of Java. */
export const workloadSettings = {
  tickTime: 200,
  minSessionTimeout: 400,
  maxSessionTimeout: 40_000,
  'znode.container.checkIntervalMs': 200,
} as const

export const canRunWorkloads = curatorCommand !== undefined && python !== undefined

const sources = join(root, 'test/conform/essential')
/**
 * When no part has ended for this many milliseconds, the remaining ones are broken. A limit on the whole run would also count the
 * time that a cold JVM needs on a busy machine.
 */
const partTimeout = 25_000
/** For a workload that hangs, and reports nothing. */
const processTimeout = 600_000
/** Each part with an outage takes one. */
const relayCount = 10

export class Workloads {
  private readonly processes = new Set<WorkloadProcess>()

  private constructor(private readonly classes: string) {}

  static async start(): Promise<Workloads> {
    const classes = newFolder()
    const files = readdirSync(sources).filter((name) => name.endsWith('.java'))
    const options = ['-J-XX:TieredStopAtLevel=1', '-proc:none', '-cp', curatorJars.join(':'), '-d', classes]
    await promisify(execFile)(findProgram('javac'), [...options, ...files], { cwd: sources })
    return new Workloads(classes)
  }

  /** Calls may overlap. Rejects if a workload ends without a result. */
  async run(port: number): Promise<readonly BrokenPart[]> {
    const libraries = ['Curator', 'kazoo'] as const
    return (await Promise.all(libraries.map((each) => this.processFor(each).run(port)))).flat()
  }

  async stop(): Promise<void> {
    await Promise.all([...this.processes].map((each) => each.stop()))
    removeFolder(this.classes)
  }

  /** A warm JVM needs far less CPU. It serves one run at a time, so that a broken server can't disturb another run. */
  private processFor(library: Library): WorkloadProcess {
    const idle = [...this.processes].find((each) => each.library === library && each.isIdle)
    if (idle !== undefined) return idle
    const started = new WorkloadProcess(library, this.launch(library))
    this.processes.add(started)
    void started.ended.then(() => this.processes.delete(started))
    return started
  }

  private launch(library: Library): ChildProcessWithoutNullStreams {
    if (library === 'kazoo') return spawn(python!, ['-B', join(sources, 'kazoo_workload.py')])
    const options = ['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData']
    const classPath = [this.classes, ...curatorJars].join(':')
    return spawn(findProgram('java'), [...options, '-cp', classPath, 'CuratorWorkload'])
  }
}

class WorkloadProcess {
  isIdle = true
  readonly ended: Promise<unknown>
  private readonly lines: AsyncIterator<string>
  private errors = ''

  constructor(
    readonly library: Library,
    private readonly child: ChildProcessWithoutNullStreams,
  ) {
    this.ended = new Promise((resolve) => child.on('close', resolve))
    this.lines = createInterface(child.stdout)[Symbol.asyncIterator]()
    child.stderr.on('data', (bytes: Buffer) => (this.errors = (this.errors + bytes.toString()).slice(-4000)))
    child.stdin.on('error', () => {}) // the end of its output follows
  }

  async run(port: number): Promise<readonly BrokenPart[]> {
    this.isIdle = false
    const relays = await Promise.all(Array.from({ length: relayCount }, () => Relay.to(port)))
    const timer = setTimeout(() => void this.stop(), processTimeout)
    try {
      this.child.stdin.write(`${[partTimeout, port, ...relays.map((each) => each.port)].join(' ')}\n`)
      const broken = await this.follow(relays)
      this.isIdle = (await this.lines.next()).value === 'idle'
      if (!this.isIdle) await this.stop()
      return broken
    } finally {
      clearTimeout(timer)
      for (const relay of relays) relay.close()
    }
  }

  async stop(): Promise<void> {
    this.child.kill('SIGKILL')
    await this.ended
  }

  private async follow(relays: readonly Relay[]): Promise<readonly BrokenPart[]> {
    const broken: BrokenPart[] = []
    for (let line = await this.lines.next(); line.done !== true; line = await this.lines.next()) {
      const [word, subject = '', why = ''] = line.value.split('\t')
      if (word === 'done') return broken
      if (word === 'broken') broken.push({ library: this.library, part: subject, why })
      else if (word === 'cut' || word === 'mend') {
        const relay = relays.find((each) => each.port === Number(subject))!
        relay.isSilent = word === 'cut'
        relay.cut()
      } else throw new Error(`The workload of ${this.library} printed an unknown line: ${line.value}`)
    }
    throw new Error(`The workload of ${this.library} ended without a result: ${this.errors}`)
  }
}
