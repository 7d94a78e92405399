/** What all ensembles of Apache's and zoospec's processes do: they wait for a leader, stop, and check their traces. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { service } from '../../spec/service/standard-service.js'
import type { Member } from '../../src/base/io/ensemble-processes.js'
import { statusOf } from '../../src/base/io/four-letter-words.js'
import { execCommand, type ServerProcess } from '../../src/base/io/server-process.js'
import { explain } from '../../src/compare/traces/format-rejection.js'
import { Coverage } from '../../src/compare/traces/rule-coverage.js'
import { TraceValidator } from '../../src/compare/traces/validate-trace.js'
import { cliPath } from '../support/cli.js'
import { newFolder, removeFolder } from '../support/folders.js'

/** The general time limit on a busy machine, in milliseconds. */
export const replyTimeout = 60_000

export class ProcessEnsemble {
  /** It has a folder for each server. */
  readonly folder = newFolder()
  protected readonly servers = new Map<number, ServerProcess>()
  private readonly traces: string[] = []

  protected constructor(protected readonly members: Member[]) {}

  clientPort(sid: number): number {
    return this.members[sid - 1]!.client
  }

  async kill(...sids: readonly number[]): Promise<void> {
    await Promise.all(sids.map(async (sid) => this.servers.get(sid)?.kill()))
  }

  /** Stops all servers and checks the traces of zoospec's. */
  async stop(): Promise<void> {
    await this.kill(...this.servers.keys())
    try {
      for (const file of this.traces) demandAccepted(file)
    } finally {
      removeFolder(this.folder)
    }
  }

  /** Undefined while the server doesn't serve. */
  async mode(sid: number): Promise<string | undefined> {
    return (await statusOf(this.clientPort(sid)))?.mode
  }

  /** Waits until these servers serve, and returns their leader. */
  async untilServing(...sids: readonly number[]): Promise<number> {
    for (const end = Date.now() + replyTimeout; ; await sleep(100)) {
      const modes = await Promise.all(sids.map((sid) => this.mode(sid)))
      const leader = sids[modes.indexOf('leader')]
      if (leader !== undefined && modes.every((mode) => mode !== undefined)) return leader
      if (Date.now() > end)
        throw new Error(`no leader among ${sids.join()}: ${modes.join()}; ${this.outputs()}`)
    }
  }

  /** The command of a zoospec server, with a new file for its trace. */
  protected tracedCommand(sid: number): string {
    const file = join(this.folder, `${sid}-${this.traces.length}.ndjson`)
    this.traces.push(file)
    return execCommand(process.execPath, cliPath, 'serve', '{config}', '--trace', file)
  }

  /** The end of a server's log. */
  outputOf(sid: number): string {
    return this.servers.get(sid)!.output
  }

  protected outputs(): string {
    return [...this.servers].map(([sid, { output }]) => `server ${sid}: ${output.slice(-600)}`).join('\n')
  }
}

/** Checks a server's trace. The last lines of one that was killed are missing, so the end proves nothing. */
function demandAccepted(file: string): void {
  if (!existsSync(file)) return // killed before it began
  const validator = new TraceValidator(service, new Coverage())
  for (const line of readFileSync(file, 'utf8').split('\n').slice(0, -1)) {
    const rejection = validator.read(line)?.rejection
    if (rejection !== undefined) throw new Error(`${file}: ${explain(rejection)}`)
  }
}
