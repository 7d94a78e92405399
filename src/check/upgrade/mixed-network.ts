/**
 * A model of servers during a rolling upgrade. It builds the model for both versions, and passes each server's steps to one of
 * them. The version is a field of the server's state, so symmetry and replay need not know of it.
 */
import { pingsDue } from '../../../spec/ensemble/timers.js'
import type { Variant } from '../../../spec/variants/variant.js'
import type { ModelRequest } from '../model/counterexample.js'
import { inParts, type Steps } from '../model/in-parts.js'
import type { AnyNetwork } from '../spaces/network-values.js'
import { changesPing } from '../coverage/changes-ping.js'
import { withAcceptedWrites } from './accepted-writes.js'
import { withDroppedFields } from './dropped-fields.js'
import { mixedGoal, mixedInvariants, rulesOfOneOrder } from './mixed-checks.js'
import {
  formatMix,
  formatVersion,
  isDeployed,
  type MixedStep,
  type RolloutSetup,
  rolloutSteps,
} from './rollout-steps.js'
import { fixesLeader, parseRollout, withoutTree } from './rollout.js'
import { withUnknownPackets } from './unknown-packets.js'
import {
  install,
  serverIn,
  type ServerNetwork,
  type ServerView,
  type Versioned,
  versionOf,
  type Versions,
  withoutVersion,
} from './versions.js'

export type BuildNetwork = (bounds: ModelRequest['bounds'], variant: Variant | undefined) => object

export function mixedNetwork(
  build: BuildNetwork,
  { upgrade, partial, ...bounds }: ModelRequest['bounds'],
  variant: Variant | undefined,
): AnyNetwork {
  // A variant's own invariants and goals may read variables that the other version lacks.
  const buildFor = (version: Variant | undefined) =>
    withUnknownPackets(
      build(bounds, version && { ...version, invariants: [], goals: [] }) as ServerNetwork,
      version,
    )
  const replaces = [...(variant?.replaces ?? []), ...(variant?.from?.replaces ?? [])]
  const versions = {
    old: withDroppedFields(buildFor(variant?.from), variant?.from),
    changed: buildFor(variant && { ...variant, replaces }),
  }
  const { processes: names, stages, describeOpening } = versions.changed
  const setup = {
    rollout: withoutTree(parseRollout(upgrade)),
    isPartial: partial === true,
    names,
    voters: Number(bounds['servers']),
    observers: Number(bounds['observers']),
  }
  const hasOwnQuorums = (variant?.quorums ?? variant?.from?.quorums) !== undefined
  const mixed: ServerNetwork = {
    ...versions.changed,
    ...serversOf(versions, changesPing(variant) || changesPing(variant?.from)),
    ...mixedGoal(versions),
    invariants: mixedInvariants(versions, rulesOfOneOrder(variant)),
    worldSteps: inParts([
      (world, views) => rolloutSteps(setup, world, views),
      ...environmentOf(versions, setup, hasOwnQuorums),
    ]),
    stages: { ...stages, deploy: 'opening', upgrade: 'story', 'roll back': 'story' },
    ...(describeOpening && {
      describeOpening: (locals, world) =>
        `${formatMix(
          names,
          locals.map(({ isNew }) => isNew!),
        )}; ${describeOpening(locals, world)}`,
    }),
  }
  return withAcceptedWrites(mixed) as unknown as AnyNetwork
}

/** @param sendsPings a real leader pings whatever its version, so both do if one of them needs it */
function serversOf(
  versions: Versions,
  sendsPings: boolean,
): Pick<ServerNetwork, 'initial' | 'events' | 'isBusy' | 'step' | 'view' | 'tell' | 'show'> {
  const of = (local: Versioned) => versionOf(versions, local)
  return {
    initial: () => versions.old.initial(),
    events(process, local) {
      if (local.isNew === undefined) return []
      const own = of(local).events(process, withoutVersion(local))
      const server = sendsPings ? serverIn(local) : undefined
      return server ? [...own.filter(({ type }) => type !== 'PING_DUE'), ...pingsDue(server)] : own
    },
    isBusy: (process, local, lane) => of(local).isBusy?.(process, local, lane) ?? false,
    step(process, local, event) {
      if (event.type !== 'INSTALL') {
        const step = of(local).step(process, withoutVersion(local), event)
        return step && { ...step, local: { isNew: local.isNew!, ...step.local } }
      }
      const installed =
        local.isNew === undefined
          ? of(event).initial().locals[process]!
          : install(of(event), process, withoutVersion(local))
      return { local: { isNew: event.isNew!, ...installed }, sends: [], closes: [], notes: [], rules: [] }
    },
    view: (process, local) => ({ isNew: local.isNew!, ...of(local).view(process, local) }),
    tell(process, before, event, step) {
      if (event.type === 'INSTALL')
        return { text: `gets the ${formatVersion(event.isNew)} version`, rules: [] }
      const told = of(before).tell(process, withoutVersion(before), event, step)
      return { ...told, text: `${formatVersion(before.isNew)} ${told.text}` }
    },
    show: (process, local) => ({
      version: formatVersion(local.isNew),
      ...(of(local).show(process, withoutVersion(local)) as object),
    }),
  }
}

/** The model's own requests, elections and faults. They depend on the version only through its quorums. */
function environmentOf(
  versions: Versions,
  { rollout, voters }: RolloutSetup,
  hasOwnQuorums: boolean,
): readonly Steps<object, ServerView, MixedStep>[] {
  return [versions.changed, ...(hasOwnQuorums ? [versions.old] : [])].flatMap((version) => {
    function isOffered({ action, events }: MixedStep, views: readonly ServerView[]): boolean {
      const { leader } = action as { readonly leader?: number }
      if (leader !== undefined && leader !== voters && fixesLeader(rollout)) return false
      const decides = leader === undefined ? (events[0]?.process ?? 0) : leader - 1
      return !hasOwnQuorums || versionOf(versions, views[decides]!) === version
    }
    const { parts = [{ steps: version.worldSteps }] } = version.worldSteps
    return parts.map(
      ({ steps }) =>
        (world: object, views: readonly ServerView[]) =>
          isDeployed(views) ? steps(world, views).filter((step) => isOffered(step, views)) : [],
    )
  })
}
