/** Writes the last caption of `counterexample-story.ts`: the violation's consequence for clients. It tries each claim in a `Player`, as a reader would. */
import type { Animator } from '../animator.js'
import type { Picture, ServerPicture } from '../picture.js'
import { Player } from '../player.js'
import { serversOf } from '../ensemble/tell-passage.js'

const tellers: Readonly<Record<string, (maker: Animator) => string | null>> = {
  'BROADCAST-74': tellDifferentData,
  'BROADCAST-77': describeUnderReplicatedWrite,
  'BROADCAST-81': (maker) =>
    tellGap(maker) ??
    'The snapshot and the log on a server’s disk add up to data that the service never had.',
  'BROADCAST-82': () => 'No rule says what the server does with this message in its state.',
  'ELECTION-87': tellLeftOut,
  'RECONFIGURATION-80': tellLists,
}

/** Null where neither the last picture nor the model shows more than the checker has found. */
export const tellEnding = (rule: string, maker: Animator): string | null => tellers[rule]?.(maker) ?? null

const lastOf = ({ animation }: Animator): Picture => animation.frames.at(-1)!.picture

/**
 * Gives the commands of each phase, and waits for the servers after it. Commands that aren't possible are left out.
 * @returns null if a step of the variant throws
 */
function play(maker: Animator, ...phases: readonly (readonly string[])[]): Picture | null {
  const player = new Player({ maker, scenes: [{ from: 0, title: '', text: '' }] })
  try {
    for (const phase of phases) {
      player.seek(Infinity)
      for (const command of phase)
        if (player.doable().some((each) => each.command === command)) player.do(command)
    }
    return player.frames.at(-1)!.picture
  } catch {
    return null
  }
}

const toAll = (command: string, servers: readonly ServerPicture[]): string[] =>
  servers.map(({ name }) => `${command} ${name}`)

/** Restores the network, and starts the servers. */
const repairs = ({ cut, servers }: Picture, started = servers): string[] => [
  ...cut.map(([a, b]) => `heal ${a + 1}-${b + 1}`),
  ...toAll('hear', servers),
  ...toAll('start', started),
]

/** A committed write that too few servers have on disk. */
function describeUnderReplicatedWrite(maker: Animator): string | null {
  const picture = lastOf(maker)
  const { servers, clients, committed } = picture
  const owners = (write: string) => servers.filter((server) => hasOnDisk(server, write))
  const write = committed.find((each) => owners(each).length * 2 <= servers.length)
  if (write === undefined) return null
  const told = clients.some(({ says }) => says === `write ${write} is done`)
    ? `The client was told that write ${write} is done`
    : `Write ${write} is committed`
  const having = owners(write)
  if (having.length === 0) return `${told}, and no server has it on disk.`
  const fact = `${told}, and only ${named(having)} ${having.length === 1 ? 'has' : 'have'} it on disk.`

  const others = servers.filter((server) => !having.includes(server))
  const losesWrite = (crashed: readonly ServerPicture[]): boolean => {
    const commands = [...toAll('crash', crashed), ...repairs(picture, others)]
    // A reader may be quick or slow between two commands.
    return [[commands], commands.map((command) => [command])].every((phases) =>
      play(maker, ...phases, toAll('start', having))?.servers.every(
        (server) => server.isServing && !has(server, write),
      ),
    )
  }
  // The fewest crashes first. A server that has the write in memory may still log it, so it crashes before the others.
  const running = [...others, ...having].filter(({ role }) => role !== 'down')
  const crashed = [
    [],
    running.filter((server) => having.includes(server)),
    running.filter((server) => has(server, write)),
    running,
  ].find(losesWrite)
  if (crashed === undefined) return fact
  const order = crashed.map(({ name }, at) =>
    at === 0 ? `server ${name} crashes now, ` : `then server ${name}, `,
  )
  const first = crashed.length === 0 ? '' : `${order.join('')}and `
  const back = having.some((server) => server.role === 'down' || crashed.includes(server))
    ? `the others recover before ${named(having)} ${having.length === 1 ? 'restarts' : 'restart'}`
    : 'all servers run and reach each other'
  return `${fact} If ${first}${back}, every server ends up without the write.`
}

/** A later write on a disk that lacks an earlier one. */
function tellGap(maker: Animator): string | null {
  const picture = lastOf(maker)
  for (const [at, server] of picture.servers.entries()) {
    const last = server.log.findLast(({ isOnDisk }) => isOnDisk)
    const missing = picture.committed.find(
      (write) => Number(write) < Number(last?.write) && !hasOnDisk(server, write),
    )
    if (missing === undefined) continue
    const fact = `Server ${server.name} has write ${last!.write} on disk, and lacks write ${missing}, which was committed before.`
    const restarted = play(maker, [`crash ${server.name}`, ...repairs(picture)])?.servers[at]
    return restarted?.isServing === true && !has(restarted, missing)
      ? `${fact} If it restarts now, it serves its clients without that write.`
      : fact
  }
  return null
}

function tellDifferentData(maker: Animator): string | null {
  const serving = play(maker, repairs(lastOf(maker)))?.servers.filter(({ isServing }) => isServing) ?? []
  const data = serving.map(({ log }) =>
    log.flatMap(({ write, isApplied }) => (isApplied ? write : [])).join(),
  )
  return new Set(data).size > 1
    ? 'Even when all servers run and reach each other, clients of different servers read different data.'
    : null
}

/** Servers that look for a leader although there is one. */
function tellLeftOut(maker: Animator): string | null {
  const { servers } = lastOf(maker)
  const leader = servers.find(({ role }) => role === 'leading')
  const looking = servers.filter(({ role }) => role === 'looking')
  if (leader === undefined || looking.length === 0) return null
  return `Server ${leader.name} leads, without ${named(looking)}. However often the servers repeat their votes, they never all agree.`
}

/** Servers that count votes by different lists of members. */
function tellLists(maker: Animator): string | null {
  const { servers } = lastOf(maker)
  if (new Set(servers.map(({ members }) => members)).size < 2) return null
  const told = servers.map(({ name, members }) => `server ${name} by {${members}}`).join(', ')
  return `The servers count votes by different lists of members: ${told}.`
}

const has = ({ log }: ServerPicture, write: string): boolean => log.some((entry) => entry.write === write)

const hasOnDisk = ({ log }: ServerPicture, write: string): boolean =>
  log.some((entry) => entry.write === write && entry.isOnDisk)

const named = (servers: readonly ServerPicture[]): string => serversOf(servers.map(({ name }) => name))
