/** Watches by a variant's machine `watches` or `watcher`. */
import type { Submodels } from '../../../../spec/service/submodels.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import type { EffectOf } from '../../../../spec/watcher/watch-events.js'
import { checkWatches, fire, forget, watch, type Watches } from '../../../../spec/watcher/watcher-model.js'
import { Coverage } from '../../coverage/coverage.js'
import { effectsOf } from '../watcher/watch-effects.js'
import { watchRelease } from '../watcher/watch-release.js'
import type { Observers } from './varied-steps.js'

export function watchesByMachine(
  variant: Variant,
  { coverage = new Coverage(), onDifference }: Observers,
): Pick<Submodels<Watches>, 'watch' | 'fire' | 'forget'> {
  coverage.expectDifference()
  const { take } = effectsOf(watchRelease(variant), coverage)
  const effect: EffectOf = (modes, event) => {
    const own = take(modes, event)
    for (const difference of own.differences) onDifference?.(difference)
    return own
  }
  return {
    watch: (watches, connection, request, err, tree, settings) =>
      request.op === 'checkWatches'
        ? checkWatches(watches, connection, request.path, request.type, settings, effect)
        : watch(watches, connection, request, err, (path) => tree.get(path), effect, settings),
    fire: (watches, change) => fire(watches, change, effect),
    forget: (watches, connection) => forget(watches, connection, effect),
  }
}
