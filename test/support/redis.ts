/** A Redis server on a free port, from the PATH. It keeps nothing on disk. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { isReached } from './sockets.js'

export const hasRedis = spawnSync('redis-server', ['--version'], { stdio: 'ignore' }).status === 0

export async function startRedis(port: number, flags: readonly string[] = []): Promise<ChildProcess> {
  const args = ['--port', String(port), '--bind', '127.0.0.1', '--save', '', '--appendonly', 'no', ...flags]
  const server = spawn('redis-server', args, { stdio: 'ignore' })
  await once(server, 'spawn')
  while (!(await isReached(port))) await sleep(50)
  return server
}
