/** The simplified znode store of `recipe-world.ts`, with reads and writes as pure functions. Parent znodes are assumed to exist. */
import type { ErrorName } from '../vocabulary/index.js'
import type { Change, Data, SeenZnode } from './request.js'

export interface Znode {
  /**
   * Recipes put a unique client id into names. The placeholder `{me}` stands for the creator's, so clients are interchangeable.
   */
  readonly path: string
  readonly data: Data
  /** Like `created`, a ten-digit number of the write that set it; `zero` until the first setData. */
  readonly version: string
  readonly created: string
  readonly isEphemeral: boolean
  /** The creator's index, while its operation is in progress or its session owns the znode; then null. */
  readonly client: number | null
  /** Whether the client did so in an earlier session. */
  readonly isFormer: boolean
}

export const numberText = (number: number): string => String(number).padStart(10, '0')
export const zero = numberText(0)

/** The znodes of one moment, in the order of their creation. */
export type Znodes = readonly Znode[]

/** A path as the client `reader` sees it: with `{me}` for its own id, `{before}` for its earlier session's, or `{other}`. */
export function pathFor({ path, client, isFormer }: Znode, reader: number): string {
  if (!path.includes('{me}') || (client === reader && !isFormer)) return path
  return path.replace('{me}', client === reader ? '{before}' : '{other}')
}

export const find = (znodes: Znodes, path: string, reader: number): Znode | undefined =>
  znodes.find((znode) => pathFor(znode, reader) === path)

export const childrenOf = (znodes: Znodes, folder: string, reader: number): readonly string[] =>
  znodes.map((znode) => pathFor(znode, reader)).filter((path) => path.startsWith(`${folder}/`))

export function seen(znode: Znode | undefined, reader: number): SeenZnode | null {
  if (znode === undefined) return null
  const { data, version, created, isEphemeral, client, isFormer } = znode
  return {
    data,
    version,
    created,
    owner: !isEphemeral ? null : client === reader && !isFormer ? 'me' : 'other',
  }
}

/** Applies a client's changes atomically, or returns the error. @param number this write's sequence number, and new version */
export function written(
  before: Znodes,
  changes: readonly Change[],
  client: number,
  number: string,
): Znodes | ErrorName {
  let znodes = before
  for (const change of changes) {
    const path =
      'create' in change
        ? `${change.create}${change.sequential ? number : ''}`
        : 'setData' in change
          ? change.setData
          : 'delete' in change
            ? change.delete
            : change.check
    const znode = find(znodes, path, client)
    if ('create' in change) {
      if (znode !== undefined) return 'NodeExists'
      const { data = null, ephemeral: isEphemeral = false } = change
      znodes = [
        ...znodes,
        { path, data, version: zero, created: number, isEphemeral, client, isFormer: false },
      ]
      continue
    }
    if (znode === undefined) return 'NoNode'
    if (change.version !== undefined && change.version !== znode.version) return 'BadVersion'
    if ('delete' in change) znodes = znodes.filter((each) => each !== znode)
    else if ('setData' in change) {
      const after = { ...znode, data: change.data, version: number }
      znodes = znodes.map((each) => (each === znode ? after : each))
    }
  }
  return znodes
}
