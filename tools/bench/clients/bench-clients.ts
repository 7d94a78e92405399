/** `npm run bench -- clients`: client libraries under the same loads on the same server, in turn. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startContender } from '../contenders.js'
import { type BenchOptions, prepare as prepareLoads } from '../rounds.js'
import { warmUpServer } from '../run-generators.js'
import { clientLoads, type ClientName, clientNames, type ClientLoad } from './client-loads.js'
import { clientRow, type ClientRow, shown } from './client-table.js'
import { missing } from './installed-clients.js'
import { measure, prepare } from './measure-client.js'

/** The clients without a lock recipe. */
const lockless: readonly ClientName[] = ['node-zookeeper-client', 'zookeeper']

export async function benchClients(
  plan: BenchOptions,
  isAsked: (name: string) => boolean,
): Promise<ClientRow[]> {
  const { rounds, leadInMs: warmUpMs, measureMs, progress } = plan
  const loads = clientLoads.filter(({ name }) => isAsked(name))
  const clients: ClientName[] = []
  for (const name of clientNames) {
    const why = await missing(name, progress)
    if (why === undefined) clients.push(name)
    else progress(`without ${name}: ${why}`)
  }
  const values = new Map(loads.map((load) => [load, new Map<ClientName, number[]>()]))
  const folder = mkdtempSync(join(tmpdir(), 'zoospec-bench-'))
  // Otherwise the disk would be measured.
  const server = await startContender('zoospec', folder, ['forceSync=no'])
  try {
    await prepare(server.port)
    await prepareLoads(server.port)
    await warmUpServer(server, 'mixed', plan)
    for (let round = 0; round < rounds; round++)
      for (const load of loads)
        for (const client of round % 2 === 0 ? clients : clients.toReversed()) {
          if (!canDo(client, load)) continue
          const say = (result: string): void =>
            progress(`round ${round + 1}/${rounds}  ${load.name.padEnd(32)} ${client.padEnd(21)} ${result}`)
          try {
            const value = await measure(server.port, { client, load, warmUpMs, measureMs })
            const all = values.get(load)!
            all.set(client, [...(all.get(client) ?? []), value])
            say(shown(value, load))
          } catch (error) {
            say(`failed: ${(error as Error).message}`)
          }
        }
  } finally {
    await server.stop()
    rmSync(folder, { recursive: true, force: true })
  }
  return loads.map((load) => clientRow(load, values.get(load)!))
}

const canDo = (client: ClientName, { kind }: ClientLoad): boolean =>
  kind !== 'locks' || !lockless.includes(client)
