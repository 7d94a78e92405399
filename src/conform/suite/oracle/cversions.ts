/** TREE-22a: checks that a znode's cversion grows when its children change, whichever formula the server uses. */
import type { Asked } from '../../../../spec/service/service-events.js'
import type { Reply, Stat } from '../../../../spec/vocabulary/index.js'

export class Cversions {
  /** The cversions of the server and of the spec in each znode's last Stat. */
  private readonly last = new Map<string, { readonly found: number; readonly due: number }>()

  /** Compares a reply's Stat with the previous one of its znode. Returns what is wrong, if anything. */
  findStall(request: Asked | undefined, actual: Reply, expected: Reply): string | undefined {
    const [found, due] = [statOf(actual), statOf(expected)]
    if (!found || !due || !request || !('path' in request) || actual.xid !== expected.xid) return undefined
    // A znode that is created again starts from 0.
    const znode = `${request.path} ${due.czxid}`
    const before = this.last.get(znode)
    this.last.set(znode, { found: found.cversion, due: due.cversion })
    return before !== undefined && due.cversion > before.due && found.cversion <= before.found
      ? `the cversion of ${request.path} was ${before.found} before its children changed, and is ${found.cversion} afterwards`
      : undefined
  }
}

const statOf = ({ result }: Reply): Stat | undefined => (result && 'stat' in result ? result.stat : undefined)
