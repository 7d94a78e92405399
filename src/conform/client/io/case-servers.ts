/** Starts the embedded servers of one client case for `client-stage.ts`, and reads their transaction logs for the test oracle. */
import { cpSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { silent } from '../../../base/platform/logger.js'
import { type EmbeddedServer, startServer } from '../../../server/io/embedded-server.js'
import { freeMembers, memberLine } from '../../../base/io/ensemble-processes.js'
import { startMember } from '../../../server/io/member.js'
import { ScratchFolder } from '../../../base/io/scratch-folder.js'
import { readConfig } from '../../../server/config/read-config.js'
import type { Transaction } from '../../../core/tree/txn.js'
import { FileDisk } from '../../../server/io/disk/file-disk.js'
import { readLog } from '../../../server/storage/log/log-reader.js'
import { sorted, versionFolder } from '../../../server/storage/names.js'
import { waitUntil } from '../../suite/wait-until.js'

/** Sessions end when a case says so, however busy the machine is. The proxies tell clients a shorter timeout. */
const keys = { minSessionTimeout: 600_000, maxSessionTimeout: 600_000, maxClientCnxns: 0, preAllocSize: 64 }

export class CaseServers {
  private readonly folder = new ScratchFolder('conform-client')
  private readonly running: { stop(): Promise<void> }[] = []

  /** @returns the path of a new file that ends with the case */
  file(name: string, text: string): string {
    const path = join(this.folder.path, name)
    writeFileSync(path, text)
    return path
  }

  /** @param more keys of zoo.cfg */
  async standalone(more: Readonly<Record<string, string>> = {}): Promise<EmbeddedServer> {
    const server = await startServer({ config: { ...keys, ...more } })
    this.running.push(server)
    return server
  }

  /** A member whose two partners never run, with a copy of a server's data. It serves reads when this resolves. */
  async readOnly({ dataDir: original }: EmbeddedServer): Promise<{ readonly port: number }> {
    const dataDir = join(this.folder.path, 'read-only')
    cpSync(join(original, 'version-2'), join(dataDir, 'version-2'), {
      recursive: true,
      filter: (file) => !file.endsWith('.lock'),
    })
    const lines = [
      ...Object.entries(keys).map(([key, value]) => `${key}=${value}`),
      ...['tickTime=500', 'initLimit=10', 'syncLimit=5', 'readonlymode.enabled=true', 'dataDir=.'],
      ...['clientPort=0', 'clientPortAddress=127.0.0.1'],
      ...(await freeMembers(3)).map(memberLine),
    ]
    const { config, ensemble } = readConfig(lines.join('\n'), 'zoo.cfg')
    const member = await startMember({
      config: { ...config, dataDir },
      ensemble: ensemble!,
      sid: 1n,
      logger: silent,
    })
    this.running.push(member)
    if ((await waitUntil(() => member.readOnly, 60_000)) === undefined)
      throw new Error('the member without a quorum does not become read-only')
    return member
  }

  async stop(): Promise<void> {
    await Promise.all(this.running.map((server) => server.stop()))
    this.folder.remove()
  }
}

/** All transactions of a server, in order. A server logs a write before it tells any client of it. */
export function readTransactions({ dataDir }: EmbeddedServer): readonly Transaction[] {
  const [disk, folder] = [new FileDisk(), join(dataDir, versionFolder)]
  const transactions: Transaction[] = []
  for (const { name } of sorted('log', disk.list(folder)))
    readLog(disk, join(folder, name), (log) => {
      if (!log.header()) return
      for (let found = log.next(-1n); found.kind === 'record'; found = log.next(-1n))
        transactions.push(found.transaction)
    })
  return transactions
}
