/**
 * The refinement mapping from servers whose members change to `changing-steps.ts` (PROOF-130 to PROOF-132). Like `refinement.ts`, it
 * sees no packets. A quorum is a number with one bit for each of its servers.
 */
import type { Voters } from '../broadcast/broadcast-types.js'
import { quorumsOf } from '../broadcast/ensemble-quorums.js'
import { reconfigOf } from '../broadcast/members.js'
import { counterOf, epochOf, formatZxid, makeZxid, type Sid, type Zxid } from '../broadcast/zxid.js'
import { changingZab } from './changing-proof.js'
import { ghosts } from './changing-state.js'
import { after, type AnyUniverse, type Arguments, factsOf, type State } from './evaluate.js'
import {
  areSame,
  compareDisk,
  compareServed,
  type Conventions,
  Run,
  smallestQuorums,
  unmetAxiom,
} from './mapping.js'
import { Departure, type ObservedMember } from './observed.js'
import type { Refinement } from './refinement.js'

/** @param servers all of them, members or not @param first the first configuration, whatever list a joiner has */
export function changingRefinement(servers: readonly Sid[], first: Voters): Refinement<ObservedMember> {
  /** The proof fixes the quorums of all versions in advance. The mapping learns them when the version is proposed. */
  function withQuorums(state: State, version: Zxid, voters: Voters): State | Departure {
    const quorums = smallestQuorums(servers, quorumsOf(voters, 'write')).map(bitsOf)
    const next = { ...state, [`quorumOf ${version}`]: quorums }
    const elements = {
      Server: servers,
      Config: [version],
      Quorum: [...factsOf(state, 'quorumOf', 0), ...quorums],
    }
    return unmetAxiom(changingZab, universeWith(elements), next) ?? next
  }
  const empty = universeWith({ Server: servers, Epoch: [0], Zxid: [0] })
  return {
    initial: withQuorums(after(changingZab.start, empty, {}, {}), 0, first),
    follow(state, sid, observed) {
      const run = new Run(steps, conventions, universeOf(servers, state, sid, observed), state)
      for (const members of observed.reconfigs) {
        const next = withQuorums(run.state, members.version, members)
        if (next instanceof Departure) return next
        run.state = next
      }
      const outranking = findOutranking(run, sid, observed)
      if (outranking !== undefined) return outranking
      const server = { ...observed, active: reconfigOf(observed.active), seen: reconfigOf(observed.seen) }
      for (const part of parts) {
        const departure = part(run, sid, server)
        if (departure !== undefined) return departure
      }
      return run.state
    },
  }
}

/** No guard depends on a ghost, so the mapping doesn't compute them. */
const steps = Object.fromEntries(
  Object.entries(changingZab.steps).map(([name, { effects, updates = [], ...step }]) => [
    name,
    {
      ...step,
      effects: effects.filter(({ relation }) => !ghosts.includes(relation)),
      updates: updates.filter(({ field }) => !ghosts.includes(field)),
    },
  ]),
)

/** PROOF-130: servers compare versions, so `reconfigOf` must keep their order. */
function findOutranking(run: Run, sid: Sid, { active, seen }: ObservedMember): Departure | undefined {
  const first = [seen, active].find((version) => reconfigOf(version) === 0) ?? 0
  const reconfig = run.facts('item').find((Z) => Z > 0 && Z < first && run.value('newConfig', Z) === Z)
  if (reconfig === undefined) return undefined
  return new Departure(
    `server ${sid} has the first configuration as version ${formatZxid(first)}, which outranks the reconfig ${formatZxid(reconfig)} (PROOF-130)`,
  )
}

/** A server offers an epoch at most once, so the pair names the offer. */
const offerOf = (leader: Sid, epoch: number): number => makeZxid(epoch, leader)

export const bitsOf = (sids: readonly Sid[]): number => sids.reduce((bits, sid) => bits | (1 << sid), 0)
export const isMember: AnyUniverse['isMember'] = (sid, _, quorum) => ((quorum >> sid) & 1) === 1
const universeWith = (elements: AnyUniverse['elements']): AnyUniverse => ({ elements, isMember, epochOf })
const ascending = (...numbers: readonly number[]) => [...new Set(numbers)].sort((a, b) => a - b)

/** The elements in use (PROOF-62). Each zxid of the state is an item. */
function universeOf(
  servers: readonly Sid[],
  state: State,
  sid: Sid,
  { acceptedEpoch, leads, proposed }: ObservedMember,
): AnyUniverse {
  const latest = Math.max(acceptedEpoch, ...factsOf(state, 'started'))
  return universeWith({
    Server: servers,
    Epoch: Array.from({ length: latest + 1 }, (_, at) => at),
    Zxid: ascending(...factsOf(state, 'item'), makeZxid(leads, 0), ...proposed),
    Offer: ascending(...factsOf(state, 'offered'), offerOf(sid, acceptedEpoch)),
  })
}

const words: Readonly<Record<string, (value: number) => string>> = {
  N: (sid) => `server ${sid}`,
  E: (epoch) => `epoch ${epoch}`,
  Z: (zxid) => (zxid > 0 && counterOf(zxid) === 0 ? `NEWLEADER ${formatZxid(zxid)}` : formatZxid(zxid)),
  C: (version) => (version === 0 ? 'the first configuration' : `the configuration ${formatZxid(version)}`),
  O: (offer) => `server ${counterOf(offer)}'s offer of epoch ${epochOf(offer)}`,
}
const conventions: Conventions = {
  inWords: (says, given) => says.replaceAll(/\b[NEZCO]\b/g, (name) => words[name]!(given[name]!)),
}

/** A quorum among some servers. Without one it is the empty set, which the step's guard refuses. */
const findQuorum = (run: Run, config: number, sids: readonly Sid[]): number =>
  run.facts('quorumOf', config).find((quorum) => (quorum & ~bitsOf(sids)) === 0) ?? 0

/** The two quorums with which an offer can end discovery. */
export const findPromisers = (run: Run, O: number): Arguments => ({
  Q: findQuorum(run, run.value('offerActive', O), run.facts('vouched', O)),
  R: findQuorum(run, run.value('offerSeen', O), run.facts('promised', O)),
})

/** The two quorums with which an item can be committed. */
export function findAckers(run: Run, Z: Zxid, among = run.universe.elements.Server!): Arguments {
  const sids = among.filter((sid) => run.facts('acked', sid).includes(Z))
  return {
    Q: findQuorum(run, run.value('oldConfig', Z), sids),
    R: findQuorum(run, run.value('newConfig', Z), sids),
  }
}

/** The first committed item with this new configuration. */
const findCommit = (run: Run, config: number): Zxid | undefined =>
  run.facts('committed').find((zxid) => run.value('newConfig', zxid) === config)

/** Maps one aspect of server N's change. The other capitals are the parameters of `changing-steps.ts`. */
type Part = (run: Run, N: Sid, server: ObservedMember) => Departure | undefined

/** PROOF-130: a new active configuration is an `activate`. */
const activation: Part = (run, N, { active }) => {
  const known = run.value('active', N)
  if (active < known)
    return new Departure(
      `server ${N} returns from ${words['C']!(known)} to ${words['C']!(active)} (PROOF-85)`,
      'acksStay',
    )
  return active === known ? undefined : run.takes('activate', { N, Z: findCommit(run, active) ?? active })
}

/** A learner activates first, since it may see the next configuration in the same step. A leader commits first. */
const earlyActivation: Part = (run, N, server) =>
  server.committed.length === 0 ? activation(run, N, server) : undefined

/** PROOF-131: a new acceptedEpoch is a leader's offer, and a promise if it can be one. */
const acceptance: Part = (run, N, { acceptedEpoch: E, leader }) => {
  const known = run.facts('accepted', N).at(-1)!
  if (E < known)
    return new Departure(`the acceptedEpoch of server ${N} falls from ${known} to ${E}`, 'epochsRise')
  if (E === known) return undefined
  const O = offerOf(leader, E)
  if (leader === N) run.tries('offer', { N, O, E, Z: run.facts('disk', N).at(-1) ?? 0 })
  const isOpen = !run.facts('leads').includes(O)
  return isOpen && run.tries('promise', { N, O }) ? undefined : run.takes('accept', { N, E })
}

/** PROOF-131: discovery ends when the leader begins to synchronize. */
const discovery: Part = (run, N, { leads: E }) => {
  const O = offerOf(N, E)
  if (E === 0 || run.facts('leads').includes(O)) return undefined
  return run.takes('endDiscovery', { O, E, Z: makeZxid(E, 0), ...findPromisers(run, O) })
}

/** A server proposes only in the epoch that it leads. Otherwise `leads` is 0, which is never established. */
const proposals: Part = (run, _, { leads: E, proposed, reconfigs }) => {
  for (const Z of proposed) {
    const isReconfig = reconfigs.some(({ version }) => version === Z)
    const departure = isReconfig ? run.takes('reconfigure', { E, Z, C: Z }) : run.takes('propose', { E, Z })
    if (departure !== undefined) return departure
  }
  return undefined
}

/** PROOF-130: a server skips to a pending configuration that is committed. It may first have to drop a newer one. */
const sight: Part = (run, N, { acceptedEpoch: E, active, seen: C }) => {
  const Z = C > active ? findCommit(run, C) : undefined
  const skips = () => Z !== undefined && run.tries('skip', { N, Z })
  if (skips() || run.value('seen', N) === C) return undefined
  const departure = run.takes('see', { N, E, C })
  skips()
  return departure
}

const writes: Part = (run, N, { acceptedEpoch: E, disk }) => {
  const known = run.facts('disk', N)
  if (areSame(known, disk)) return undefined
  const Z = disk.at(-1) ?? 0
  return (
    run.takes(Z === 0 || known.includes(Z) ? 'truncate' : 'copy', { N, E, Z }) ?? compareDisk(run, N, disk)
  )
}

const epochs: Part = (run, N, { acceptedEpoch, currentEpoch: E, disk }) => {
  const Z = disk.at(-1) ?? 0
  if (E === run.value('current', N) || (epochOf(Z) === E && run.tries('recoverEpoch', { N, Z })))
    return undefined
  if (E < acceptedEpoch && run.tries('recoverOpening', { N, E: acceptedEpoch, Z: makeZxid(E, 0) }))
    return undefined
  return run.takes('writeCurrentEpoch', { N, E })
}

/** PROOF-132: a server acknowledges as early as it may. An item that is committed needs no more. */
const acks: Part = (run, N, { currentEpoch }) => {
  const done = [...run.facts('acked', N), ...run.facts('committed')]
  for (const Z of run.facts('item'))
    if (epochOf(Z) === currentEpoch && !done.includes(Z)) run.tries('acknowledge', { N, Z })
  return undefined
}

const commit = (run: Run, E: number, Z: Zxid, among?: readonly Sid[]): Departure | undefined =>
  run.takes('commit', { E, Z, ...findAckers(run, Z, among) })

/** PROOF-132: a write counts only synchronized servers, because a TRUNC may be on its way to another. Nothing cuts an opening. */
const commits: Part = (run, _, { acceptedEpoch: E, committed, inSync }) => {
  for (const Z of committed) {
    if (run.facts('committed').includes(Z)) continue
    const departure = commit(run, E, Z, counterOf(Z) === 0 ? undefined : inSync)
    if (departure !== undefined) return departure
  }
  return undefined
}

/** PROOF-132: the last write that a server serves must be committed, by itself or by a later item. */
const service: Part = (run, _, { acceptedEpoch: E, served }) => {
  const last = served?.at(-1)
  if (last === undefined) return undefined
  const isCommitted = run
    .facts('committed')
    .some((zxid) => last <= zxid && run.facts('history', epochOf(zxid)).includes(last))
  if (isCommitted) return undefined
  // The opening commits the writes with which an epoch began.
  return commit(run, E, run.facts('history', E).includes(last) ? Math.max(last, makeZxid(E, 0)) : last)
}

const parts: readonly Part[] = [
  earlyActivation,
  acceptance,
  discovery,
  proposals,
  sight,
  writes,
  epochs,
  acks,
  commits,
  activation,
  service,
  compareServed,
]
