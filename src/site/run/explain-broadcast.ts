/**
 * Explains a step in the interactive diagram of `broadcast-runs.ts`: the packets sent, the writes committed, and the deciding
 * rule.
 *
 * Machine 0 is the leader and machine 1 the follower. `to` is the machine that takes the step, and `world[n]` the packets on
 * their way to machine n. `taken` are the transitions of the step.
 */
import type { Store } from '../../../spec/broadcast/broadcast-types.js'
import { formatZxid } from '../../../spec/broadcast/zxid.js'
import type { ArrivingPacket, Queues } from './broadcast-situations.js'
import type { Explanation, Move, RunState } from './runnable.js'

export function formatPacket(packet: ArrivingPacket): string {
  if (packet.type === 'CLOSED') return 'the end of the connection'
  if ('epoch' in packet) return `${packet.type} epoch ${packet.epoch}`
  if ('txn' in packet) return `${packet.type} ${formatZxid(packet.txn.zxid)}`
  return 'zxid' in packet ? `${packet.type} ${formatZxid(packet.zxid)}` : packet.type
}

export function explainBroadcast(move: Move<Queues>): Explanation {
  const {
    offer: { to = 0 },
    before,
    after,
  } = move
  const sent = after.world[1 - to]!.slice(before.world[1 - to]!.length).filter(
    ({ type }) => type !== 'CLOSED',
  )
  const applied = storeOf(after, to).database.txns.slice(storeOf(before, to).database.txns.length)
  const zxids = applied.map(({ zxid }) => formatZxid(zxid)).join(', ')
  const hasLeft = after.snapshots[to]!.status === 'done'
  const commits = to === 0 && applied.length > 0 && !hasLeft
  const notes = [
    commits && `It commits ${zxids}.`,
    to === 0 && move.offer.event.type === 'LOG' && !commits && 'No quorum has it yet.',
    hasLeft && applied.length > 0 && 'It applies its entire log, committed or not, and serves no clients.',
    sent.length > 0 && `It sends ${sent.map(formatPacket).join(', ')}.`,
  ].filter((note) => note !== false)
  if (commits) return { notes, rule: 'BROADCAST-54' }
  if (move.taken[0]!.guard === 'isOutstandingAck')
    return { notes, outcome: 'The follower alone is no quorum, so the write is not committed yet.' }
  return { notes, rule: to === 0 ? leaderRule(move, sent) : followerRule(move) }
}

const storeOf = ({ snapshots }: RunState, at: number) => snapshots[at]!.context as Store

/** A transition can carry several rules. For a synchronization, the first packet shows which one applied. */
function leaderRule(
  { taken: [arrow], before }: Move,
  [first]: readonly ArrivingPacket[],
): string | undefined {
  if (arrow!.guard === 'makesQuorumWithItself') return 'BROADCAST-39'
  if (first?.type === 'DIFF')
    return first.zxid === storeOf(before, 1).database.lastProcessed ? 'BROADCAST-31b' : 'BROADCAST-33a'
  // The diagram's situations have no diverging logs, so the TRUNC and SNAP of BROADCAST-33b don't occur.
  if (first?.type === 'TRUNC') return 'BROADCAST-32'
  return first?.type === 'SNAP' ? 'BROADCAST-34a' : undefined
}

function followerRule({ taken: [arrow], before }: Move): string | undefined {
  const { event, rules } = arrow!
  const { sid, ensemble } = storeOf(before, 1)
  if (event === 'CLOSED' || event === 'GIVE_UP') return 'BROADCAST-60'
  if (event === 'LOG' && ensemble.observers.includes(sid)) return 'BROADCAST-56a'
  // The reconfigs of these runs change the follower's role, and never its leader.
  return rules.find((rule) => rule === 'RECONFIGURATION-33')
}
