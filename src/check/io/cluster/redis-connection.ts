/** Connects to the Redis server of `check --cluster`, validates it, and turns connection errors into advice. */
import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'
import { InputError } from '../../model/input-error.js'

/** Milliseconds that a server has for its first answer, and those in which it may refuse connections: it may be starting. */
const [timeout, startTime] = [15_000, 5000]

/** Throws an {@link InputError} if no Redis server can be used at the URL. */
export async function connectRedis(url: string): Promise<Redis> {
  const address = parseRedisUrl(url)
  const client = new Redis({
    ...address,
    maxRetriesPerRequest: null,
    connectTimeout: timeout,
    retryStrategy: () => 500,
  })
  let why = address.tls === undefined ? 'no answer' : 'no answer. Is it one with TLS? Others have redis://'
  const began = performance.now()
  const isReady = await new Promise<boolean>((resolve) => {
    client.once('ready', () => resolve(true))
    client.on('error', ({ message }) => {
      why = message
      if (advice(message, address) !== undefined || performance.now() - began > startTime) resolve(false)
    })
    void sleep(timeout, undefined, { ref: false }).then(() => resolve(false))
  })
  try {
    if (!isReady) throw new Error(why)
    // The client would use database 0 instead of one that doesn't exist.
    await client.select(address.db)
    requireVersion(await client.info('server'))
    await requireKeptMessages(client)
    return client
  } catch (error) {
    client.disconnect()
    const { message } = error as Error
    const place = `--cluster: the Redis server at ${placeOf(client)}`
    if (error instanceof InputError) throw new InputError(`${place} ${message}`)
    throw new InputError(`${place} ${advice(message, address) ?? `can't be used: ${message}`}`)
  }
}

export const placeOf = ({ options: { host, port } }: Redis): string => `${host}:${port}`

/** Advice for a permanent error of Redis; undefined if a retry may help. */
function advice(message: string, { db, password }: RedisAddress): string | undefined {
  if (/NOAUTH|WRONGPASS|invalid password|without any password/i.test(message))
    return password === undefined
      ? 'needs a password: redis://:PASSWORD@HOST:PORT'
      : `doesn't accept this user and password: ${message}`
  if (/DB index|SELECT is not allowed/i.test(message))
    return `has no database ${db}; try another number, or none, after HOST:PORT/`
  return /NOPERM/.test(message) ? `doesn't allow what is needed: ${message}` : undefined
}

/** XTRIM with MINID came with 6.2. Throws an {@link InputError}. @param info what the server tells about itself */
function requireVersion(info: string): void {
  const [, version = '', major, minor] = /^redis_version:((\d+)\.(\d+)\S*)/m.exec(info) ?? []
  if (version !== '' && Number(major) * 100 + Number(minor) < 602)
    throw new InputError(`has version ${version}; expected 6.2 or newer`)
}

/** A server that evicts keys would lose messages, and states with them. */
async function requireKeptMessages(client: Redis): Promise<void> {
  const memory = await client.info('memory')
  const [, policy = 'noeviction'] = /^maxmemory_policy:(\S+)/m.exec(memory) ?? []
  if (policy !== 'noeviction' && !/^maxmemory:0\s/m.test(memory))
    throw new InputError(
      `deletes messages when its memory is full (maxmemory-policy ${policy}); expected maxmemory-policy noeviction`,
    )
}

const usualPort = 6379

interface RedisAddress {
  readonly host: string
  readonly port: number
  readonly db: number
  readonly username?: string
  readonly password?: string
  /** With `rediss:`. */
  readonly tls?: object
}

/**
 * The Redis server that `--cluster` names. Other text is refused: the Redis client would guess an address from it.
 * Throws an {@link InputError} that doesn't repeat the password.
 */
export function parseRedisUrl(text: string): RedisAddress {
  const url = URL.canParse(text) ? new URL(text) : null
  const found = text.replace(/\/\/.*@/, '//...@')
  const expected = 'expected redis://HOST:PORT, with a password redis://:PASSWORD@HOST:PORT'
  if (url === null || !/^rediss?:\/\//i.test(text) || url.hostname === '')
    throw new InputError(`--cluster is "${found}"; ${expected} (write # / ? @ in it as %23 %2F %3F %40)`)
  const db = url.pathname.replace(/^\/|\/$/g, '')
  if (!/^\d*$/.test(db) || url.search !== '' || url.hash !== '')
    throw new InputError(
      `--cluster is "${found}"; expected nothing but the number of a database after the port, as in redis://HOST:PORT/1`,
    )
  const [username, password] = [url.username, url.password].map(decoded)
  return {
    host: url.hostname.replace(/^\[|\]$/g, ''),
    port: Number(url.port || usualPort),
    db: Number(db),
    ...(username ? { username } : {}),
    ...(password ? { password } : {}),
    ...(url.protocol === 'rediss:' ? { tls: {} } : {}),
  }
}

/** A lone % stands for itself. */
function decoded(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}
