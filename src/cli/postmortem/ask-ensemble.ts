/** Asks running servers who leads, which members they have, and whether their trees agree. It only reads. */
import { setTimeout as sleep } from 'node:timers/promises'
import { ask, isRefused, statusOf } from '../../base/io/four-letter-words.js'
import { numbered } from '../../base/text/format-numbers.js'
import { configPath } from '../../core/tree/paths.js'
import { epochOf, formatHex } from '../../core/tree/zxid.js'
import { groupBy } from '../../postmortem/group-by.js'
import { sidsIn, votersIn } from '../../postmortem/members.js'
import { type Address, RunningTree, type ZnodeSighting } from './running-tree.js'

interface EnsembleFindings {
  /** A line each. */
  readonly findings: readonly string[]
  /** What was compared, and what was not. */
  readonly summary: string
  /** Whether every znode was compared. */
  readonly isComplete: boolean
}

interface ComparisonResult {
  readonly findings?: readonly string[]
  /** Parts of the summary. */
  readonly done?: readonly string[]
  readonly skipped?: readonly string[]
  readonly omitsZnodes?: boolean
}

/** The limit on findings of one kind. */
const maxFindings = 10

/** @param reads the maximum number of znodes to read on each server */
export async function askEnsemble(addresses: readonly Address[], reads: number): Promise<EnsembleFindings> {
  let roles = await rolesOf(addresses)
  // An election in progress is no fault, so ask again after a second.
  if (roles.findings.length > 0) roles = await sleep(1000).then(() => rolesOf(addresses))
  const { serving, leader } = roles
  const results: ComparisonResult[] = [roles]
  const opened = await Promise.all(
    serving.map((address) => RunningTree.open(address).catch(() => address.name)),
  )
  const trees = opened.filter((each) => typeof each !== 'string')
  for (const name of opened)
    if (typeof name === 'string')
      results.push({
        findings: [`${name} serves, but opens no session; a limit such as maxClientCnxns may refuse it`],
      })
  try {
    results.push(await compareMembers(trees, addresses))
    const walked = await compareTrees(trees, reads)
    results.push(walked, await compareCounts(trees))
    if (leader !== undefined) results.push(await orphansOf(leader, trees, walked.owned))
  } catch (error) {
    results.push({
      findings: [`${(error as Error).message}; the comparison is incomplete`],
      omitsZnodes: true,
    })
  } finally {
    await Promise.all(trees.map((tree) => tree.close()))
  }
  results.push(await compareDigests(serving))
  const all = (part: 'findings' | 'done' | 'skipped') => results.flatMap((each) => each[part] ?? [])
  const led = leader === undefined ? '' : `, ${leader.name} leads`
  const skipped = all('skipped').length === 0 ? '' : `; not compared: ${all('skipped').join(', ')}`
  const findings = all('findings')
  const isComplete = !results.some(({ omitsZnodes }) => omitsZnodes)
  const servers = numbered(serving.length, 'server')
  const verdict = isComplete
    ? `${servers} in agreement`
    : `inconclusive: only some znodes of ${servers} were compared`
  return {
    findings,
    isComplete,
    summary: `${findings.length > 0 ? numbered(findings.length, 'finding') : verdict}${led}; ${all('done').join(', ')}${skipped}`,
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
      .map(({ name, status }) =>
        status!.isRefused ? describeRefusal([name], 'srvr') : `${name} serves no clients`,
      ),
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

const describeRefusal = (names: readonly string[], word: string): string =>
  `${names.join(' and ')} ${names.length === 1 ? 'refuses' : 'refuse'} the four-letter word ${word}; allow ${word} in 4lw.commands.whitelist`

/** Names of servers by what they answered; undefined if all answered the same. */
function disagreement(answers: readonly (readonly [name: string, answer: string])[]): string | undefined {
  const groups = groupBy(answers, ([, answer]) => answer)
  if (groups.length < 2) return undefined
  return groups.map((alike) => `${alike.map(([name]) => name).join(' and ')}: ${alike[0][1]}`).join('; ')
}

/** Servers keep the digest of the whole tree after every 128th transaction. It is 0 where digests are off. */
async function compareDigests(servers: readonly Address[]): Promise<ComparisonResult> {
  const all = await Promise.all(
    servers.map(async ({ name, port, host }) => {
      const answer = await ask(port, 'hash', host)
      const lines = [...answer.matchAll(/^([\da-f]+): (-?[1-9]\d*)$/gm)]
      return {
        name,
        isRefused: isRefused(answer),
        digests: new Map(lines.map(([, zxid, digest]) => [zxid!, digest!])),
      }
    }),
  )
  const refusing = all.flatMap((each) => (each.isRefused ? [each.name] : []))
  const having = all.filter(({ digests }) => digests.size > 0)
  const zxid = [...(having[0]?.digests.keys() ?? [])].findLast((each) =>
    having.every(({ digests }) => digests.has(each)),
  )
  if (zxid === undefined || having.length < Math.min(2, all.length))
    return {
      skipped: [
        `digests (${refusing.length > 0 ? describeRefusal(refusing, 'hash') : 'the servers keep no digest of the same zxid'})`,
      ],
    }
  const found = disagreement(having.map(({ name, digests }) => [name, digests.get(zxid)!]))
  return {
    findings: found === undefined ? [] : [`the digests of the trees differ at 0x${zxid}: ${found}`],
    done: [`digests equal at 0x${zxid}`],
    skipped: all
      .filter((each) => !having.includes(each))
      .map(
        ({ name }) =>
          `the digest of ${name} (${refusing.includes(name) ? describeRefusal(['it'], 'hash') : 'it has none'})`,
      ),
  }
}

/** How often busy servers are asked for their counts. */
const countAttempts = 20

/** `srvr` may count a transaction that its zxid doesn't have yet, so a difference must show twice in a row. */
async function compareCounts(trees: readonly RunningTree[]): Promise<ComparisonResult> {
  let before: string | undefined
  for (let attempt = 0; attempt < countAttempts && trees.length > 0; attempt++) {
    await Promise.all(trees.map((tree) => tree.sync()))
    const answers = await Promise.all(trees.map(({ address }) => ask(address.port, 'srvr', address.host)))
    const zxids = answers.map((answer) => /^Zxid: (\w+)$/m.exec(answer)?.[1])
    const counts = answers.map((answer) => /^Node count: (\d+)$/m.exec(answer)?.[1])
    if (new Set(zxids).size > 1 || counts.includes(undefined)) continue
    const found = disagreement(trees.map(({ name }, at) => [name, counts[at]!]))
    if (found === undefined) return { done: [`counts equal at ${zxids[0]}`] }
    if (found === before) return { findings: [`the counts of znodes differ at ${zxids[0]}: ${found}`] }
    before = found
  }
  return { skipped: ['counts of znodes (the servers were never at one zxid)'] }
}

/**
 * The members that a server works with; empty if it doesn't tell. Without `reconfig` they are those of its zoo.cfg, which `conf` prints.
 * Its `/zookeeper/config` then has the version 0, and may have come with an old snapshot.
 */
async function membersOf(tree: RunningTree): Promise<string> {
  await tree.sync()
  const printed = await ask(tree.address.port, 'conf', tree.address.host)
  if (sidsIn(printed).length > 0) return printed
  const stored = await tree.text(configPath)
  return /^version=0*[1-9a-f]/m.test(stored) ? stored : ''
}

async function compareMembers(
  trees: readonly RunningTree[],
  asked: readonly Address[],
): Promise<ComparisonResult> {
  const look = async () => {
    const texts = await Promise.all(trees.map(membersOf))
    // Without reconfig, each server may name the others' hosts in its own way.
    const lists = texts.map((text) =>
      sidsIn(text)
        .map((sid) => (votersIn(text)?.includes(sid) === false ? `${sid} (observer)` : sid))
        .sort(),
    )
    const answers = trees.map(({ name }, at) => [name, lists[at]!.join(', ')] as const)
    return { lists, found: disagreement(answers.filter(([, list]) => list !== '')) }
  }
  const first = await look()
  const { lists, found } = first.found === undefined ? first : await look()
  // The ensemble's size, to report members that weren't asked. A stored list may predate a removal, so the shortest counts.
  const stored = await Promise.all(trees.map(async (tree) => sidsIn(await tree.text(configPath))))
  const known = lists.some((list) => list.length > 0) ? lists : stored
  const [fewest = 0] = known
    .map(({ length }) => length)
    .filter((length) => length > 0)
    .sort((a, b) => a - b)
  return {
    findings: found === undefined ? [] : [`the servers have different members: ${found}`],
    skipped: [
      ...(fewest > asked.length ? [`${numbered(fewest - asked.length, 'other member')} (not asked)`] : []),
      ...(trees.length > 1 && lists.some((list) => list.length === 0)
        ? ['lists of members (allow the four-letter word conf in 4lw.commands.whitelist)']
        : []),
    ],
  }
}

const stateOf = (stat: ZnodeSighting): string =>
  typeof stat === 'string'
    ? stat
    : `version ${stat.version} by ${formatHex(stat.mzxid)}, data ${stat.data}, ACL ${stat.acl} version ${stat.aversion}, owner ${formatHex(stat.ephemeralOwner)}`

/** Each server writes these itself, so they may differ: its list of members, and its counts for quotas. */
const isOwnRecord = (path: string): boolean =>
  path === configPath || /^\/zookeeper\/quota\/.*\/zookeeper_stats$/.test(path)

/**
 * Compares znodes breadth first. Writes continue meanwhile, so a difference counts only if it stays the same across two `sync`s.
 */
async function compareTrees(trees: readonly RunningTree[], reads: number) {
  const findings: string[] = []
  // The ephemerals that were seen, with their sessions.
  const owned = new Map<string, bigint>()
  const queue = trees.length === 0 ? [] : ['/']
  // An ACL hides a znode's content, but not its existence. So `hidden` conflicts only with `missing`.
  const compare = (stats: readonly ZnodeSighting[]) =>
    disagreement(
      trees.flatMap(({ name }, at) =>
        stats[at] === 'hidden' && !stats.includes('missing') ? [] : [[name, stateOf(stats[at]!)] as const],
      ),
    )
  const confirmed = async (path: string) => {
    await Promise.all(trees.map((tree) => tree.sync()))
    return compare(await Promise.all(trees.map((tree) => tree.stat(path))))
  }
  let [count, hidden, unlisted, isCut] = [0, 0, 0, false]
  for (; count < Math.min(queue.length, reads) && findings.length < maxFindings; count++) {
    const path = queue[count]!
    const read = await Promise.all(trees.map((tree) => tree.read(path)))
    if (compare(read.map(({ stat }) => stat)) !== undefined) {
      const found = await confirmed(path)
      if (found !== undefined && found === (await confirmed(path))) findings.push(`${path} differs: ${found}`)
    }
    for (const { stat } of read)
      if (typeof stat !== 'string' && stat.ephemeralOwner !== 0n) owned.set(path, stat.ephemeralOwner)
    const lists = read.flatMap(({ children }) => (children === undefined ? [] : [new Set(children)]))
    if (read.some(({ stat }) => stat === 'hidden')) hidden++
    else if (lists.length < read.length) unlisted++
    for (const name of new Set(read.flatMap(({ children = [] }) => children))) {
      const child = `${path === '/' ? '' : path}/${name}`
      // A child that some server lacks is read next.
      if (!lists.every((list) => list.has(name))) queue.splice(count + 1, 0, child)
      else if (isOwnRecord(child)) continue
      else if (queue.length < reads) queue.push(child)
      else isCut = true
    }
  }
  const skipped = [
    ...(isCut || count < queue.length ? ['the other znodes (--reads)'] : []),
    ...(hidden > 0
      ? [
          `${numbered(hidden, 'znode')} with an ACL that forbids reading, and all below (pass the data directories)`,
        ]
      : []),
    ...(unlisted > 0
      ? [`the many children of ${numbered(unlisted, 'znode')} (pass the data directories)`]
      : []),
  ]
  return {
    findings,
    done: [`${numbered(count - hidden, 'znode')} compared`],
    skipped,
    omitsZnodes: skipped.length > 0,
    owned,
  }
}

/**
 * Finds ephemerals that outlive their session. Only the leader's `dump` lists all sessions. The znode is read again after the
 * dump, because its session may have ended normally in between.
 */
async function orphansOf(
  leader: Address,
  trees: readonly RunningTree[],
  owned: ReadonlyMap<string, bigint>,
): Promise<ComparisonResult> {
  if (owned.size === 0) return {}
  let answer = ''
  const sessions = async () => {
    answer = await ask(leader.port, 'dump', leader.host)
    const [list, rest] = answer.split('ephemeral nodes dump:')
    return rest === undefined ? undefined : new Set(list!.match(/0x[\da-f]+/g))
  }
  const alive = await sessions()
  if (alive === undefined) {
    const why = isRefused(answer)
      ? describeRefusal([leader.name], 'dump')
      : `${leader.name} lists none to dump`
    return { skipped: [`sessions of ephemerals (${why})`] }
  }
  const suspects = [...owned].filter(([, session]) => !alive.has(formatHex(session))).slice(0, maxFindings)
  if (suspects.length === 0) return {}
  await sleep(1000)
  const stillAlive = await sessions()
  await Promise.all(trees.map((tree) => tree.sync()))
  const findings: string[] = []
  for (const [path, session] of suspects) {
    const stats = await Promise.all(trees.map((tree) => tree.stat(path)))
    const isThere = stats.some((stat) => typeof stat !== 'string' && stat.ephemeralOwner === session)
    if (isThere && stillAlive?.has(formatHex(session)) === false)
      findings.push(`${path} outlives its session ${formatHex(session)}`)
  }
  return { findings }
}
