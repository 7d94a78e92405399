/** The static web server of `zoospec explore`. It serves the built site to localhost only. */
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname, posix } from 'node:path'
import { InputError } from '../../check/model/input-error.js'
import { siteReader } from './site-archive.js'
import { listen } from '../../base/io/listening.js'

export interface ServedSite {
  /** With a slash at its end. */
  readonly address: string
  close(): Promise<void>
}

const types: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.ts': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
}

/**
 * @param port 0 for any that is free
 * @param more files that are not in the folder, by path: looked at first
 */
export async function serveSite(
  folder: string,
  port: number,
  more: (path: string) => string | Buffer | null,
): Promise<ServedSite> {
  const read = siteReader(folder)
  const server = createServer((request, response) => {
    // Prevents DNS rebinding, by which another site could read the served files.
    if (!/^(127\.0\.0\.1|localhost)(:\d+)?$/.test(request.headers.host ?? '')) {
      response.writeHead(403).end('Only 127.0.0.1 and localhost are served.\n')
      return
    }
    const path = pathOf(request.url ?? '/')
    const answer = async () => more(path) ?? (await read(path))
    answer().then(
      (content) => {
        response.writeHead(200, {
          'content-type': types[extname(path)] ?? 'text/plain; charset=utf-8',
          'cache-control': 'no-cache',
          // Cross-origin isolation, which also permits shared memory with workers.
          'cross-origin-opener-policy': 'same-origin',
          'cross-origin-embedder-policy': 'require-corp',
        })
        response.end(content)
      },
      () => response.writeHead(404).end('There is no such page.\n'),
    )
  })
  await listening(server, port)
  const { port: taken } = server.address() as AddressInfo
  return {
    address: `http://127.0.0.1:${taken}/`,
    close: () =>
      new Promise((done) => {
        server.close(() => done())
        server.closeAllConnections()
      }),
  }
}

/** A path within the folder, with slashes on every system. */
function pathOf(url: string): string {
  const { pathname } = new URL(url, 'http://localhost')
  const path = posix.normalize(`/${decode(pathname).replaceAll('\\', '/')}`).slice(1)
  return path === '' ? 'index.html' : path
}

function decode(path: string): string {
  try {
    return decodeURIComponent(path)
  } catch {
    return path
  }
}

function listening(server: Server, port: number): Promise<void> {
  return listen(server, { host: '127.0.0.1', port }).catch((error: NodeJS.ErrnoException) => {
    const why = error.code === 'EADDRINUSE' ? 'something else listens there' : error.message
    throw new InputError(`port ${port} can't be used: ${why}. Choose another one, or leave --port out`)
  })
}
