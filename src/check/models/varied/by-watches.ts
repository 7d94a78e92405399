/** Plugs a user's variant of the watch machines into `varied-service.ts`. Each step reports violations and differences from the spec. */
import type { Variant } from '../../../../spec/variants/variant.js'
import type { EffectOf } from '../../../../spec/watcher/watch-events.js'
import { effectFor } from '../../../../spec/watcher/watcher-model.js'
import { Coverage } from '../../coverage/coverage.js'
import { variedLife } from '../watcher/varied-life.js'
import { effectsOf } from '../watcher/watch-effects.js'
import { type WatchRelease, watchRelease } from '../watcher/watch-release.js'
import type { Observers } from './varied-steps.js'

export function watchesByMachine(
  variant: Variant | undefined,
  { coverage = new Coverage(), onDifference }: Observers,
): typeof effectFor {
  // `life` is the machine of one watch. A `release` has the machine of the watch tables, of Apache 3.9 or 3.8.
  const life = variedLife(variant, coverage)
  const effectIn = (release: WatchRelease): EffectOf => {
    const { take } = effectsOf(release, life, release.isChanged ? coverage : new Coverage())
    return (modes, event) => {
      const own = take(modes, event)
      for (const violation of [...own.differences, ...own.violations()]) onDifference?.(violation)
      return own
    }
  }
  const release = watchRelease(variant)
  // A variant that leaves watches alone gets the spec's plain function. The run without a variant checks those machines.
  if (variant !== undefined && !release.isChanged && !life.isChanged) return effectFor
  const effect = effectIn(release)
  if (release.isChanged) {
    coverage.expectDifference()
    return () => effect
  }
  const effect38 = effectIn(watchRelease(variant, true))
  // The settings choose between Apache 3.9's watches and 3.8's. A connection's end passes none, and is the same in both.
  return (settings) =>
    settings === undefined ? effectFor() : settings.keepsWatchesByMode ? effect : effect38
}
