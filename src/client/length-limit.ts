/**
 * Tells `request-writer.ts` if a request is too long for the servers, counting the identities to which `auth` ACL entries expand
 * (CLIENT-38).
 *
 * A server closes the connection at a request above its `jute.maxbuffer`, which may be lower than the client assumes. So the
 * limit is also learned: after connections were lost at requests of 5, 6 and 8 kB, those of 8 kB or more are refused for a while.
 */
import type { AskedAcl, Request } from '../../spec/vocabulary/index.js'
import type { Identity, SessionOptions } from './client-host.js'

/** Room for a name that only the servers know: that of SASL or of a certificate. */
const unknownName = 128
/** The fixed part of an ACL entry: 4 bytes each for the permissions, and the lengths of scheme and id. */
const entryBytes = 12
/** A `digest` id is the user, a colon (0x3a), and 28 characters of SHA-1 in base64. */
const hashBytes = 29

/** Every server takes requests of this length. */
const alwaysTaken = 1024
const maxLosses = 3
/** Milliseconds after which one more attempt is made: the network may have been the cause, or the servers have a new limit. */
const suspicionLasts = 10_000
const maxWatchBytes = 128 * 1024

export class LengthLimit {
  /** The maximum bytes of paths in one `setWatches`. */
  watchBytes: number
  /** CLIENT-28: of each lost connection, the length of the longest unanswered request. Only the shortest few are kept, sorted. */
  private losses: readonly number[] = []
  private lostAt = 0
  /** The bytes to which one `auth` entry expands. */
  private readonly names: number
  private readonly longest: number

  constructor({ identities, maxBuffer }: Pick<SessionOptions, 'identities' | 'maxBuffer'>) {
    this.names = bytesOfNames(identities)
    this.longest = maxBuffer
    this.watchBytes = Math.min(maxWatchBytes, maxBuffer / 2)
  }

  /** The server or the network has ended a connection. @param length of the longest request without an answer */
  lost(length: number, now: number): void {
    if (length <= alwaysTaken) return
    this.losses = [...this.losses, length].sort((a, b) => a - b).slice(0, maxLosses)
    this.lostAt = now
  }

  /** A connection ended during a `setWatches`, so the next ones are half as long. */
  lostWatches(): void {
    this.watchBytes = Math.max(alwaysTaken / 2, this.watchBytes / 2)
  }

  /** An answer proves that servers accept this length, so losses up to it had another cause. */
  answered(length: number): void {
    if (length >= (this.losses[0] ?? Infinity)) this.losses = this.losses.filter((lost) => lost > length)
  }

  /** Why a request of some bytes can't be sent; undefined if it can. */
  refuses(request: Request, length: number, now: number): string | undefined {
    const { longest } = this
    if (length > longest)
      return `it has ${length} bytes, and servers take ${longest} (jute.maxbuffer, here maxBuffer)`
    if (length >= (this.losses[maxLosses - 1] ?? Infinity) && now < this.lostAt + suspicionLasts)
      return `it has ${length} bytes, and ${maxLosses} connections have ended at requests that were no longer. The servers' jute.maxbuffer is probably lower: send less or raise it, and pass it to connect as maxBuffer`
    const stored = length + bytesAdded(request, this.names)
    if (stored > 2 * longest)
      return `servers store the client's names in each list of permissions, ${stored} bytes together, and the limit is ${2 * longest} (twice jute.maxbuffer, here maxBuffer): divide it`
    return undefined
  }
}

/** Bytes of the entries that stand in a stored list in place of one `auth` entry. */
function bytesOfNames(identities: readonly Identity[]): number {
  const given = identities.map(({ scheme, credentials }) => {
    const user = scheme === 'digest' ? credentials.indexOf(0x3a) + hashBytes : credentials.length
    return entryBytes + scheme.length + user
  })
  return given.reduce((sum, bytes) => sum + bytes, unknownName)
}

/** How much longer a request's transaction is than the request. */
function bytesAdded(request: Request, names: number): number {
  if (request.op !== 'multi') return 0
  const lists = request.ops.flatMap((part) => ('acl' in part && part.acl !== null ? part.acl : []))
  return lists.filter(isOfClient).length * names
}

const isOfClient = ({ id }: AskedAcl): boolean => id?.scheme === 'auth'
