/** Requests that many tests send. */
import { type Acl, openAcl } from '../../spec/vocabulary/index.js'

export const create = (path: string, flags = 0, acl: readonly Acl[] = openAcl, data: Buffer | null = null) =>
  ({ op: 'create', path, data, acl, flags }) as const

/** The znode's data is its path, so that a test notices data in the wrong znode. */
export const createWithData = (path: string, flags = 0) => create(path, flags, openAcl, Buffer.from(path))
