/** Watches by a variant's machine `watches` or `watcher`. */
import type { Submodels } from '../../../../spec/service/submodels.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import { EventType } from '../../../../spec/vocabulary/index.js'
import type { Effect, EffectOf } from '../../../../spec/watcher/watch-events.js'
import { setIn } from '../../../../spec/watcher/watch-tables.js'
import { checkWatches, fire, forget, watch, type Watches } from '../../../../spec/watcher/watcher-model.js'
import { Coverage } from '../../coverage/coverage.js'
import { effectsOf } from '../../systems/watcher/watch-effects.js'
import { watchRelease } from '../../systems/watcher/watch-release.js'
import type { Observers } from './varied-machine.js'

export function watchesByMachine(
  variant: Variant,
  { coverage = new Coverage(), onDifference }: Observers,
): Pick<Submodels<Watches>, 'watch' | 'fire' | 'forget'> {
  coverage.expectDifference()
  const release = watchRelease(variant)
  const { take } = effectsOf(release, coverage)
  const effect: EffectOf = (modes, event) => {
    const own = take(modes, event)
    if (own.expected !== undefined)
      onDifference?.({
        machine: release.usual.id,
        specRules: own.expected.rules,
        variantRules: own.rules,
        found: `${event.type}: the variant ${formatEffect(own)}; the spec ${formatEffect(own.expected)}`,
      })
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

function formatEffect({ tells, modes }: Effect): string {
  const sent = Object.entries(EventType).flatMap(([name, type]) => (tells.includes(type) ? [name] : []))
  const kept = setIn(modes).map(([table, mode]) => `${table}.${mode}`)
  return `sends ${sent.join(', ') || 'nothing'} and keeps ${kept.join(', ') || 'no watch'}`
}
