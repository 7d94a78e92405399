/** An admin server on a free port of 127.0.0.1, for a server that runs already, and requests to it. */
import { request as requestHttp } from 'node:http'
import { request as requestHttps } from 'node:https'
import type { SecureContextOptions } from 'node:tls'
import type { ExecutionContext } from 'ava'
import { type Logger, silent } from '../../src/base/platform/logger.js'
import { openAdmin } from '../../src/server/io/admin/open-admin.js'
import type { RunningServer } from '../../src/server/server.js'

interface Answer {
  readonly status: number
  readonly headers: Readonly<Record<string, string | string[] | undefined>>
  readonly text: string
}

interface HttpOptions {
  readonly method?: string
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: string | Buffer
  /** Uses HTTPS. */
  readonly tls?: SecureContextOptions
}

/** Closed with the test. @returns its port */
export async function adminFor(
  t: ExecutionContext,
  server: Pick<RunningServer, 'core' | 'config' | 'backup' | 'metrics'>,
  text: string | null = null,
  logger: Logger = silent,
): Promise<number> {
  const config = { ...server.config, adminPort: Math.max(server.config.adminPort, 0) }
  const opened = await openAdmin(server, config, logger, text)
  t.teardown(() => opened.close())
  return opened.port
}

/** Rejects if nothing listens there. */
export function ask(
  port: number,
  path: string,
  { method = 'GET', headers, body, tls }: HttpOptions = {},
): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const to = { port, host: '127.0.0.1', path, method, agent: false, ...(headers && { headers }) } as const
    const asked = tls === undefined ? requestHttp(to) : requestHttps({ ...to, ...tls })
    asked.on('error', reject)
    asked.on('response', (response) => {
      let text = ''
      response.on('data', (bytes: Buffer) => (text += bytes.toString()))
      response.on('error', reject)
      response.on('end', () => resolve({ status: response.statusCode ?? 0, headers: response.headers, text }))
    })
    asked.end(body)
  })
}
