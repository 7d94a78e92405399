/** Starts ensembles of Apache's current release for the runs of advice, and checks what their servers have kept. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { ask } from '../../src/base/io/four-letter-words.js'
import type { Client } from '../../src/client/recording-client.js'
import { connectWhenReady } from '../../src/conform/suite/suite-sessions.js'
import { currentRelease } from '../../tools/install/apache-releases.js'
import { create } from '../support/requests.js'
import { until } from '../support/until.js'
import { catchUp } from './apache.js'
import { MixedEnsemble, type Settings } from './mixed-ensemble.js'
import type { ProcessEnsemble } from './process-ensemble.js'

export async function createEnsemble(
  t: ExecutionContext,
  size: number,
  settings?: Settings,
  options?: readonly string[],
) {
  const ensemble = await MixedEnsemble.of(Array(size).fill(currentRelease), settings, [], options)
  t.teardown(() => ensemble.stop())
  return ensemble
}

export const connect = (ensemble: ProcessEnsemble, sid: number): Promise<Client> =>
  connectWhenReady({ host: '127.0.0.1', port: ensemble.clientPort(sid) })

export async function start(ensemble: MixedEnsemble): Promise<void> {
  ensemble.startAll()
  if (ensemble.sids.length > 1) await ensemble.untilServing(...ensemble.sids)
  else await until('the server serves', async () => (await ensemble.mode(1)) === 'standalone')
}

export async function write(
  t: ExecutionContext,
  ensemble: ProcessEnsemble,
  sid: number,
  path: string,
): Promise<void> {
  const client = await connect(ensemble, sid)
  t.is((await client.request(create(path))).err, 0, path)
  await client.close()
}

export async function listNames(ensemble: ProcessEnsemble, sid: number): Promise<string[]> {
  const client = await connect(ensemble, sid)
  await catchUp(client)
  const { result } = await client.request({ op: 'getChildren', path: '/', watch: false })
  await client.close()
  return result?.op === 'getChildren' ? result.children.filter((name) => name !== 'zookeeper').sort() : []
}

/** Writes `/last`, restarts all servers, and expects it beside these names on each. */
export async function demandDurable(
  t: ExecutionContext,
  ensemble: MixedEnsemble,
  ...names: readonly string[]
): Promise<void> {
  await write(t, ensemble, 1, '/last')
  await ensemble.kill(...ensemble.sids)
  await start(ensemble)
  for (const sid of ensemble.sids)
    t.deepEqual(await listNames(ensemble, sid), [...names, 'last'].sort(), `server ${sid}`)
}

export const readMetric = async (ensemble: ProcessEnsemble, sid: number, name: string): Promise<number> =>
  Number(
    new RegExp(`^${name}\t(\\d+)$`, 'm').exec(
      await ask(ensemble.clientPort(sid), 'mntr', undefined, 30_000),
    )?.[1],
  )

export const filesFolder = (ensemble: ProcessEnsemble, sid: number): string =>
  join(ensemble.folder, String(sid), 'data/version-2')

export const hasLogged = (ensemble: ProcessEnsemble, sid: number, path: string): boolean =>
  readdirSync(filesFolder(ensemble, sid)).some(
    (name) => name.startsWith('log.') && readFileSync(join(filesFolder(ensemble, sid), name)).includes(path),
  )
