/** A Redis server on a free port, from Debian's package. It keeps nothing on disk. */
import { type ChildProcess, spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { isReached } from './sockets.js'

export const hasRedis = existsSync('/usr/bin/redis-server')

export async function startRedis(port: number, flags: readonly string[] = []): Promise<ChildProcess> {
  const args = ['--port', String(port), '--bind', '127.0.0.1', '--save', '', '--appendonly', 'no', ...flags]
  const server = spawn('/usr/bin/redis-server', args, { stdio: 'ignore' })
  while (!(await isReached(port))) await sleep(50)
  return server
}
