/**
 * Locks a folder by listening on a socket in it, which the system closes with the process. It listens first and then looks for
 * others, so two starting servers can't both succeed.
 */
import { randomBytes } from 'node:crypto'
import {
  chmodSync,
  closeSync,
  existsSync,
  openSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs'
import { connect, createServer, type Server } from 'node:net'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import type { Claim } from '../../storage/disk.js'
import { isForbidden, reasonOf } from '../../storage/errors.js'
import { findHeir, handOver, withOwner } from './file-owners.js'

/** A claim is one server's socket file. If nobody listens on it, its process has died, and the file is removed. */
const claimName = /^server-(\d+)-[0-9a-f]+\.lock$/
/** The bytes of a folder's path that leave room for any claim's name. macOS allows 103 for a socket, and Node cuts off the rest. */
const maxFolderLength = 70
const descriptors = '/proc/self/fd'

export async function lockFolder(folder: string): Promise<Claim> {
  const own = `server-${process.pid}-${randomName()}.lock`
  const sockets = socketsIn(folder)
  let server: Server | undefined
  const unlock = () => {
    server?.close()
    rmSync(join(folder, own), { force: true })
  }
  try {
    server = await listen(sockets.prefix + own)
    if (process.platform === 'win32') writeFileSync(join(folder, own), '')
    else share(join(folder, own))
    for (const name of readdirSync(folder)) {
      const [, pid] = claimName.exec(name) ?? []
      if (pid === undefined || name === own) continue
      const holder = await findHolder(sockets.prefix + name, join(folder, name), pid)
      if (holder !== undefined) {
        unlock()
        return { kind: 'taken', by: holder }
      }
      rmSync(join(folder, name), { force: true })
    }
    return { kind: 'held', unlock }
  } finally {
    sockets.close?.()
  }
}

const randomName = (): string => randomBytes(4).toString('hex')
const isShort = (folder: string): boolean => Buffer.byteLength(folder) <= maxFolderLength

/** The prefix that makes a claim's name the address of its socket, until `close`. */
function socketsIn(folder: string): { readonly prefix: string; close?(): void } {
  // Windows has named pipes instead, and an empty file names each. The folder's id keeps a copy of that file from counting.
  if (process.platform === 'win32')
    return { prefix: `\\\\.\\pipe\\zoospec-${statSync(folder, { bigint: true }).ino}-` }
  if (isShort(folder)) return { prefix: `${folder}/` }
  if (existsSync(descriptors)) {
    const fd = openSync(folder, 'r')
    return { prefix: `${descriptors}/${fd}/`, close: () => closeSync(fd) }
  }
  const name = `zoospec-${randomName()}`
  const link = join(isShort(join(tmpdir(), name)) ? tmpdir() : '/tmp', name)
  symlinkSync(resolve(folder), link)
  return { prefix: `${link}/`, close: () => unlinkSync(link) }
}

function listen(path: string): Promise<Server> {
  return new Promise((resolve, reject) => {
    const server = createServer((socket) => socket.destroy())
    server.unref()
    server.on('error', reject) // stays attached, because accepting may fail later
    server.listen({ path }, () => resolve(server))
  })
}

/** Another user's server must be able to connect, to tell whether this process has died. */
function share(socket: string): void {
  try {
    chmodSync(socket, 0o777)
    handOver(socket, findHeir(socket))
  } catch {
    // Some file systems, such as virtiofs, can't change a socket. The lock holds all the same.
  }
}

/** Describes the process that has a claim; undefined if it has died. */
function findHolder(path: string, file: string, pid: string): Promise<string | undefined> {
  const listening = `process ${pid}, which listens on ${file}`
  return new Promise((resolve) => {
    const socket = connect(path)
    socket.on('connect', () => {
      socket.destroy()
      resolve(listening)
    })
    socket.on('error', (error: NodeJS.ErrnoException) => {
      // macOS reports ENOTSOCK for a plain file, such as a claim from Windows.
      if (['ECONNREFUSED', 'ENOENT', 'ENOTSOCK'].includes(error.code ?? '')) resolve(undefined)
      else if (!isForbidden(error)) resolve(listening)
      else {
        const why = reasonOf(withOwner(Object.assign(error, { path: file })))
        resolve(`perhaps process ${pid} (${why}). If that process has ended, remove the file`)
      }
    })
  })
}
