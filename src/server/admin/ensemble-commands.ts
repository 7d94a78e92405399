/** The commands about the ensemble: its leader, voters and observers, and the phase of the protocol. */
import type { ServerConfig } from '../config/config.js'
import { clientText, type Member, type MemberAddress } from '../config/members.js'
import { counterOf, epochOf, formatHex } from '../../core/tree/zxid.js'
import type { LearnerView } from '../ensemble/learner-view.js'
import type { MemberStatus } from '../ensemble/member-status.js'
import type { AdministeredServer } from './administered.js'
import type { AnyTimeCommand, Fields, ServedCommand } from './command.js'
import { type Json, objectOf } from './format-json.js'
import { addressText } from '../../base/platform/connect-first.js'

export const ensembleCommands: readonly (ServedCommand | AnyTimeCommand)[] = [
  { kind: 'served', names: ['leader', 'lead'], run: (_, { member }) => leader(member) },
  {
    kind: 'served',
    names: ['observers', 'obsr'],
    run(_, { member }) {
      const observers = member?.learners.filter(({ isFollower, isServing }) => !isFollower && isServing) ?? []
      return { synced_observers: observers.length, observers: observers.map(observer) }
    },
  },
  {
    kind: 'served',
    names: ['observer_connection_stat_reset', 'orst'],
    changes: true,
    run(_, { member }) {
      for (const { isFollower, traffic } of member?.learners ?? []) if (!isFollower) traffic.reset()
      return {}
    },
  },
  {
    kind: 'served',
    names: ['voting_view'],
    run: (_, { member }) => ({
      current_config: new Map(
        [...(member?.members ?? [])]
          .filter(([, { role }]) => role === 'participant')
          .map(([sid, line]) => [String(sid), voter(line)]),
      ),
    }),
  },
  { kind: 'anyTime', names: ['zabstate'], run: zabState },
]

function leader(member: MemberStatus | undefined): Fields {
  // Apache's answer of a standalone server.
  if (member === undefined) return { error: 'server is not initialized' }
  return {
    is_leader: member.leader === member.sid,
    leader_id: member.leader,
    leader_ip: member.members.get(member.leader)?.quorum[0]?.host ?? '',
  }
}

function observer({ sid, logged, traffic }: LearnerView): Json {
  return objectOf({
    remote_socket_address: `/${traffic.peer}`,
    sid,
    established: traffic.established,
    queued_packets: traffic.queued,
    queued_packets_size: traffic.unsent,
    packets_received: traffic.received,
    packets_sent: traffic.sent,
    requests: traffic.requests,
    last_zxid: traffic.lastZxid > logged ? traffic.lastZxid : logged,
  })
}

function voter({ quorum, election, client, role }: Member): Json {
  return objectOf({
    server_addresses: quorum.map(addressText),
    election_addresses: election.map(addressText),
    client_address: client === undefined ? '' : clientText(client),
    learner_type: role,
  })
}

/** Zab's phase; `election` while the server looks for a leader. */
export function phaseOf({ state }: Pick<MemberStatus, 'state'>): string {
  const [, phase = 'election'] = /\.(discovery|synchronization|broadcast)\b/.exec(state) ?? []
  return phase
}

function zabState({ member, core, config }: AdministeredServer): Fields {
  if (member === undefined) return { voting: false, zabstate: '' }
  const { sid, members, leader } = member
  const line = members.get(sid)
  const zxid = core?.state.lastZxid
  return {
    myid: sid,
    is_leader: leader === sid,
    ...(line === undefined
      ? {}
      : {
          quorum_address: addresses(line.quorum),
          election_address: addresses(line.election),
          client_address: clientAddress(line, config),
        }),
    voting: line?.role === 'participant',
    ...(zxid === undefined
      ? {}
      : { last_zxid: formatHex(zxid), zab_epoch: epochOf(zxid), zab_counter: counterOf(zxid) }),
    zabstate: phaseOf(member),
  }
}

/** Where its clients connect to, by its line or by `clientPort`; null if only TLS clients can. */
function clientAddress({ client }: Member, { clientPort, clientPortAddress }: ServerConfig): string | null {
  if (client !== undefined) return clientText(client)
  return clientPort === null ? null : clientText({ host: clientPortAddress ?? undefined, port: clientPort })
}

/** Apache prints every property of its class for several addresses. All count as reachable here: the leader is connected. */
function addresses(of: readonly MemberAddress[]): Json {
  const all = of.map(addressText)
  return objectOf({
    empty: all.length === 0,
    all_addresses: all,
    all_reachable_addresses: all,
    one: all[0]!,
    reachable_address: all[0]!,
    wildcard_addresses: of.map(({ port }) => `0.0.0.0:${port}`),
    all_ports: of.map(({ port }) => port),
    all_host_strings: of.map(({ host }) => host),
    all_reachable_addresses_or_all: all,
    reachable_or_one: all[0]!,
  })
}
