/** The znodes that abusive clients use. All their names are fixed, so the tree stays below 50 MB however long the clients run. */
import { type AskedAcl, CreateMode, type MultiOp, Perms } from '../../../spec/vocabulary/index.js'
import { emptyTally, AbusiveConnection } from './abusive-connection.js'

export const paths = {
  small: '/small',
  medium: '/medium',
  large: '/large',
  wide: '/wide',
  watched: '/watched',
  smallWrites: '/small-writes',
  largeWrites: '/large-writes',
  acl: '/acl',
  scratch: '/scratch',
} as const

const smallData = Buffer.alloc(100)
export const largeData = Buffer.alloc(1_000_000)
export const openAcl: readonly AskedAcl[] = [{ perms: Perms.ALL, id: { scheme: 'world', id: 'anyone' } }]

export const times = <Item>(count: number, make: (at: number) => Item): Item[] =>
  Array.from({ length: Math.ceil(count) }, (_, at) => make(at))

/** A chain of znodes, the deepest last. */
export const deepPaths = (size: number): readonly string[] => times(2000 * size, (at) => '/d'.repeat(at + 1))

export const create = (path: string, flags: number = CreateMode.persistent, acl = openAcl): MultiOp => ({
  op: 'create',
  path,
  data: null,
  acl,
  flags,
})
export const setData = (path: string, data = smallData): MultiOp => ({
  op: 'setData',
  path,
  data,
  version: -1,
})

/** @param size as in `AbusiveOrder` */
export async function plantTree(port: number, size: number): Promise<void> {
  const tally = emptyTally()
  const connection = new AbusiveConnection(port, tally)
  const all = [
    ...Object.values(paths),
    ...deepPaths(size),
    ...times(20_000 * size, (at) => `${paths.wide}/${at}`),
  ]
  await connection.greet(40_000)
  await connection.ask(all.map((path) => create(path)))
  await connection.ask([
    setData(paths.small),
    setData(paths.medium, Buffer.alloc(100_000)),
    setData(paths.large, largeData),
  ])
  connection.drop()
  if (tally.refused > 0)
    throw new Error(`the server on port ${port} refused ${tally.refused} znodes of the abusive clients' tree`)
}
