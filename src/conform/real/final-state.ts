/**
 * Checks convergence and durability at the end of `zoospec conform peer --real`. All servers must serve the same tree, with every acknowledged
 * write and without ephemerals of ended sessions. Then it crashes all of them and checks again.
 */
import type { BrokenRule } from '../../simulate/on-servers/follow-path.js'
import type { ProxiedEnsemble } from '../io/proxied-ensemble.js'
import { epochOf } from '../../core/tree/zxid.js'
import { PacketType, type QuorumPacket } from '../../core/wire/peer/quorum-packet.js'
import type { Client } from '../../client/recording-client.js'
import { connectClient } from '../../client/io/client-socket.js'
import { withLimit } from '../suite/with-limit.js'
import { untilServing } from './until-serving.js'
import { ephemeralOf, pathOf, type ScenarioWriters } from './writers.js'
import { masked } from '../suite/oracle/failure-code.js'

/** @param names the members, if they have changed */
export async function checkFinalState(
  ensemble: ProxiedEnsemble,
  writers: ScenarioWriters,
  names = ensemble.names,
): Promise<BrokenRule | undefined> {
  const before = await checkServers(ensemble, writers, names)
  if (before !== undefined) return before
  await writers.close(ensemble.server(names[0]!).clientPort)
  const left = await ephemeralLeft(ensemble, writers, names)
  if (left !== undefined) return left
  await ensemble.killAll()
  const exits = names.map((name) => ensemble.server(name).exits)
  const after = (await checkServers(ensemble, writers, names)) ?? findExit(ensemble, names, exits)
  return (
    after && { ...after, code: `after-crash ${after.code!}`, found: `after a crash of all, ${after.found}` }
  )
}

/** The servers were equal at their crash, and no packet is held, so nothing explains a further exit. */
function findExit(
  ensemble: ProxiedEnsemble,
  names: readonly number[],
  earlier: readonly number[],
): BrokenRule | undefined {
  const name = names.find((each, at) => ensemble.server(each).exits > earlier[at]!)
  if (name === undefined) return undefined
  return {
    rule: 'BROADCAST-80',
    code: 'exits-by-itself',
    found: `server ${name} exits, and needs another start`,
  }
}

async function checkServers(
  ensemble: ProxiedEnsemble,
  writers: ScenarioWriters,
  names: readonly number[],
): Promise<BrokenRule | undefined> {
  const silent = await untilServing(ensemble, names)
  if (silent !== undefined) return silent
  const twoLeaders = leadersOfOneEpoch(ensemble)
  if (twoLeaders !== undefined) return twoLeaders
  const trees = await readTrees(ensemble, names)
  if ('rule' in trees) return trees
  const isLost = (write: number) =>
    !writers.changes.has(write) && [...trees.values()].every((tree) => !tree.has(pathOf(write)))
  const [acknowledged] = writers.acknowledged.filter(isLost)
  if (acknowledged !== undefined) return lost('SERVICE-20', acknowledged, 'acknowledged')
  const [seen] = [...writers.seen].filter(isLost)
  if (seen !== undefined) return lost('SERVICE-24', seen, 'read by a client')
  const difference = differenceOf(trees)
  return difference === undefined ? undefined : { rule: 'BROADCAST-74', ...difference }
}

const lost = (rule: string, write: number, how: string): BrokenRule => ({
  rule,
  code: 'write-lost',
  found: `write ${write} was ${how}, and is lost: no server has ${pathOf(write)}`,
})

async function readTrees(
  ensemble: ProxiedEnsemble,
  names: readonly number[],
): Promise<ReadonlyMap<number, Tree> | BrokenRule> {
  const trees = new Map<number, Tree>()
  for (const name of names) {
    const tree = await readTree(ensemble.server(name).clientPort)
    if (tree === undefined)
      return {
        rule: 'BROADCAST-85',
        code: 'client-unanswered',
        found: `server ${name} serves, but does not answer a client`,
      }
    trees.set(name, tree)
  }
  return trees
}

async function ephemeralLeft(
  ensemble: ProxiedEnsemble,
  writers: ScenarioWriters,
  names: readonly number[],
): Promise<BrokenRule | undefined> {
  const trees = await readTrees(ensemble, names)
  if ('rule' in trees) return trees
  for (const [name, tree] of trees)
    for (const path of writers.numbers.map(ephemeralOf))
      if (tree.has(path))
        return {
          rule: 'SERVICE-56',
          code: 'ephemeral-left',
          found: `server ${name} has ${path}, whose session has ended`,
        }
  return undefined
}

/** All packets between the servers of an ensemble, the oldest first. */
interface PassedPackets {
  readonly names: readonly number[]
  readonly quorum: {
    passed(from: number, to: number): readonly Pick<QuorumPacket, 'type' | 'zxid'>[]
  }
}

/**
 * Checks whether two servers led in the same epoch, from their packets to learners (BROADCAST-70).
 * The sender of UPTODATE is established in the epoch of its NEWLEADER.
 */
export function leadersOfOneEpoch({ quorum, names }: PassedPackets): BrokenRule | undefined {
  const leaders = new Map<number, number>()
  for (const leader of names)
    for (const learner of names) {
      let epoch = 0
      for (const { type, zxid } of quorum.passed(leader, learner)) {
        if (type === PacketType.NEWLEADER) epoch = epochOf(zxid)
        if (type !== PacketType.UPTODATE) continue
        const first = leaders.get(epoch) ?? leader
        if (first !== leader)
          return {
            rule: 'BROADCAST-70',
            code: 'two-leaders',
            found: `servers ${first} and ${leader} both lead epoch ${epoch}`,
          }
        leaders.set(epoch, leader)
      }
    }
  return undefined
}

/** Data, Stat and ACL of each znode, as text, by its path. */
type Tree = ReadonlyMap<string, string>

/** Each server has its own list of servers there. */
const own = ['/zookeeper/config']

/** Time limit for reading a server's tree, in milliseconds. */
const readLimitMs = 20_000

/** Undefined if the server doesn't answer. */
function readTree(port: number): Promise<Tree | undefined> {
  return withLimit(read(port), readLimitMs).catch(() => undefined)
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
export function differenceOf(trees: ReadonlyMap<number, Tree>): Omit<BrokenRule, 'rule'> | undefined {
  const paths = new Set([...trees.values()].flatMap((tree) => [...tree.keys()]))
  // A missing znode is reported before its parent's different Stat.
  for (const path of paths) {
    const lacking = [...trees].filter(([, tree]) => !tree.has(path)).map(([name]) => name)
    const having = [...trees.keys()].filter((name) => !lacking.includes(name))
    if (lacking.length > 0)
      return {
        code: `znode-missing ${masked(path)} ${lacking.length === 1 ? 'one' : 'several'}`,
        found: `${serversOf(having)} ${path}, which ${serversOf(lacking, 'lack')}`,
      }
  }
  for (const path of paths) {
    const [one, ...others] = [...trees].map(([name, tree]) => ({ name, text: tree.get(path) }))
    const another = others.find(({ text }) => text !== one?.text)
    if (one !== undefined && another !== undefined)
      return {
        code: `znode-differs ${masked(`${path} ${one.text} ${another.text}`)}`,
        found: `${path} differs between server ${one.name} and server ${another.name}: ${one.text} and ${another.text}`,
      }
  }
  return undefined
}

function serversOf(names: readonly number[], verb: 'have' | 'lack' = 'have'): string {
  const one = { have: 'has', lack: 'lacks' }[verb]
  return names.length === 1 ? `server ${names[0]} ${one}` : `servers ${names.join(', ')} ${verb}`
}
