/** Allocates znode ids, and stores the tree's links in typed arrays. Siblings form a circular doubly linked list, in the order of their creation. */
import { newColumn, none, withPlace } from './column.js'

/** The links that a walk from parents to children needs. An unused id has no next sibling. */
export interface Descent {
  readonly lastChild: Int32Array
  readonly next: Int32Array
}

export class Families implements Descent {
  lastChild = newColumn()
  next = newColumn()
  private previous = newColumn()
  private parent = newColumn()
  /** The lowest id that was never allocated. */
  private end = 0
  /** The head of the free list, which is linked by `previous`. */
  private unused = none

  /** @returns an id without parent and children */
  add(): number {
    let id = this.unused
    if (id === none) this.makePlace((id = this.end++))
    else this.unused = this.previous[id]!
    this.lastChild[id] = none
    this.isolate(id)
    return id
  }

  /** Unlinks a znode. Its children stay, without a parent. */
  delete(id: number): void {
    this.leaveParent(id)
    while (this.lastChild[id] !== none) this.leaveParent(this.lastChild[id]!)
    this.next[id] = none
    this.previous[id] = this.unused
    this.unused = id
  }

  parentOf(id: number): number {
    return this.parent[id]!
  }

  /** The ids without a parent: the root, and the children of deleted znodes. */
  findRoots(): number[] {
    const roots = []
    for (let id = 0; id < this.end; id++)
      if (this.parent[id] === none && this.next[id] !== none) roots.push(id)
    return roots
  }

  /** @param child has no parent */
  adopt(parent: number, child: number): void {
    const { next, previous } = this
    const last = this.lastChild[parent]!
    if (last !== none) {
      const first = next[last]!
      previous[child] = last
      next[child] = first
      previous[first] = next[last] = child
    }
    this.parent[child] = parent
    this.lastChild[parent] = child
  }

  /** The links as they are now. */
  copy(): Descent {
    return { lastChild: this.lastChild.slice(0, this.end), next: this.next.slice(0, this.end) }
  }

  private leaveParent(id: number): void {
    const parent = this.parent[id]!
    if (parent === none) return
    const next = this.next[id]!
    const previous = this.previous[id]!
    if (this.lastChild[parent] === id) this.lastChild[parent] = previous === id ? none : previous
    this.next[previous] = next
    this.previous[next] = previous
    this.isolate(id)
  }

  private isolate(id: number): void {
    this.parent[id] = none
    this.next[id] = this.previous[id] = id
  }

  private makePlace(id: number): void {
    this.lastChild = withPlace(this.lastChild, id)
    this.next = withPlace(this.next, id)
    this.previous = withPlace(this.previous, id)
    this.parent = withPlace(this.parent, id)
  }
}

/** Visits the children of an id in the order of their creation. */
export function eachChild({ lastChild, next }: Descent, id: number, visit: (child: number) => void): void {
  const last = lastChild[id]!
  if (last === none) return
  let child = last
  do visit((child = next[child]!))
  while (child !== last)
}

/** Walks over an id and all below it, parents before their children. Paths can be too deep for recursion. */
export class Walk {
  private readonly ancestors: number[] = []

  constructor(
    private readonly links: Descent,
    private coming: number,
  ) {}

  /** @returns `none` at the end */
  next(): number {
    const id = this.coming
    if (id !== none) this.coming = this.after(id)
    return id
  }

  private after(id: number): number {
    const { lastChild, next } = this.links
    const { ancestors } = this
    if (lastChild[id] !== none) {
      ancestors.push(id)
      return next[lastChild[id]!]!
    }
    for (let done = id; ancestors.length > 0; done = ancestors.pop()!)
      if (lastChild[ancestors[ancestors.length - 1]!] !== done) return next[done]!
    return none
  }
}
