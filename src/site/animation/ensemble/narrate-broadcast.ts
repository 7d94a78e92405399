/**
 * The animation's captions for Zab's synchronization and broadcast phases: one sentence for each step. `narrate.ts` calls it.
 *
 * Consecutive steps with the same `passage.id` are later merged into one sentence, and an `aside` is a minor step. A write is
 * named by its `request` number. `behind` are the packets queued after the one that arrives.
 */
import type { Txn, Voters } from '../../../../spec/broadcast/broadcast-types.js'
import { epochOf } from '../../../../spec/broadcast/zxid.js'
import { isServing } from '../../../../spec/ensemble/ensemble-invariants.js'
import type { Server } from '../../../../spec/ensemble/server-state.js'
import { nameWrites } from '../name-writes.js'
import { kindOf, logOf } from './ensemble-picture.js'
import { aside, type Narration, type ServerStep } from './server-step.js'

export function narrateBroadcast(step: ServerStep): Partial<Narration> {
  const { server: before } = step.before
  const { server: after } = step.after
  if (before === undefined || after === undefined) return {}
  return (
    committedByBothLists(step, before) ??
    usesNewMembers(step, before, after) ??
    lostRole(step, before, after) ??
    (after.life === 'leading' ? asLeader(step, before, after) : asLearner(step, before, after)) ??
    {}
  )
}

const tell = (id: string, who: number | null, text: string): Partial<Narration> => ({
  text,
  passage: { id, who },
})

/** RECONFIGURATION-21: a reconfig, and a write that was proposed while it was pending, need two quorums. */
function committedByBothLists(
  { sid, event, committed, reconfigs }: ServerStep,
  before: Server,
): Partial<Narration> | null {
  if (before.life !== 'leading') return null
  const { outstanding, ensemble } = before.peer
  const [first, ...later] = committed.map(({ request }) => request)
  const proposal = outstanding.find(({ txn }) => txn.request === first)
  if (proposal === undefined) return null
  const { txn, acks, earlier } = proposal
  if (txn.members === undefined && earlier === undefined) return null
  const count = ({ participants }: Voters, age: string): string => {
    const acked = participants.filter((each) => acks.includes(each) || each === (event.from ?? sid))
    return `${acked.length} of the ${age} voters {${participants.join(' ')}}`
  }
  const then = later.length === 0 ? '' : ` It also commits ${nameWrites(later, reconfigs)}.`
  return tell(
    'committed',
    sid,
    `The leader commits ${kindOf(txn)} ${first}. It has acknowledgements from ${count(earlier ?? ensemble, 'old')}, and from ${count(txn.members ?? ensemble, 'new')}.${then}`,
  )
}

/** RECONFIGURATION-40: from then on, a server counts votes by another list. */
function usesNewMembers({ sid }: ServerStep, before: Server, after: Server): Partial<Narration> | null {
  const [was, now] = [before.peer.ensemble, after.peer.ensemble]
  if (now.version === was.version) return null
  const { participants } = now
  const whose = `${participants.length === 1 ? 'server' : 'servers'} ${participants.join(', ')}`
  const then = after.life === 'looking' && before.life !== 'looking' ? ', and looks for a leader' : ''
  return tell(
    'members',
    sid,
    `Server ${sid} uses the new list of members: it counts only votes of ${whose}${then}.`,
  )
}

function lostRole({ sid, event }: ServerStep, before: Server, after: Server): Partial<Narration> | null {
  if (before.life === after.life || after.life !== 'looking') return null
  if (before.life === 'leading')
    return tell('stopped', sid, `Server ${sid} has lost its quorum. It stops leading and looks for a leader.`)
  return event.type === 'CLOSED'
    ? tell('lost', sid, `Server ${sid} has lost the connection to its leader, and looks for a new one.`)
    : tell('left', sid, `Server ${sid} leaves its leader and looks for a new one.`)
}

function asLeader(step: ServerStep, before: Server, after: Server): Partial<Narration> | null {
  const { sid, event, committed } = step
  const epoch = after.life === 'leading' ? after.peer.epoch : 0
  const { from = null } = event
  if (!isServing(before) && isServing(after))
    return tell(
      'same data',
      null,
      `A quorum has confirmed that it has the data of server ${sid}. Epoch ${epoch} begins, and clients can write.`,
    )
  if (committed.length > 0)
    return tell('committed', sid, committedBy(step, before.peer.ensemble.participants.length))
  switch (event.type) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return tell(
        'epoch',
        null,
        `Server ${from} connects to its leader, and reports the last epoch that it accepted.`,
      )
    case 'WRITE':
      if (after.peer.disk.currentEpoch > before.peer.disk.currentEpoch)
        return tell(
          'epoch',
          null,
          `A quorum accepts epoch ${epoch}. No older leader can commit a write any more.`,
        )
      return after.peer.disk.acceptedEpoch > before.peer.disk.acceptedEpoch
        ? tell('epoch', null, `Server ${sid} opens epoch ${epoch}, a number that no leader had before.`)
        : null
    case 'ACKEPOCH':
      return tell('epoch', null, `Server ${from} accepts epoch ${epoch}, and reports its last write.`)
    case 'SYNCHRONIZED':
      return aside(
        `Server ${sid} compares the two logs, and decides how to bring the other server up to date.`,
      )
    case 'LOG':
      return logged(step, before, after)
    case 'ACK':
      return aside(acknowledged(step, before))
    case 'REQUEST':
      return tell(
        'asked',
        null,
        `The leader receives the write that server ${from} forwarded, and proposes it to all servers.`,
      )
    case 'CLOSED':
      return aside(`The leader has lost the connection to server ${from}.`)
    default:
      return null
  }
}

/** A learner acknowledges each write, and twice the epoch: when it has the data, and when it serves. */
function acknowledged({ event: { from, message }, sender }: ServerStep, leader: Server): string {
  const { zxid } = message as { readonly zxid: number }
  const { peer } = leader
  const learner = leader.life === 'leading' ? leader.peer.learners.find(({ sid }) => sid === from) : undefined
  const write = [...peer.database.txns, ...peer.disk.log, ...peer.toLog].find((txn) => txn.zxid === zxid)
  if (write !== undefined)
    return `Server ${from} acknowledges ${kindOf(write)} ${write.request}, ${onDisk(sender.server!).includes(write.request) ? 'which it has on disk' : 'but its disk lacks it'}.`
  return learner?.stage === 'uptodate'
    ? `Server ${from} tells its leader that it serves clients.`
    : `Server ${from} acknowledges epoch ${epochOf(zxid)}, as a sign that it has the leader's data.`
}

const committedBy = ({ committed, reconfigs }: ServerStep, voters: number): string =>
  `The leader has acknowledgements of ${nameWrites(
    committed.map(({ request }) => request),
    reconfigs,
  )} from ${Math.floor(voters / 2) + 1} of ${voters} servers, and commits it.`

function asLearner(step: ServerStep, before: Server, after: Server): Partial<Narration> | null {
  const { sid, event } = step
  const leader = after.life === 'following' ? after.peer.leader : event.from
  const epoch = after.life === 'following' ? after.peer.epoch : 0
  /** While it synchronizes, the writes that it receives belong to its leader's data, and no client reads them. */
  const ofWrite = (
    id: string,
    who: number | null,
    text: string,
    whileSynchronizing = text,
  ): Partial<Narration> => (isServing(after) ? tell(id, who, text) : aside(whileSynchronizing))
  switch (event.type) {
    case 'LEADERINFO':
      return before.peer.disk.acceptedEpoch === epoch
        ? tell('epoch', null, `Server ${sid} has promised epoch ${epoch} before, so it answers at once.`)
        : tell(
            'epoch',
            null,
            `Server ${sid} learns of epoch ${epoch}, and writes a promise to disk before it answers.`,
          )
    case 'WRITE':
      return written(step, before, after)
    case 'DIFF':
      return synchronizedByDiff(step, before)
    case 'TRUNC':
      return tell('superfluous', sid, truncated(step, before))
    case 'SNAP':
      return tell('copy', sid, `Server ${sid} gets a copy of all data.`)
    case 'NEWLEADER':
      return aside(
        `Server ${sid} has received what its leader sends to bring it up to date. Next, it writes that to disk.`,
      )
    case 'UPTODATE':
      return tell('same data', sid, `Server ${sid} is up to date, and serves clients.`)
    case 'PROPOSAL': {
      const { txn } = event.message as { readonly txn: Txn }
      const received = `Server ${sid} receives ${kindOf(txn)} ${txn.request}`
      if (onDisk(after).includes(txn.request)) return aside(`${received}, which it has on disk.`)
      if (step.acknowledges)
        return tell('false claim', sid, `${received}, and acknowledges it, but its disk lacks it.`)
      return ofWrite('logged', null, `${received}. It is only in memory so far.`)
    }
    case 'LOG':
      return logged(step, before, after)
    case 'COMMIT':
    case 'INFORM':
      return ofWrite(
        'applied',
        sid,
        `Server ${sid} applies the committed write: its clients can read it.`,
        `Server ${sid} is told to apply the write before it serves clients.`,
      )
    case 'COMMITANDACTIVATE':
    case 'INFORMANDACTIVATE':
      return aside(`Server ${sid} learns that the new list of members is committed.`)
    case 'CLOSED':
      return tell('lost', sid, `Server ${sid} has lost the connection to server ${leader}.`)
    default:
      return null
  }
}

/** What a step of the log has put on disk. With a bug, that can be nothing, or a write that was acknowledged earlier. */
function logged(
  { sid, acknowledges, reconfigs }: ServerStep,
  before: Server,
  after: Server,
): Partial<Narration> {
  const added = onDisk(after).filter((write) => !onDisk(before).includes(write))
  const lacking = nameWrites(inMemory(after), reconfigs)
  if (added.length === 0)
    return aside(
      inMemory(after).length === 0
        ? `Server ${sid} writes to its log again what it has on disk.`
        : `Server ${sid} begins to write to its log, but its disk still lacks ${lacking}.`,
    )
  const stored = `Server ${sid} has ${nameWrites(added, reconfigs)} on disk`
  if (after.life === 'leading') return tell('logged', sid, `${stored}.`)
  if (!acknowledges) return aside(`${stored}.`)
  return tell('logged', sid, `${stored}, and only now acknowledges it.`)
}

const inMemory = (server: Server): readonly string[] =>
  logOf(server).flatMap(({ isOnDisk, write }) => (isOnDisk ? [] : [write]))

const proposedIn = (messages: readonly unknown[]): readonly number[] =>
  (messages as readonly (Partial<{ readonly txn: Txn }> | null)[]).flatMap((message) =>
    message?.txn === undefined ? [] : [message.txn.request],
  )

const writesOf = ({ server }: ServerStep['sender']): readonly number[] =>
  server === undefined ? [] : logOf(server).map(({ write }) => Number(write))

function synchronizedByDiff(
  { sid, sender, behind, reconfigs }: ServerStep,
  before: Server,
): Partial<Narration> {
  // Proposals that aren't committed follow a DIFF, too.
  if (proposedIn(behind).length > 0)
    return tell('missing', sid, `Server ${sid} gets only the writes that it lacks.`)
  const own = onDisk(before)
  const missing = writesOf(sender).filter((write) => !own.includes(write))
  return missing.length === 0
    ? tell('same data', null, `Server ${sid} lacks nothing: its last write is the leader's.`)
    : tell(
        'missing',
        sid,
        `Server ${sid} lacks ${nameWrites(missing, reconfigs)}, and its leader doesn't send it.`,
      )
}

/** A leader may remove a write that it has itself. */
function truncated(
  { sid, event, sender, behind, reconfigs }: ServerStep,
  { peer: { disk } }: Server,
): string {
  const { zxid } = event.message as { readonly zxid: number }
  const removed = [...disk.snapshot.txns, ...disk.log]
    .filter((txn) => txn.zxid > zxid)
    .map(({ request }) => request)
  const [sent, known] = [proposedIn(behind), writesOf(sender)]
  if (removed.some((write) => !known.includes(write)))
    return `Server ${sid} has a write that its leader lacks, and must remove it from its log.`
  const then = removed.every((write) => sent.includes(write))
    ? 'and gets it again'
    : 'though its leader has it'
  return `Server ${sid} must remove ${nameWrites(removed, reconfigs)} from its log, ${then}.`
}

/** The caption for a learner's disk write other than a logged proposal: an epoch, a truncation, or its leader's data. */
function written({ sid, all, reconfigs }: ServerStep, before: Server, after: Server): Partial<Narration> {
  const { acceptedEpoch, currentEpoch } = after.peer.disk
  if (acceptedEpoch > before.peer.disk.acceptedEpoch)
    return tell(
      'epoch',
      sid,
      `Server ${sid} has promised epoch ${acceptedEpoch} on its disk. It will follow no older leader.`,
    )
  const cut = cutBetween(before, after)
  if (cut.length > 0)
    return tell('removed', sid, `Server ${sid} removes ${nameWrites(cut, reconfigs)} from its disk.`)
  if (currentEpoch === before.peer.disk.currentEpoch && hasMore(before, after))
    return aside(
      inMemory(after).length === 0
        ? `Server ${sid} has written the leader's data to disk.`
        : `Server ${sid} has written to its disk, which still lacks ${nameWrites(inMemory(after), reconfigs)}.`,
    )
  // The epoch claims that its data is on the disk. A server that writes it too early makes a false claim.
  const missing = missingOnDisk(after, all)
  return missing.length === 0
    ? tell(
        'same data',
        sid,
        `Server ${sid} writes epoch ${currentEpoch} to disk, as a sign that it has all of its leader's data.`,
      )
    : tell(
        'false claim',
        sid,
        `Server ${sid} notes on disk that it has the data of epoch ${currentEpoch}’s leader. But its disk still lacks ${nameWrites(missing, reconfigs)}.`,
      )
}

const onDisk = ({ peer: { disk } }: Server): readonly number[] =>
  [...disk.snapshot.txns, ...disk.log].map(({ request }) => request)

/** The writes that a server's disk has lost in a step. */
function cutBetween(before: Server, after: Server): readonly number[] {
  const left = onDisk(after)
  return onDisk(before).filter((request) => !left.includes(request))
}

/** Whether a server has written data, and not only an epoch. */
const hasMore = ({ peer: { disk: before } }: Server, { peer: { disk } }: Server): boolean =>
  disk.log !== before.log || disk.snapshot !== before.snapshot

/** The leader's writes that a server lacks on disk: it has only received them, or the leader hasn't sent them. */
function missingOnDisk(server: Server, all: ServerStep['all']): readonly number[] {
  const { peer } = server
  const durable = onDisk(server)
  const committed = 'notLogged' in peer ? peer.notLogged.slice(0, peer.committed) : []
  const received = [...peer.database.txns, ...committed].map(({ request }) => request)
  const leader = server.life === 'following' ? all[server.peer.leader - 1]?.server : undefined
  const history = (leader === undefined ? [] : logOf(leader))
    .filter(({ epoch = 0 }) => epoch < peer.disk.currentEpoch)
    .map(({ write }) => Number(write))
  return [...new Set([...received, ...history])].filter((request) => !durable.includes(request))
}
