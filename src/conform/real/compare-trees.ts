/** Reads the tree of each server and compares them. */
import type { Client } from '../../client/recording-client.js'
import { connectClient } from '../../client/io/client-socket.js'
import { withLimit } from '../suite/with-limit.js'

/** Data, Stat and ACL of each znode, as text, by its path. */
export type Tree = ReadonlyMap<string, string>

/** Each server has its own list of servers there. */
const own = ['/zookeeper/config']

/** Time limit for reading a server's tree, in milliseconds. */
const patience = 20_000

/** Undefined if the server doesn't answer. */
export function readTree(port: number): Promise<Tree | undefined> {
  return withLimit(read(port), patience).catch(() => undefined)
}

async function read(port: number): Promise<Tree> {
  const client = await connectClient({ port })
  const tree = new Map<string, string>()
  try {
    // After `sync`, the server has all earlier commits (SERVICE-33).
    await client.request({ op: 'sync', path: '/' })
    await walk(client, '/', tree)
  } finally {
    await client.close()
  }
  return tree
}

async function walk(client: Client, path: string, tree: Map<string, string>): Promise<void> {
  const [data, acl, children] = await Promise.all([
    client.request({ op: 'getData', path, watch: false }),
    client.request({ op: 'getACL', path }),
    client.request({ op: 'getChildren', path, watch: false }),
  ])
  if (!own.includes(path)) tree.set(path, textOf([data.err, data.result, acl.err, acl.result]))
  if (children.result?.op !== 'getChildren') return
  for (const name of children.result.children)
    await walk(client, path === '/' ? `/${name}` : `${path}/${name}`, tree)
}

function textOf(found: unknown): string {
  return JSON.stringify(found, (_, value: unknown) =>
    typeof value === 'bigint' ? `0x${value.toString(16)}` : value,
  )
}

/** Describes the first difference between servers; undefined if all trees are equal. */
export function differenceOf(trees: ReadonlyMap<number, Tree>): string | undefined {
  const paths = new Set([...trees.values()].flatMap((tree) => [...tree.keys()]))
  // A missing znode is reported before its parent's different Stat.
  for (const path of paths) {
    const lacking = [...trees].filter(([, tree]) => !tree.has(path)).map(([name]) => name)
    const having = [...trees.keys()].filter((name) => !lacking.includes(name))
    if (lacking.length > 0) return `${serversOf(having)} ${path}, which ${serversOf(lacking, 'lack')}`
  }
  for (const path of paths) {
    const [one, ...others] = [...trees].map(([name, tree]) => ({ name, text: tree.get(path) }))
    const another = others.find(({ text }) => text !== one?.text)
    if (one !== undefined && another !== undefined)
      return `${path} differs between server ${one.name} and server ${another.name}: ${one.text} and ${another.text}`
  }
  return undefined
}

function serversOf(names: readonly number[], verb: 'have' | 'lack' = 'have'): string {
  const one = { have: 'has', lack: 'lacks' }[verb]
  return names.length === 1 ? `server ${names[0]} ${one}` : `servers ${names.join(', ')} ${verb}`
}
