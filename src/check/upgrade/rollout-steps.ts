/** The operator's steps in a mixed ensemble: the choice of the first mix, and the installation of the other version. */
import { subsets } from '../../../spec/notation/subsets.js'
import type { WorldStep } from '../model/network.js'
import { allowsMix, type Mix, type Rollout } from './rollout.js'
import { isDown, type ServerEvent, type ServerView } from './versions.js'

export type MixedStep = WorldStep<ServerEvent, object>

export interface RolloutSetup {
  readonly rollout: Rollout
  /** Whether some server stays old, so that all code of the new version runs while the versions differ. */
  readonly isPartial: boolean
  readonly names: readonly string[]
  readonly voters: number
  readonly observers: number
}

export const formatVersion = (isNew: boolean | undefined): string => (isNew ? 'new' : 'old')

export const formatMix = (names: readonly string[], mix: Mix): string =>
  names.map((name, at) => `${name} is ${formatVersion(mix[at])}`).join(', ')

export const isDeployed = (views: readonly ServerView[]): boolean => views[0]!.isNew !== undefined

const installing = (isNew: boolean, process: number) => ({ process, event: { type: 'INSTALL', isNew } })

export function rolloutSteps(
  setup: RolloutSetup,
  world: object,
  views: readonly ServerView[],
): readonly MixedStep[] {
  const { rollout, isPartial, names, voters, observers } = setup
  const all = [...names.keys()]
  const isAllowed = (mix: Mix) =>
    allowsMix(rollout, mix, voters, observers) && !(isPartial && mix.every(Boolean))
  // An installation counts as a fault. Otherwise finishing the upgrade would excuse a hang.
  const usual = { world, crashed: [], cut: [], rules: [], isFault: true }
  if (!isDeployed(views))
    return subsets(all)
      .map((upgraded) => all.map((process) => upgraded.includes(process)))
      .filter(isAllowed)
      .map((mix) => ({
        ...usual,
        action: { do: 'deploy', versions: mix.map(formatVersion) },
        events: mix.map(installing),
        isFault: false,
        text: formatMix(names, mix),
      }))
  const mix = views.map(({ isNew }) => isNew!)
  if (rollout === 'offline') {
    if (mix[0] || !views.some(({ life }) => life === 'leading')) return []
    const crashed = all.filter((process) => !isDown(views[process]!))
    const stops = crashed.map((process) => ({ process, event: { type: 'CRASH' } }))
    const events = [...stops, ...all.map((process) => installing(true, process))]
    return [
      {
        ...usual,
        action: { do: 'upgrade' },
        events,
        crashed,
        text: 'all servers stop, and get the new version',
      },
    ]
  }
  return mix.flatMap((wasNew, process) => {
    if (!isDown(views[process]!) || (wasNew && rollout !== true) || !isAllowed(mix.with(process, !wasNew)))
      return []
    return {
      ...usual,
      action: { do: wasNew ? 'roll back' : 'upgrade', server: process + 1 },
      events: [installing(!wasNew, process)],
      text: `${names[process]} gets the ${formatVersion(!wasNew)} version`,
    }
  })
}
