/** A trie of the paths that have a quota, for `quota-counts.ts`. A lookup reads its path once, however deep that is (WIRE-85). */
import { TextMap } from '../../base/collections/text-map.js'

class Branch {
  /** This node's full path if it has a quota; undefined for a mere ancestor of one. */
  limited: string | undefined
  readonly children = new TextMap<Branch>()

  constructor(
    readonly parent?: Branch,
    readonly name = '',
  ) {}
}

export class QuotaPaths {
  private readonly top = new Branch()

  add(path: string): void {
    if (path !== '') this.makeBranch(path).limited = path // TREE-91: the root ('') can't have a quota
  }

  delete(path: string): void {
    let at = this.makeBranch(path)
    at.limited = undefined
    for (; at.parent !== undefined && at.limited === undefined && at.children.size === 0; at = at.parent)
      at.parent.children.delete(at.name)
  }

  /** TREE-91: the longest path with a quota that is this one or above it; the root doesn't count. */
  covering(path: string): string | undefined {
    let found: string | undefined
    let at: Branch | undefined = this.top
    for (let start = 0; at !== undefined && at.children.size > 0 && start < path.length;) {
      const slash = path.indexOf('/', start)
      const end = slash < 0 ? path.length : slash
      at = at.children.get(path.slice(start, end))
      found = at?.limited ?? found
      start = end + 1
    }
    return found
  }

  private makeBranch(path: string): Branch {
    let at = this.top
    for (const name of path.split('/')) {
      if (!at.children.has(name)) at.children.set(name, new Branch(at, name))
      at = at.children.get(name)!
    }
    return at
  }
}
