/**
 * Reserves loopback ports for processes that start later. They lie below the range of outgoing connections, which could take
 * them meanwhile.
 */
import { createServer, type Server } from 'node:net'
import { listen } from './listening.js'

/** Ports are reserved in blocks. Linux uses ports from 32768 on for outgoing connections, other systems from 49152 on. */
const firstPort = 12_000
const blockSize = 50
const blocks = 400

/** Reserved ports of this process that are not in use. */
const own: number[] = []
let nextBlock = process.pid % blocks

/** Free ports, each returned to one caller only. */
export async function freePorts(count: number): Promise<number[]> {
  const found: number[] = []
  while (found.length < count) {
    if (own.length === 0) own.push(...(await claimBlock()))
    const port = own.shift()!
    if (await isFree(port)) found.push(port)
  }
  return found
}

export async function freePort(): Promise<number> {
  return (await freePorts(1))[0]!
}

/** The first port, from `from` on, with which `count` ports in a row are free. */
export async function firstOfFreePorts(count: number, from: number): Promise<number> {
  for (let first = from, port = from; port <= 65_535; port++) {
    if (!(await isFree(port))) first = port + 1
    else if (port - first + 1 === count) return first
  }
  throw new Error(`no ${count} consecutive ports are free from ${from} on`)
}

/** A block belongs to the process that listens on its first port, as long as that lives. */
async function claimBlock(): Promise<readonly number[]> {
  for (let tries = 0; tries < blocks; tries++) {
    const first = firstPort + blockSize * nextBlock
    nextBlock = (nextBlock + 1) % blocks
    const claim = await hold(first)
    claim?.unref()
    if (claim !== undefined) return Array.from({ length: blockSize - 1 }, (_, at) => first + 1 + at)
  }
  const last = firstPort + blockSize * blocks - 1
  throw new Error(
    `no ports are left from ${firstPort} to ${last}: other processes have reserved them all; wait for one to end`,
  )
}

/** Listens on a port; undefined if it is in use. */
function hold(port: number): Promise<Server | undefined> {
  const server = createServer((socket) => socket.destroy())
  return listen(server, { host: '127.0.0.1', port }).then(
    () => server,
    () => undefined,
  )
}

export async function isFree(port: number): Promise<boolean> {
  const server = await hold(port)
  return server !== undefined && new Promise((resolve) => server.close(() => resolve(true)))
}
