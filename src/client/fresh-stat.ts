/** Reads a znode's Stat after a `sync`, so that the client can check whether a write with a lost reply took effect. */
import type { Stat } from '../../spec/vocabulary/index.js'
import type { Ask } from './client-types.js'
import { hasCode } from './zookeeper-error.js'

/** CLIENT-36: a znode's stat after all writes without an answer; undefined if there is no znode. */
export async function freshStat(ask: Ask, path: string): Promise<Stat | undefined> {
  try {
    const [, result] = await Promise.all([
      ask({ op: 'sync', path }),
      ask({ op: 'exists', path, watch: false }),
    ])
    return 'stat' in result ? result.stat : undefined
  } catch (error) {
    if (hasCode(error, 'NoNode')) return undefined
    throw error
  }
}
