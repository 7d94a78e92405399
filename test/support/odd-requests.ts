/** Requests that no client library sends, generated and hand-written: odd paths, lists, flags, versions and truncated records. */
import { OpCode } from '../../spec/vocabulary/index.js'
import type { Random } from '../../src/base/random/random.js'
import { ask, buffer, frame, int, long, no } from '../../src/conform/suite/bytes/by-hand.js'

interface OddRequest {
  readonly type: number
  readonly bytes: Buffer
}

/** Writes that a multi can also contain. */
const writes = [
  OpCode.create,
  OpCode.create2,
  OpCode.createContainer,
  OpCode.delete,
  OpCode.setData,
  OpCode.check,
]
const reads = [OpCode.exists, OpCode.getData, OpCode.getChildren, OpCode.getChildren2]
const paths = [OpCode.getACL, OpCode.getAllChildrenNumber, OpCode.sync]
const watches = [OpCode.addWatch, OpCode.checkWatches, OpCode.removeWatches]
const usual = ['a', 'b', 'c']
const oddNames = [
  'é',
  '.',
  '..',
  '',
  'a\0',
  '\u0001',
  'zookeeper',
  'a b',
  '\u007f',
  '\ud7ff',
  '\uf900',
  '\uffef',
]
const oddPaths = ['', '/', 'a', 'a/b', '//', '/a/', '/zookeeper', '/zookeeper/quota', '/zookeeper/config']
const schemes = ['world', 'world', 'digest', 'auth', 'ip', 'super', 'x509', 'nosuch', '']
const ids = [
  'anyone',
  'anyone',
  'u:p',
  'u:',
  'u',
  ':p',
  '',
  '127.0.0.1',
  '127.0.0.1/8',
  '1.2.3.4/33',
  'a:b:c',
]
const data = [buffer(null), buffer(''), buffer('x'), buffer('hello')]
const openAcl = Buffer.concat([int(1), int(31), buffer('world'), buffer('anyone')])
const oddFlags = [-1, 5, 6, 7]
/** Those with a TTL make a multi fail in a way after which Apache doesn't clean up (TREE-83). */
const inMulti = [-1, 7]
const part = (type: number, isDone = false) =>
  Buffer.concat([int(type), Buffer.from([isDone ? 1 : 0]), int(-1)])

export class OddRequests {
  constructor(private readonly random: Random) {}

  next(xid: number): OddRequest {
    const [type, record] = this.draw()
    const bytes = ask(xid, type, ...record)
    const odd = this.random.below(60)
    // A truncated read, or a record with more bytes.
    if (odd === 0 && reads.some((each) => each === type))
      return { type, bytes: frame(bytes.subarray(4, bytes.length - 1)) }
    return { type, bytes: odd === 1 ? frame(bytes.subarray(4), int(7)) : bytes }
  }

  private draw(): readonly [type: number, record: readonly Buffer[]] {
    const kind = this.random.below(100)
    if (kind < 45) return this.write(this.pick([...writes.slice(0, 5), OpCode.create, OpCode.create]))
    if (kind < 65) return [this.pick(reads), [this.path(), this.pick([no, no, Buffer.from([1])])]]
    if (kind < 72) return [this.pick(paths), [this.path()]]
    if (kind < 78) return [OpCode.setACL, [this.path(), this.acl(), this.version()]]
    if (kind < 86) return [OpCode.multi, this.parts(writes, (type) => this.write(type, inMulti)[1])]
    if (kind < 90)
      return [OpCode.multiRead, this.parts([OpCode.getData, OpCode.getChildren], () => [this.path(), no])]
    if (kind < 94)
      // Without strings that aren't paths, because of WATCHER-52.
      return [this.pick(watches), [buffer(`/${this.pick(usual)}`), int(this.random.below(8) - 1)]]
    if (kind < 97) return [OpCode.setWatches, [long(BigInt(this.random.below(60))), ...this.lists()]]
    return [OpCode.getEphemerals, [buffer(this.pick([null, '', '/', '/a', ' ', 'a', '/a/']))]]
  }

  private write(type: number, odd = oddFlags): readonly [type: number, record: readonly Buffer[]] {
    if (type === OpCode.delete || type === OpCode.check) return [type, [this.path(), this.version()]]
    if (type === OpCode.setData) return [type, [this.path(), this.pick(data), this.version()]]
    // Until it is applied, Apache treats a container as its flags say.
    const max = type === OpCode.createContainer && odd === oddFlags ? 1 : 5
    const flags = int(this.random.below(4) === 0 ? this.pick(odd) : this.random.below(max))
    return [type, [this.path(), this.pick(data), this.acl(), flags]]
  }

  private parts(types: readonly number[], record: (type: number) => readonly Buffer[]): Buffer[] {
    const own = Array.from({ length: this.random.below(4) }, () => this.pick(types))
    return [...own.flatMap((type) => [part(type), ...record(type)]), part(-1, true)]
  }

  private lists(): Buffer[] {
    return [0, 1, 2].map(() => {
      const count = this.random.below(3)
      return Buffer.concat([int(count), ...Array.from({ length: count }, () => this.path())])
    })
  }

  private path(): Buffer {
    if (this.random.below(3) === 0) return buffer(this.pick(oddPaths))
    const names = Array.from({ length: 1 + this.random.below(3) }, () =>
      this.pick(this.random.below(8) === 0 ? oddNames : usual),
    )
    return buffer(`/${names.join('/')}`)
  }

  private acl(): Buffer {
    if (this.random.below(4) > 0) return openAcl
    const count = this.random.below(4)
    const entry = () => [
      int(this.pick([31, 1, 0, -1, 16])),
      buffer(this.pick(schemes)),
      buffer(this.pick(ids)),
    ]
    return Buffer.concat([int(count), ...Array.from({ length: count }, entry).flat()])
  }

  private version(): Buffer {
    return int(this.pick([-1, -1, -1, 0, 1, 2, -2]))
  }

  private pick<T>(from: readonly T[]): T {
    return from[this.random.below(from.length)]!
  }
}
