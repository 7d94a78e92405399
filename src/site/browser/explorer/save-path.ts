/** Saves a path as a scenario for `zoospec replay`. */
import { writeScenario } from '../../../check/files/counterexample-scenario.js'
import { brokenIn } from '../../../check/model/findings.js'
import { type Counterexample, nothingBroken } from '../../../check/model/counterexample.js'
import { counterexampleFrom } from '../../../check/replay/model-walk.js'
import { requestOf, type Setup, spaceOf } from './setup.js'
import type { Walked } from './walked-path.js'

function scenarioOf(setup: Setup, { model, states, steps }: Walked): string {
  const [violation] = brokenIn(model, states.at(-1))
  if (model.forReaders !== undefined) {
    // Files have the names of the model that is checked.
    const { plain } = spaceOf(setup)
    const named = plain.unreduced?.()
    const request = { ...requestOf(setup), bounds: { ...setup.bounds, ...named?.bounds } }
    const checked = named?.model ?? plain
    const actions = steps.map(({ action }) => action)
    return writeScenario(
      counterexampleFrom(checked, request, checked.initial()[0], actions, violation ?? nothingBroken),
    )
  }
  const counterexample: Counterexample = {
    format: 'zoospec-counterexample/2',
    request: requestOf(setup),
    processes: model.processes,
    violation: violation ?? nothingBroken,
    start: model.show(states[0]),
    steps,
    end: model.show(states.at(-1)),
  }
  return writeScenario(counterexample)
}

export function savePath(setup: Setup, walked: Walked): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(new Blob([scenarioOf(setup, walked)], { type: 'text/plain' }))
  link.download = `${setup.model}-path.txt`
  link.click()
  URL.revokeObjectURL(link.href)
}
