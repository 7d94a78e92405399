/** Summarizes consecutive animation steps of one kind (a "passage") in one sentence for `captions.ts`: "All three servers write it to disk". */
import type { Frame, Picture, ServerPicture } from '../picture.js'
import { capitalize } from '../../../base/text/capitalize.js'
import { joinWords } from '../../../base/text/join-words.js'

/**
 * The input for a passage's sentence. A `Picture` is the ensemble's displayed state, in which `leader` is an index: a sid minus
 * 1.
 */
interface PassageInput {
  /** The sids of the servers that took the steps, sorted. */
  readonly who: readonly number[]
  /** Details that the steps supply for the sentence, such as the reason for a vote. */
  readonly notes: readonly string[]
  readonly before: Picture
  readonly after: Picture
}

/** The sentence for each kind of passage. Null falls back to the last step's own caption. */
const tellers: Readonly<Record<string, (input: PassageInput) => string | null>> = {
  crash: ({ who }) => `Servers ${joinWords(who)} crash. Their memory is lost, and their disks stay.`,
  start: ({ who, after: { servers } }) =>
    who.every((sid) => servers[sid - 1]!.vote === null)
      ? `Servers ${joinWords(who)} start, and look for a leader.`
      : `Servers ${joinWords(who)} start. They know of no leader, so each votes for itself.`,
  cut: ({ notes }) => tellLinks(notes, "can't reach", 'any more'),
  heal: ({ notes }) => tellLinks(notes, 'can reach', 'again'),
  asked: ({ who }) =>
    who.length === 0
      ? null
      : `A client asks server ${who[0]} for a write. The server forwards it to the leader, which proposes it to all.`,
  lost: ({ who }) =>
    `Servers ${joinWords(who)} have lost the connection to their leader, and look for a new one.`,
  timeout: ({ who }) =>
    `Servers ${joinWords(who)} have heard nothing of their leader for too long. They look for a new one.`,
  votes({ who, notes, after: { servers } }) {
    const looking = servers.filter(({ role, isSilent }) => role === 'looking' && isSilent !== true)
    const [first] = looking
    if (who.length < 2 || !first?.vote || looking.some(({ vote }) => vote !== first.vote)) return null
    const name = first.vote
    if (looking.length * 2 <= servers.length)
      return `${capitalize(serversOf(looking.map((each) => each.name)))} vote for server ${name}. They are no majority, so nobody leads, and clients can't write.`
    const why = notes.findLast((note) => note.startsWith(`server ${name} `))?.replace(/^server \d/, 'it')
    // A server that is down or cut off may have a larger sid.
    const among = servers.at(-1)!.name === name ? '' : ' of those that can vote'
    return `Each server adopts a better vote when it receives one. In the end, all vote for server ${name}: ${why ?? `it has the largest number${among}`}.`
  },
  elected({ notes, after: { servers } }) {
    const leader = servers.findLast(({ role, isServing }) => role === 'leading' && !isServing)
    if (leader === undefined) return null
    const followers = followersOf(leader, servers)
    const then =
      followers.length === 0
        ? ''
        : `, and ${serversOf(followers)} ${followers.length === 1 ? 'follows' : 'follow'} it`
    return `${notes.at(-1)}. It becomes the leader${then}.`
  },
  joining: ({ who, after: { servers } }) =>
    who.length === 0
      ? null
      : `The others report their leader. So ${serversOf(who)} ${who.length === 1 ? 'follows' : 'follow'} server ${leaderOf(who[0]!, servers).name}, too.`,
  epoch({ who, before, after: { servers } }) {
    if (who.length === 0) return null
    const { name, promised = 0, isServing } = leaderOf(who[0]!, servers)
    const promise = `${who.length === 1 ? 'promises' : 'promise'} on disk to follow no older leader`
    const opened = Math.max(...before.servers.map((server) => server.promised ?? 0)) < promised
    return opened && !isServing
      ? `Server ${name} opens epoch ${promised}, a new number. ${capitalize(serversOf(who))} ${promise}.`
      : `${capitalize(serversOf(who))} ${promise}: this is epoch ${promised}.`
  },
  'same data'({ who, before, after: { servers } }) {
    if (who.length === 0) return null
    const { name, epoch, isServing } = leaderOf(who[0]!, servers)
    const same = `${capitalize(serversOf(who))} ${who.length === 1 ? 'has' : 'have'} the same data as server ${name}`
    const hasBegun = isServing && !before.servers.some((each) => each.name === name && each.isServing)
    return hasBegun
      ? `${same}. Epoch ${epoch} begins, and clients can write.`
      : `${same}, and ${who.length === 1 ? 'serves' : 'serve'} clients.`
  },
  logged: ({ who, after: { servers } }) =>
    who.length < 2
      ? null
      : `${who.length === servers.length ? `All ${numbers[who.length] ?? who.length} servers` : capitalize(serversOf(who))} write it to disk, and only then acknowledge it.`,
  recovery({ who, notes, before, after }) {
    const { servers } = after
    const wasLeading = ({ name }: ServerPicture): boolean =>
      before.servers.some((each) => each.name === name && each.role === 'leading')
    const leader = servers.find((server) => server.role === 'leading' && !wasLeading(server))
    if (leader !== undefined) {
      const voters = [...followersOf(leader, servers), Number(leader.name)].sort((a, b) => a - b)
      const elected = `${capitalize(serversOf(voters))} elect server ${leader.name}`
      return leader.isServing
        ? `${elected}. Epoch ${leader.epoch} begins, and clients can write.`
        : `${elected}, which opens epoch ${leader.promised}.`
    }
    const joined = who.filter(
      (sid) => servers[sid - 1]!.leader !== null && before.servers[sid - 1]!.leader === null,
    )
    const told = { who, notes, before, after }
    const isLost = (sid: number): boolean =>
      before.servers[sid - 1]!.leader !== null && servers[sid - 1]!.role === 'looking'
    if (joined.length === 0)
      return (who.length > 1 && who.every(isLost) ? tellers['lost'] : tellers['votes'])!(told)
    const [follows, serves] = joined.length === 1 ? ['follows', 'has'] : ['follow', 'have']
    const then = joined.every((sid) => servers[sid - 1]!.isServing) ? `, and ${serves} the same data now` : ''
    return `${capitalize(serversOf(joined))} ${follows} server ${leaderOf(joined[0]!, servers).name}${then}.`
  },
  applied: ({ who }) => `${capitalize(serversOf(who))} apply the committed write: their clients can read it.`,
}

/** One sentence for steps that follow each other. @param id of the passage; undefined for a step of its own */
export function tellPassage(id: string | undefined, frames: readonly Frame[], before: Picture): string {
  if (id === undefined) return frames[0]!.text
  const own = frames.filter(({ passage }) =>
    id === 'recovery' ? passage?.id !== 'aside' : passage?.id === id,
  )
  const { text } = own.at(-1)!
  if (own.every((frame) => frame.text === text)) return text
  const who = own.flatMap(({ passage }) => passage?.who ?? [])
  const told = {
    who: [...new Set(who)].sort((a, b) => a - b),
    notes: own.flatMap(({ passage }) => passage?.note ?? []),
    before,
    after: frames.at(-1)!.picture,
  }
  return tellers[id]?.(told) ?? text
}

/** A provisional caption for the first `steps` of a recovery, while its summary isn't true yet. Null if none is needed. */
export function tellBeginning(
  id: string | undefined,
  frames: readonly Frame[],
  before: Picture,
): { readonly text: string; readonly steps: number } | null {
  if (id !== 'recovery') return null
  const last = frames.at(-1)!.picture.servers
  const leader = last.findIndex(
    ({ role }, at) => role === 'leading' && before.servers[at]!.role !== 'leading',
  )
  const joined = last.flatMap((server, at) =>
    server.leader !== null && before.servers[at]!.leader === null ? [at] : [],
  )
  const awaited = leader === -1 ? joined : [leader]
  const steps = frames.findIndex(({ picture: { servers } }) =>
    awaited.every((at) => {
      const { role, isServing } = servers[at]!
      return role === last[at]!.role && isServing === last[at]!.isServing
    }),
  )
  if (steps <= 0) return null
  const text =
    leader === -1
      ? `${capitalize(serversOf(joined.map((at) => at + 1)))} ${joined.length === 1 ? 'asks' : 'ask'} the others who leads.`
      : 'The servers elect a leader. Clients can’t write until it has a quorum.'
  return { text, steps }
}

const numbers = ['', 'one', 'two', 'three', 'four', 'five', 'six', 'seven']

const followersOf = ({ name }: ServerPicture, servers: readonly ServerPicture[]): readonly number[] =>
  servers.flatMap(({ leader }, at) => (leader !== null && servers[leader]!.name === name ? [at + 1] : []))

/** The leader of a server, or the server itself. */
function leaderOf(sid: number, servers: readonly ServerPicture[]): ServerPicture {
  const server = servers[sid - 1]!
  return servers[server.leader ?? sid - 1]!
}

export const serversOf = (sids: readonly (string | number)[]): string =>
  `${sids.length === 1 ? 'server' : 'servers'} ${joinWords(sids)}`

/** @param notes the ends of each link, as `1,3` */
function tellLinks(notes: readonly string[], reach: string, then: string): string | null {
  const pairs = notes.map((note) => note.split(','))
  const common = pairs[0]!.find((sid) => pairs.every((pair) => pair.includes(sid)))
  if (common === undefined) return null
  const others = pairs.map((pair) => pair.find((sid) => sid !== common)!)
  return `Server ${common} ${reach} servers ${joinWords(others)} ${then}.`
}
