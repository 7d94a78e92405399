/** Asks running servers who leads, which members they have, and whether their trees agree. It only reads. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Stat, Reply, Request } from '../../../spec/vocabulary/index.js'
import { ask, statusOf } from '../../base/io/four-letter-words.js'
import { numbered } from '../../base/text/format-numbers.js'
import { configPath } from '../../core/tree/paths.js'
import { epochOf, formatHex } from '../../core/tree/zxid.js'
import type { Client } from '../../client/recording-client.js'
import { inTime, withLimit } from '../../conform/suite/with-limit.js'
import { openClient } from '../../client/io/client-socket.js'
import type { AddressArgument } from '../arguments/address-argument.js'

interface Asked {
  /** A line each. */
  readonly findings: readonly string[]
  /** What was compared. */
  readonly summary: string
}

/** Findings of one kind that are looked for. */
const most = 10

export async function askEnsemble(addresses: readonly Address[], reads: number): Promise<Asked> {
  let roles = await rolesOf(addresses)
  // An election takes a moment, and is no fault.
  if (roles.findings.length > 0) roles = await sleep(1000).then(() => rolesOf(addresses))
  const { serving, leader } = roles
  const findings = [...roles.findings]
  const digests = await compareDigests(serving)
  const opened = await Promise.all(
    serving.map((address) => RunningTree.open(address).catch(() => address.name)),
  )
  const trees = opened.filter((each) => typeof each !== 'string')
  for (const name of opened)
    if (typeof name === 'string') findings.push(`${name} serves, but opens no session`)
  let [compared, members] = [0, 0]
  try {
    findings.push(...(await compareMembers(trees)))
    members = (await trees[0]?.text(configPath))?.match(/^server\./gm)?.length ?? 0
    const walked = await compareTrees(trees, reads)
    compared = walked.count
    findings.push(
      ...walked.findings,
      ...digests.findings,
      ...(leader === undefined ? [] : await orphansOf(leader, trees, walked.owned)),
    )
  } catch (error) {
    findings.push(`${(error as Error).message}; the comparison is incomplete`)
  } finally {
    await Promise.all(trees.map((tree) => tree.close()))
  }
  const digest =
    digests.at === undefined
      ? 'no digests (the four-letter word hash)'
      : `digests equal at ${formatHex(digests.at)}`
  const unasked =
    members > addresses.length ? `; not asked: ${numbered(members - addresses.length, 'other member')}` : ''
  const led = leader === undefined ? '' : `, ${leader.name} leads`
  return {
    findings,
    summary: `${numbered(serving.length, 'server')} in agreement${led}; ${numbered(compared, 'znode')} compared, ${digest}${unasked}`,
  }
}

async function rolesOf(addresses: readonly Address[]) {
  const all = await Promise.all(
    addresses.map(async (address) => ({ ...address, status: await statusOf(address.port, address.host) })),
  )
  const withMode = (...modes: readonly string[]) =>
    all.filter(({ status }) => modes.includes(status?.mode ?? ''))
  const [leaders, alone] = [withMode('leader'), withMode('standalone')]
  const findings = [
    ...all.filter(({ status }) => status === undefined).map(({ name }) => `${name} does not answer`),
    ...all
      .filter(({ status }) => status !== undefined && status.mode === undefined)
      .map(({ name }) => `${name} serves no clients, or doesn't allow the four-letter word srvr`),
    ...withMode('read-only').map(({ name }) => `${name} has no quorum, and is read-only`),
    ...(all.length > 1 ? alone.map(({ name }) => `${name} is standalone, and belongs to no ensemble`) : []),
  ]
  if (leaders.length > 1)
    findings.push(
      `several servers lead: ${leaders.map(({ name, status }) => `${name} in epoch ${epochOf(status!.zxid)}`).join(', ')}`,
    )
  return {
    findings,
    leader: leaders[0] ?? alone[0],
    serving: withMode('leader', 'follower', 'observer', 'standalone'),
  }
}

/** Names of servers by what they answered; undefined if all answered the same. */
function disagreement(answers: readonly (readonly [name: string, answer: string])[]): string | undefined {
  const groups = new Map<string, string[]>()
  for (const [name, answer] of answers) groups.set(answer, [...(groups.get(answer) ?? []), name])
  return groups.size < 2
    ? undefined
    : [...groups].map(([answer, names]) => `${names.join(' and ')}: ${answer}`).join('; ')
}

/** Servers keep the digest of the whole tree after every 128th transaction. */
async function compareDigests(servers: readonly Address[]): Promise<{ at?: bigint; findings: string[] }> {
  const histories = await Promise.all(
    servers.map(
      async ({ port, host }) =>
        new Map(
          [...(await ask(port, 'hash', host)).matchAll(/^([\da-f]+): (-?\d+)$/gm)].map(([, zxid, digest]) => [
            zxid!,
            digest!,
          ]),
        ),
    ),
  )
  const zxid = [...(histories[0]?.keys() ?? [])].findLast((each) =>
    histories.every((history) => history.has(each)),
  )
  if (zxid === undefined) return { findings: [] }
  const found = disagreement(servers.map(({ name }, at) => [name, histories[at]!.get(zxid)!]))
  return {
    at: BigInt(`0x${zxid}`),
    findings: found === undefined ? [] : [`the digests of the trees differ at 0x${zxid}: ${found}`],
  }
}

async function compareMembers(trees: readonly RunningTree[]): Promise<string[]> {
  const membersOf = async (tree: RunningTree): Promise<[string, string]> => {
    const lines = [...(await tree.text(configPath)).matchAll(/^server\.(\d+)=(.*)$/gm)]
    // Without reconfig, each server may name the others' hosts in its own way.
    return [
      tree.name,
      lines
        .map(([, sid, rest]) => `${sid}${rest!.includes(':observer') ? ' (observer)' : ''}`)
        .sort()
        .join(', ') || 'none',
    ]
  }
  const look = async () => {
    await Promise.all(trees.map((tree) => tree.sync()))
    return disagreement(await Promise.all(trees.map(membersOf)))
  }
  const found = (await look()) && (await look())
  return found === undefined ? [] : [`the servers have different members: ${found}`]
}

const stateOf = (stat: Stat | undefined): string =>
  stat === undefined
    ? 'missing'
    : `version ${stat.version} by ${formatHex(stat.mzxid)}, ACL version ${stat.aversion}`

/** Reads the upper znodes. Writes go on meanwhile, so a difference counts only if it stays the same across two `sync`s. */
async function compareTrees(trees: readonly RunningTree[], reads: number) {
  const findings: string[] = []
  const owned = new Map<string, bigint>()
  const queue = trees.length === 0 ? [] : ['/']
  const compare = (stats: readonly (Stat | undefined)[]) =>
    disagreement(trees.map(({ name }, at) => [name, stateOf(stats[at])]))
  const confirmed = async (path: string) => {
    await Promise.all(trees.map((tree) => tree.sync()))
    return compare(await Promise.all(trees.map((tree) => tree.stat(path))))
  }
  let count = 0
  for (; count < Math.min(queue.length, reads) && findings.length < most; count++) {
    const path = queue[count]!
    const read = await Promise.all(trees.map((tree) => tree.read(path)))
    if (compare(read.map(({ stat }) => stat)) !== undefined) {
      const found = await confirmed(path)
      if (found !== undefined && found === (await confirmed(path))) findings.push(`${path} differs: ${found}`)
    }
    const owner = read[0]!.stat?.ephemeralOwner ?? 0n
    if (owner !== 0n) owned.set(path, owner)
    const lists = read.map(({ children }) => new Set(children))
    for (const name of new Set(read.flatMap(({ children }) => children))) {
      const child = `${path === '/' ? '' : path}/${name}`
      // A child that some server lacks is read next.
      if (!lists.every((list) => list.has(name))) queue.splice(count + 1, 0, child)
      else if (child !== '/zookeeper' && queue.length < reads) queue.push(child)
    }
  }
  return { findings, count, owned }
}

/** Only the leader's `dump` lists all sessions. A znode that is still there after that list has lost its session before. */
async function orphansOf(
  leader: Address,
  trees: readonly RunningTree[],
  owned: ReadonlyMap<string, bigint>,
): Promise<string[]> {
  const [tree] = trees
  if (tree === undefined || owned.size === 0) return []
  const ended = async (): Promise<(session: bigint) => boolean> => {
    const [list, rest] = (await ask(leader.port, 'dump', leader.host)).split('ephemeral nodes dump:')
    const alive = new Set(list!.match(/0x[\da-f]+/g))
    return (session) => rest !== undefined && !alive.has(formatHex(session))
  }
  const hasEnded = await ended()
  const suspects = [...owned].filter(([, session]) => hasEnded(session)).slice(0, most)
  if (suspects.length === 0) return []
  await sleep(1000)
  await tree.sync()
  const stillEnded = await ended()
  const findings: string[] = []
  for (const [path, session] of suspects)
    if (stillEnded(session) && (await tree.stat(path))?.ephemeralOwner === session)
      findings.push(`${path} outlives its session ${formatHex(session)}`)
  return findings
}

interface Address extends AddressArgument {
  /** As it was given. */
  readonly name: string
}

/** Milliseconds for each answer. */
const patience = 10_000
/** Children above which a znode is not listed: that would keep its server busy. */
const mostChildren = 20_000

/** Reads the tree of one running server, in a session of its own, one request at a time. */
class RunningTree {
  private constructor(
    readonly name: string,
    private readonly client: Client,
  ) {}

  static async open(address: Address): Promise<RunningTree> {
    const client = await openClient(address)
    if ((await withLimit(client.greet(), patience)) !== undefined)
      return new RunningTree(address.name, client)
    client.destroy()
    throw new Error(`${address.name} does not answer`)
  }

  async sync(): Promise<void> {
    await this.ask({ op: 'sync', path: '/' })
  }

  async stat(path: string): Promise<Stat | undefined> {
    const { result } = await this.ask({ op: 'exists', path, watch: false })
    return result?.op === 'exists' ? result.stat : undefined
  }

  /** No children where the ACL hides them. */
  async read(
    path: string,
  ): Promise<{ readonly stat: Stat | undefined; readonly children: readonly string[] }> {
    const stat = await this.stat(path)
    if (stat === undefined || stat.numChildren === 0 || stat.numChildren > mostChildren)
      return { stat, children: [] }
    const { result } = await this.ask({ op: 'getChildren', path, watch: false })
    return { stat, children: result?.op === 'getChildren' ? result.children : [] }
  }

  async text(path: string): Promise<string> {
    const { result } = await this.ask({ op: 'getData', path, watch: false })
    return result?.op === 'getData' ? Buffer.from(result.data ?? []).toString() : ''
  }

  async close(): Promise<void> {
    await withLimit(this.client.close(), 1000).catch(() => {})
    this.client.destroy()
  }

  private ask(request: Request): Promise<Reply> {
    const silent = () => new Error(`${this.name} has stopped answering`)
    return inTime(
      this.client.request(request).catch(() => Promise.reject(silent())),
      patience,
      silent,
    )
  }
}
