/** Interns ACLs for `znode-records.ts`: each distinct list is stored once, and records and snapshots refer to it by number. */
import { type Acl, openAcl, unknownAcl } from '../../../spec/vocabulary/index.js'
import { TextMap } from '../../base/collections/text-map.js'

interface Entry {
  readonly number: number
  readonly acl: readonly Acl[]
  readonly text: string
  /** Znodes that have it. */
  uses: number
}

/** Always present, and not counted. */
const permanent = [openAcl, unknownAcl]

/** Numbers ACLs: equal lists get the same number. Those that no znode has any more are forgotten. */
export class AclTable {
  private readonly byText = new TextMap<Entry>()
  private readonly byList = new Map<readonly Acl[], Entry>()
  private readonly byNumber: (Entry | undefined)[] = []
  private readonly unused: number[] = []

  constructor() {
    for (const acl of permanent) this.add(acl, encodeKey(acl))
  }

  /** Adds a use of an ACL. @returns its number */
  use(acl: readonly Acl[]): number {
    if (acl === openAcl) return 0
    const entry = this.byList.get(acl) ?? this.equalTo(acl)
    entry.uses++
    return entry.number
  }

  /** The list that stands for all equal ones. */
  listOf(number: number): readonly Acl[] {
    return this.byNumber[number]!.acl
  }

  /** The number of znodes with a list. The open one isn't counted. */
  usesOf(number: number): number {
    return this.byNumber[number]!.uses
  }

  /** Removes a use of an ACL. */
  release(number: number): void {
    const entry = this.byNumber[number]!
    if (number < permanent.length || --entry.uses > 0) return
    this.byText.delete(entry.text)
    this.byList.delete(entry.acl)
    this.byNumber[number] = undefined
    this.unused.push(number)
  }

  /** Every list that a znode has, but the open one and the unknown one. */
  get all(): readonly (readonly Acl[])[] {
    return [...this.byList.keys()].slice(permanent.length)
  }

  private equalTo(acl: readonly Acl[]): Entry {
    const text = encodeKey(acl)
    return this.byText.get(text) ?? this.add(acl, text)
  }

  private add(acl: readonly Acl[], text: string): Entry {
    const entry = { number: this.unused.pop() ?? this.byNumber.length, acl, text, uses: 0 }
    this.byText.set(text, entry)
    this.byList.set(acl, entry)
    return (this.byNumber[entry.number] = entry)
  }
}

/** A text that only equal lists share: lengths keep ids with separators apart. */
function encodeKey(acl: readonly Acl[]): string {
  return acl
    .map(({ perms, id }) => `${perms}:${id.scheme.length}:${id.scheme}:${id.id.length}:${id.id};`)
    .join('')
}
