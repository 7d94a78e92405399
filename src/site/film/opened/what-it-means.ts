/** What is wrong at the end of a counterexample, and who notices it, in plain words. */
import type { Picture, ServerPicture } from '../picture.js'

const tellers: Readonly<Record<string, (picture: Picture) => string | null>> = {
  'BROADCAST-77': tellRareWrite,
  'BROADCAST-81': ({ servers, committed }) =>
    tellGap(servers, committed) ??
    'A server would restart with data that the service never had. No server reports an error: clients notice it when they read.',
  'BROADCAST-74': () => 'Clients of different servers read different data, and no server reports an error.',
  'BROADCAST-82': () => 'The server can’t continue, and its operator finds the error in its log.',
  'RECONFIGURATION-80': ({ servers }) => tellLists(servers),
}

/** Null where the picture doesn't show it. @param picture the last one */
export const whatItMeans = (rule: string, picture: Picture): string | null => tellers[rule]?.(picture) ?? null

/** A committed write that too few servers have on disk. */
function tellRareWrite({ servers, clients, committed }: Picture): string | null {
  const owners = (write: string) => servers.filter((server) => hasOnDisk(server, write))
  const write = committed.find((each) => owners(each).length * 2 <= servers.length)
  if (write === undefined) return null
  const told = clients.some(({ says }) => says === `write ${write} is done`)
    ? `The client was told that write ${write} is done`
    : `Write ${write} is committed`
  const having = owners(write)
  const [first] = having
  if (first === undefined) return `${told}, and no server has it.`
  const name = `server ${first.name}`
  if (having.length > 1) return `${told}, and too few servers have it on disk.`
  const leader = servers.find((server) => server.role === 'leading' && !hasOnDisk(server, write))
  const then =
    leader !== undefined
      ? `Server ${leader.name} leads without it, so ${name} will have to remove it.`
      : `If ${name} fails now, the others can go on without it, and it is gone.`
  return `${told}, and only ${name} has it on disk. ${then} No server reports an error: a client notices it when it reads.`
}

/** A later write on a disk that lacks an earlier one. */
function tellGap(servers: readonly ServerPicture[], committed: readonly string[]): string | null {
  for (const server of servers) {
    const last = server.log.findLast(({ isOnDisk }) => isOnDisk)
    const missing = committed.find(
      (write) => Number(write) < Number(last?.write) && !hasOnDisk(server, write),
    )
    if (missing !== undefined)
      return `Server ${server.name} has write ${last!.write} on disk, and lacks write ${missing}, which was committed before. After its next restart, its clients miss that write, and no server reports an error.`
  }
  return null
}

/** Servers that count votes by different lists of members. */
function tellLists(servers: readonly ServerPicture[]): string | null {
  const lists = [...new Set(servers.map(({ members = '' }) => members))]
  if (lists.length < 2) return null
  const told = servers.map(({ name, members }) => `server ${name} by {${members}}`).join(', ')
  const [first, second] = lists.map((members) => members.split(' '))
  const then = first!.some((sid) => second!.includes(sid))
    ? 'So they may not agree on what is committed.'
    : 'If the network breaks now, each list can elect a leader of its own. Both confirm writes to their clients, and neither has the other’s. No server reports an error.'
  return `The servers count votes by different lists of members: ${told}. ${then}`
}

const hasOnDisk = ({ log }: ServerPicture, write: string): boolean =>
  log.some((entry) => entry.write === write && entry.isOnDisk)
