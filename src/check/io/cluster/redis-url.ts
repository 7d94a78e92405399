/** The Redis server that `--cluster` names. Other text is refused: the Redis client would guess an address from it. */
import { InputError } from '../../model/input-error.js'

const usualPort = 6379

export interface RedisAddress {
  readonly host: string
  readonly port: number
  readonly db: number
  readonly username?: string
  readonly password?: string
  /** With `rediss:`. */
  readonly tls?: object
}

/** Throws an {@link InputError} that doesn't repeat the password. */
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
