/** Requests that many tests send. */
import { type Acl, type ConnectRequest, openAcl } from '../../spec/vocabulary/index.js'

export const create = (path: string, flags = 0, acl: readonly Acl[] = openAcl, data: Buffer | null = null) =>
  ({ op: 'create', path, data, acl, flags }) as const

/** The znode's data is its path, so that a test notices data in the wrong znode. */
export const createWithData = (path: string, flags = 0) => create(path, flags, openAcl, Buffer.from(path))

export const get = (path: string, watch = false) => ({ op: 'getData', path, watch }) as const

export const exists = (path: string, watch = false) => ({ op: 'exists', path, watch }) as const

/** The handshake of a new session, from a client without the read-only byte, unless fields say otherwise. */
export const handshake = (fields: Partial<ConnectRequest> = {}): ConnectRequest => ({
  protocolVersion: 0,
  lastZxidSeen: 0n,
  timeOut: 4000,
  sessionId: 0n,
  passwd: new Uint8Array(16),
  ...fields,
})
