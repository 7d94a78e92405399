/** Bytes by namespace, which is the first part of a path, as in Apache's quotas. The root belongs to none. */
import type { KeyedValues } from './metric-group.js'
import type { Summary } from './summary.js'

/** The number of namespaces with a metric of their own. All further ones share the key `others`. */
const maxNamespaces = 100
/** WIRE-84: longer names share that key too, because each line of a metric's output repeats the name. */
const maxNameLength = 255
const others = '/'
const slash = 47

export class NamespaceSizes {
  /** A cache of the last namespace, as `/name`, and its metric. Clients tend to stay in one namespace. */
  private last = ''
  private summary: Summary | undefined

  constructor(private readonly sizes: KeyedValues<Summary>) {}

  /** The metric of a path's namespace; undefined for the root. */
  of(path: string): Summary | undefined {
    if (path.length < 2) return undefined
    const { last, summary } = this
    const isSame =
      path.startsWith(last) && (path.length === last.length || path.charCodeAt(last.length) === slash)
    return isSame && summary !== undefined ? summary : this.enter(path)
  }

  private enter(path: string): Summary {
    const end = path.indexOf('/', 1)
    this.last = end < 0 ? path : path.slice(0, end)
    return (this.summary = this.sizes.of(this.chooseKey(this.last.slice(1))))
  }

  private chooseKey(name: string): string {
    if (name.length > maxNameLength) return others
    if (this.sizes.has(name)) return name
    // A slice would keep its whole path alive, so the name is copied.
    return this.sizes.size < maxNamespaces ? name.split('').join('') : others
  }
}
