/**
 * Mutants of the spec's server, one for each known bug ("mistake"). `schedule.ts` runs them in lockstep with the correct model. If a mutant's
 * visible behaviour diverges, the schedule would expose that bug in a real server. A `process` is a sid minus 1.
 */
import { followerMachine } from '../../../../spec/broadcast/follower-machine.js'
import { leaderMachine } from '../../../../spec/broadcast/leader-machine.js'
import type { Packet } from '../../../../spec/broadcast/broadcast-types.js'
import { type EnsembleSetup, ensembleNetwork } from '../../../../spec/ensemble/ensemble-network.js'
import type { Event, Life, Server } from '../../../../spec/ensemble/ensemble-server.js'
import { serverMachine } from '../../../../spec/ensemble/server-machine.js'
import type { LeaderContext, LeaderEvent } from '../../../../spec/broadcast/leader-context.js'
import { named } from '../../../../spec/notation/named.js'
import { provide } from '../../../../spec/variants/provide.js'
import { defineVariant, type Variant } from '../../../../spec/variants/variant.js'
import {
  sendNewLeaderEarly,
  variant as earlyAfterSnapshot,
} from '../../../../spec/variants/zookeeper-3104.js'
import { type UnboundedEnsemble, uncountedMachines } from '../../../check/models/ensemble-model.js'
import { shippedVariants } from '../../../check/variants/shipped-variants.js'
import { isSameValue } from '../../../core/machine/same-value.js'

/** How servers react to events: the spec's, or faulty ones. */
export type ServerModel = Pick<UnboundedEnsemble, 'step' | 'events' | 'connections'>

export interface KnownMistake {
  /** The variant's id. */
  readonly id: string
  /** The rule that it breaks. */
  readonly rule: string
  readonly model: ServerModel
  /** The machines that it changes, by id. */
  readonly machines: readonly string[]
}

export interface FaultyServer {
  readonly mistake: KnownMistake
  readonly server: Server
}

/** A server's reaction to an event, including the steps that it then takes without events. */
export interface Reaction {
  readonly server: Server
  readonly sends: readonly { readonly to: number; readonly packet: Packet }[]
  /** Sids of the servers whose connections it closes. */
  readonly closes: readonly number[]
}

/** The server's reaction to an event. */
export interface ServerStep extends Pick<Reaction, 'sends' | 'closes'> {
  readonly event: Event
  readonly before: Server
  readonly after: Server
}

/** A faulty server that behaves differently. Without a reaction, it ignores the event. */
export interface Divergence {
  readonly mistake: KnownMistake
  readonly reaction: Reaction | undefined
}

const ensembleMachineIds: readonly string[] = [serverMachine, followerMachine, leaderMachine].map(
  ({ id }) => id,
)

const { does } = named<LeaderContext, LeaderEvent>()

/** ZOOKEEPER-3104 concerns only snapshots, but another implementation can make that mistake in a DIFF too. */
const earlyNewLeader = defineVariant({
  ...earlyAfterSnapshot,
  machines: {
    leader: provide({ actions: { sendSynchronization: does<'SYNCHRONIZED'>(sendNewLeaderEarly) } }),
  },
})

const addToSpec = (mistake: Variant, setup: EnsembleSetup): ServerModel | undefined =>
  ensembleNetwork(uncountedMachines(mistake), setup)

/** Mistakes that servers of an ensemble may have. They steer the generator, so changing one changes each seed's schedules. */
export function knownMistakes(setup: EnsembleSetup, addMistake = addToSpec): readonly KnownMistake[] {
  return shippedVariants
    .map((variant) => (variant.id === earlyNewLeader.id ? earlyNewLeader : variant))
    .filter(({ machines }) => Object.keys(machines).some((id) => ensembleMachineIds.includes(id)))
    .flatMap((variant) => {
      const { id, forbidden, machines } = variant
      const model = addMistake(variant, setup)
      return model === undefined ? [] : [{ id, rule: forbidden[0]!, model, machines: Object.keys(machines) }]
    })
}

/** More steps than any server takes without an event. */
export const maxSteps = 100

/** Undefined if the server ignores the event. */
export function reactionOf(
  model: ServerModel,
  process: number,
  server: Server,
  event: Event,
): Reaction | undefined {
  const sends: { to: number; packet: Packet }[] = []
  const closes: number[] = []
  let now = server
  let next: Event | undefined = event
  for (let count = 0; next !== undefined && count < maxSteps; count++) {
    const step = model.step(process, now, next)
    if (step === null) return count === 0 ? undefined : { server: now, sends, closes }
    now = step.local
    sends.push(...step.sends.map(({ to, message }) => ({ to: to + 1, packet: message })))
    closes.push(...step.closes.map((of) => of + 1))
    ;[next] = model.events(process, now)
  }
  return { server: now, sends, closes }
}

export const joinSteps = (steps: readonly ServerStep[]): Reaction => ({
  server: steps.at(-1)!.after,
  sends: steps.flatMap(({ sends }) => sends),
  closes: steps.flatMap(({ closes }) => closes),
})

/** The epoch and zxid in a looking server's vote. */
export const voteOf = ({ life, peer }: Server): readonly [epoch: number, zxid: number] | undefined =>
  life === 'looking' ? [peer.disk.currentEpoch, peer.database.lastProcessed] : undefined

/** Whether the other servers see no difference. */
const isSameReaction = (a: Reaction, b: Reaction): boolean =>
  isSameValue(a.sends, b.sends) &&
  isSameValue(a.closes, b.closes) &&
  a.server.life === b.server.life &&
  isSameValue(voteOf(a.server), voteOf(b.server))

/** Whether a mistake can matter to a server in these states. */
export const canAffect = ({ machines }: KnownMistake, ...lives: readonly Life[]): boolean =>
  machines.some((id) => id === serverMachine.id || lives.some((life) => roles[life] === id))

const roles: Readonly<Partial<Record<Life, string>>> = {
  following: followerMachine.id,
  leading: leaderMachine.id,
}

/**
 * Applies an event to each mutant. Those that react like the spec's server are `alike`, and the others `divergences`.
 * @param steps of the spec's server: it takes the event, and then continues by itself
 */
export function afterEvent(
  faultyServers: readonly FaultyServer[],
  process: number,
  steps: readonly ServerStep[],
): { readonly alike: readonly FaultyServer[]; readonly divergences: readonly Divergence[] } {
  const [{ before, event }] = steps as readonly [ServerStep]
  const expected = joinSteps(steps)
  const alike: FaultyServer[] = []
  const divergences: Divergence[] = []
  for (const { mistake, server } of faultyServers) {
    // Shortcut: a mutant in the correct state, whose bug is in another role's machine, reacts correctly.
    if (server === before && !canAffect(mistake, before.life, expected.server.life)) {
      alike.push({ mistake, server: expected.server })
      continue
    }
    const reaction = reactionOf(mistake.model, process, server, event)
    if (reaction === undefined || !isSameReaction(reaction, expected)) divergences.push({ mistake, reaction })
    // Equal states share one object, which makes later comparisons fast.
    else if (isSameValue(reaction.server, expected.server)) alike.push({ mistake, server: expected.server })
    else alike.push({ mistake, server: reaction.server })
  }
  return { alike, divergences }
}
