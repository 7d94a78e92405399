/** Collects the data of the status page. */
import { epochOf, formatHex } from '../../core/tree/zxid.js'
import { clientText, isEverywhere, type Member } from '../config/members.js'
import type { ServerCore } from '../core.js'
import type { MemberStatus } from '../ensemble/member-status.js'
import { requestNames } from '../../core/wire/index.js'
import type { AdministeredServer } from './administered.js'
import { phaseOf } from './ensemble-commands.js'
import type { History } from './history.js'
import type { ClientRow, Figures, Overview, ServerRow } from './overview.js'

export interface SrvrReply {
  /** Undefined while it serves no clients. */
  readonly mode: string | undefined
  readonly zxid: bigint
}

/** Asks the other members. Those that don't answer are missing. */
export type MemberQuery = (
  members: readonly (readonly [bigint, { readonly host: string; readonly port: number }])[],
) => Promise<ReadonlyMap<bigint, SrvrReply>>

const maxRows = 10
/** WIRE-84: the page shows only the beginning of a longer path. */
const maxPathLength = 1000

const shorten = (path: string): string =>
  path.length > maxPathLength ? `${path.slice(0, maxPathLength)}…` : path

/** @param since milliseconds since 1970 after which samples are wanted */
export async function collectOverview(
  server: AdministeredServer,
  history: History,
  askMembers: MemberQuery,
  since: number,
): Promise<Overview> {
  // `core` is undefined while this server serves no clients, and `member` if it is standalone.
  const { core, member, config } = server
  const inspection = core?.context.parts.inspection
  const mode = inspection?.mode() ?? (member === undefined ? 'starting' : phaseOf(member))
  return {
    version: server.version,
    sid: member === undefined ? null : String(member.sid),
    mode,
    servers: member === undefined ? [] : await serversOf(member, mode, core, askMembers),
    figures: core === undefined ? null : figuresOf(core),
    samples: history.since(since),
    slowest: history.slowest.map(({ at, ms, type, path, session, peer }) => ({
      at,
      ms,
      path: path && shorten(path),
      client: peer,
      operation: requestNames.get(type) ?? '',
      session: formatHex(session),
    })),
    clients: core === undefined ? [] : busiest(core),
    watched:
      core?.state.watches.busiestPaths(maxRows).map(([path, count]) => [shorten(path), count] as const) ?? [],
    commandUrl: config.adminCommandUrl,
  }
}

function figuresOf({ context, connections, state }: ServerCore): Figures {
  const { sessions } = context.parts
  return {
    sessions: sessions.count + (sessions.local?.count ?? 0),
    connections: connections.size,
    outstanding: context.throttle.outstanding,
    znodes: state.tree.size,
    ephemerals: state.tree.ephemeralCount,
    dataSize: state.tree.approximateDataSize,
    watches: state.watches.total,
    uptime: context.now() - context.started,
  }
}

function busiest({ connections }: ServerCore): readonly ClientRow[] {
  return [...connections.values()]
    .filter(({ session }) => session.id !== 0n)
    .sort((a, b) => b.stats.received - a.stats.received)
    .slice(0, maxRows)
    .map(({ peer, session, stats }) => ({
      client: peer,
      session: formatHex(session.id),
      requests: stats.received,
      lastOperation: requestNames.get(stats.lastType) ?? '',
      meanLatency: stats.latency?.mean ?? 0,
    }))
}

async function serversOf(
  member: MemberStatus,
  mode: string,
  core: ServerCore | undefined,
  askMembers: MemberQuery,
): Promise<readonly ServerRow[]> {
  const others = [...member.members].flatMap(([sid, line]) => {
    const address = clientAddress(line)
    return sid === member.sid || address === undefined ? [] : [[sid, address] as const]
  })
  const known = new Map(await askMembers(others))
  if (core !== undefined) known.set(member.sid, { mode, zxid: core.state.lastZxid })
  // A leader knows its learners' state even if they didn't answer.
  for (const { sid, isFollower, isServing, logged } of member.learners)
    if (isServing && !known.has(sid))
      known.set(sid, { mode: isFollower ? 'follower' : 'observer', zxid: logged })
  const newest = [...known.values()].reduce((max, { zxid }) => (zxid > max ? zxid : max), 0n)
  return [...member.members].map(([sid, line]) => {
    const { mode: reported, zxid = 0n } = known.get(sid) ?? {}
    const isSelf = sid === member.sid
    const address = clientAddress(line)
    return {
      sid: String(sid),
      address: address === undefined ? null : clientText(address),
      isObserver: line.role === 'observer',
      isSelf,
      mode: reported ?? (isSelf ? mode : known.has(sid) ? 'looking' : null),
      zxid: zxid === 0n ? null : formatHex(zxid),
      behind: zxid === 0n || epochOf(zxid) !== epochOf(newest) ? null : Number(newest - zxid),
    }
  })
}

/** A wildcard address can't be dialled, so the host of the member's quorum address replaces it. */
function clientAddress({ client, quorum }: Member) {
  if (client === undefined) return undefined
  const { host, port } = client
  return { host: isEverywhere(host) ? quorum[0]!.host : host, port }
}
