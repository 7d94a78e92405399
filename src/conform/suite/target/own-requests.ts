/** Chooses the requests that the suite sends for itself. No case compares their replies with the spec. */
import type { Request } from '../../../../spec/vocabulary/index.js'
import type { Feature } from './target.js'

export interface OwnRequests {
  /** Its reply shows only that the server answers, and that its earlier messages have arrived. A ping may overtake those. */
  readonly probe: Request
  /** Keeps an idle session alive: a ping, as in client libraries, if the target answers it. */
  readonly keepAlive: Request
}

/** The reply about a missing znode has no record that could be unreadable. */
export const absentPath = '/zoospec-absent'

/** A read whose error shows whether a znode exists; undefined if the target has none. */
export function lookUp(path: string, offers: (feature: Feature) => boolean): Request | undefined {
  const op = (['exists', 'getChildren', 'getData'] as const).find(offers)
  return op && { op, path, watch: false }
}

export function chooseOwnRequests(offers: (feature: Feature) => boolean): OwnRequests {
  const probe = lookUp(absentPath, offers) ?? { op: 'ping' }
  return { probe, keepAlive: offers('ping') ? { op: 'ping' } : probe }
}

/** For a target that has all operations. */
export const usualRequests = chooseOwnRequests(() => true)
