/** The safety invariants of dynamic reconfiguration, which `changing-network.ts` adds to the ensemble's. "Members" are a configuration. */
import type { OwnView } from './own-elections.js'
import { isQuorum } from '../broadcast/ensemble-quorums.js'
import { isVoter, reconfigOf, seenBy, withMembers } from '../broadcast/members.js'
import type { Configuration, Ensemble } from '../broadcast/broadcast-types.js'
import { epochOf, formatZxid } from '../broadcast/zxid.js'
import { type Each, isServing, type Known, noted, ofViews } from '../ensemble/ensemble-invariants.js'
import { sidsWhere, type World } from '../ensemble/ensemble-world.js'
import { formatMembers, formatTxn } from '../ensemble/format-ensemble.js'
import type { Server } from '../ensemble/server-state.js'
import type { Invariant } from '../notation/invariant.js'

/** The latest committed configuration, or the initial one (`first`). `activations` is the history of committed changes. */
const latest = ({ activations = [] }: World, first: Ensemble): Ensemble => {
  const last = activations.at(-1)
  return last === undefined ? first : withMembers(first, last.members)
}

const describe = (members: Configuration): string =>
  `${formatMembers(members)} of version ${formatZxid(members.version)}`

const areSame = (one: Configuration, other: Configuration): boolean =>
  reconfigOf(one.version) === reconfigOf(other.version)

export interface ChangingViews {
  readonly views: readonly Pick<OwnView, 'life' | 'leader' | 'isServing' | 'knows' | 'onDisk'>[]
  readonly world: World
}

const ofWorld: readonly Invariant<[World]>[] = [
  {
    rule: 'RECONFIGURATION-80',
    name: 'the members that were ever active form one chain',
    broken({ activations = [] }) {
      // A new version of the first members changes nothing, and a server may miss it.
      const changes = activations.filter(({ before, members }) => !areSame(before, members))
      const fork = changes.find((one) =>
        changes.some((other) => areSame(other.before, one.before) && !areSame(other.members, one.members)),
      )
      if (fork === undefined) return null
      const after = changes.filter(({ before }) => areSame(before, fork.before))
      return `${describe(fork.before)} is followed by ${after.map(({ members }) => describe(members)).join(' and by ')}`
    },
  },
  noted('RECONFIGURATION-41', 'a learner keeps pending members while its disk has their reconfig'),
  noted('RECONFIGURATION-83', 'the version of a server’s active members never goes back'),
]

const ofEach: readonly Invariant<[Each]>[] = [
  {
    rule: 'RECONFIGURATION-24',
    name: 'new members are active where their write is served',
    broken({ local }) {
      const { database, ensemble } = local.peer
      const served = isServing(local)
        ? database.txns.findLast(({ members }) => members !== undefined)
        : undefined
      return served === undefined || served.zxid <= ensemble.version!
        ? null
        : `it serves ${formatTxn(served)}, and its active members are ${formatMembers(ensemble)}`
    },
  },
]

const ofKnown = (first: Ensemble): readonly Invariant<[Known]>[] => [
  {
    rule: 'RECONFIGURATION-80',
    name: 'members are active only after a leader has committed them',
    broken({ local, world }) {
      const { version } = local.peer.ensemble
      const { activations = [] } = world
      return version === first.version || activations.some(({ members }) => members.version === version)
        ? null
        : `${formatMembers(local.peer.ensemble)} of version ${formatZxid(version!)} is active there, and was never committed`
    },
  },
  {
    rule: 'RECONFIGURATION-83',
    name: 'uncommitted members directly follow the active ones',
    broken({ local, world: { activations = [], committed } }) {
      const { version, pending } = local.peer.ensemble
      if (!pending || activations.some(({ members }) => members.version === pending.version)) return null
      const skipped = committed.find(
        ({ zxid, members }) => members && version! < zxid && zxid < pending.version,
      )
      return skipped === undefined
        ? null
        : `it counts quorums of ${formatMembers(local.peer.ensemble)} and ${formatMembers(pending)}, and none of ${formatTxn(skipped)} between them`
    },
  },
  {
    rule: 'BROADCAST-101',
    name: 'no version of the first members can outrank a reconfig',
    broken({ local, world }) {
      const seen = seenBy(local.peer.ensemble)!
      if (reconfigOf(seen.version) !== 0) return null
      const earlier = world.established.find(({ epoch }) => epoch < epochOf(seen.version))
      return earlier === undefined
        ? null
        : `it has stored ${describe(seen)}, which outranks each reconfig of the established epoch ${earlier.epoch}`
    },
  },
]

const ofAllViews = (first: Ensemble): readonly Invariant<[ChangingViews]>[] => [
  ...ofViews((world) => latest(world, first)),
  {
    rule: 'RECONFIGURATION-80',
    name: 'a quorum of the members before them, and one of their own, know the active members',
    broken({ views, world }) {
      const last = world.activations?.at(-1)
      if (last === undefined) return null
      const { before, members } = last
      const knowing = sidsWhere(
        views,
        ({ knows }) => Math.max(knows.version!, knows.pending?.version ?? 0) >= members.version,
      )
      const missing = [before, members].find((each) => !isQuorum(withMembers(first, each), knowing))
      return missing === undefined
        ? null
        : `${describe(members)} is active, and of ${formatMembers(missing)} only ${knowing.join(', ') || 'nobody'} know it`
    },
  },
  {
    rule: 'RECONFIGURATION-82',
    name: 'at most one leader has a quorum of the members that it knows',
    broken({ views }) {
      const leaders = views.flatMap(({ life, isServing, knows }, at) => {
        const sid = at + 1
        const followers = sidsWhere(views, (view) => view.leader === sid && view.isServing)
        return life === 'leading' && isServing && isVoter(knows, sid) && isQuorum(knows, followers)
          ? [`server ${sid} with ${formatMembers(knows)}`]
          : []
      })
      return leaders.length > 1 ? `there are two ensembles: ${leaders.join(', and ')}` : null
    },
  },
]

/** Grouped by what they read: the global history (`world`), one server (`each`), both (`known`), or summaries of all servers. */
export const changingInvariants = { world: ofWorld, each: ofEach, known: ofKnown, views: ofAllViews }

/** RECONFIGURATION-83: describes a step that lowers the version of a server's configuration; null for any other. */
export function wentBack(before: Ensemble, after: Ensemble): string | null {
  const [from = 0, to = 0] = [before.version, after.version]
  return to < from ? `its active members went from version ${formatZxid(from)} to ${formatZxid(to)}` : null
}

/** RECONFIGURATION-41: describes a step in which a learner drops pending members too early; null for any other. */
export function droppedEarly(before: Server, { life, peer: { ensemble, disk } }: Server): string | null {
  const { pending } = before.peer.ensemble
  if (life !== 'following' || !pending || ensemble.pending || ensemble.version! >= pending.version)
    return null
  return [...disk.snapshot.txns, ...disk.log].some(({ zxid }) => zxid === pending.version)
    ? `it forgets ${describe(pending)}, and as a leader it would commit that reconfig from its disk`
    : null
}
