/** The spec's service, in which the machine of watches itself decides what happens to each watch. */
import { transition } from 'xstate'
import { type AbstractService, abstractService } from '../../../spec/service/abstract-service.js'
import { standardSubmodels } from '../../../spec/service/standard-service.js'
import type { Submodels } from '../../../spec/service/submodels.js'
import { type Modes, noModes } from '../../../spec/watcher/watch-tables.js'
import { type Effect, type EffectOf, notifications } from '../../../spec/watcher/watch-events.js'
import { watchTablesMachine } from '../../../spec/watcher/watch-tables-machine.js'
import { fire, forget, watch, type Watches } from '../../../spec/watcher/watcher-model.js'
import type { TransitionCoverage } from '../support/transition-coverage.js'

export function serviceOverMachine(coverage: TransitionCoverage): AbstractService {
  const effect = machineEffect(coverage)
  const submodels: Submodels<Watches> = {
    ...standardSubmodels,
    watch: (watches, connection, request, err, tree, settings) =>
      watch(watches, connection, request, err, (path) => tree.get(path), effect, settings),
    fire: (watches, change) => fire(watches, change, effect),
    forget: (watches, connection) => forget(watches, connection, effect),
  }
  return abstractService(submodels as Submodels<unknown>)
}

function machineEffect(coverage: TransitionCoverage): EffectOf {
  // The machine has no context, so a step depends only on state and event.
  const known = new Map<string, Effect>()
  return (modes, event) => {
    const key = JSON.stringify([modes, event], (_, value: unknown) =>
      typeof value === 'bigint' ? String(value) : value,
    )
    const earlier = known.get(key)
    if (earlier !== undefined) return earlier
    const before = watchTablesMachine.resolveState({
      value: { watching: { persistent: 'none', recursive: 'none', ...modes } },
      context: {},
    })
    for (const taken of watchTablesMachine.getTransitionData(before, event)) coverage.add(taken)
    const [{ value }, actions] = transition(watchTablesMachine, before, event)
    const effect = {
      modes: value === 'ended' ? noModes : (value.watching as Modes),
      tells: [...new Set(actions.map(({ type }) => notifications[type as keyof typeof notifications]))],
      rules: [],
    }
    known.set(key, effect)
    return effect
  }
}
