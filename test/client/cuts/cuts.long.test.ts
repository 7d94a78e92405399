/** Cuts the connection of each recipe, cache and watch loop at every frame of a short scenario, so no fault depends on luck. */
// runner: computes
import test from 'ava'
import { type Cut, type Plan, Stage } from './cut-stage.js'
import { scenarios } from './scenarios.js'

const cutsAt = (frame: number): Cut[] =>
  (['before', 'after'] as const).flatMap((when) => [false, true].map((expires) => ({ frame, when, expires })))

for (const [name, scenario] of Object.entries(scenarios))
  test.serial(`${name}: every call settles and every view is right, wherever the cut falls`, async (t) => {
    t.timeout(300_000)
    const frames = await Stage.play(scenario, { cuts: [], isBusy: false })
    t.true(frames > 0)
    const plans: Plan[] = Array.from({ length: frames }, (_, at) => cutsAt(at + 1))
      .flat()
      .flatMap((cut) => [false, true].map((isBusy) => ({ cuts: [cut], isBusy })))
    const failures: string[] = []
    for (const plan of plans)
      await Stage.play(scenario, plan).catch((error: Error) =>
        failures.push(`${JSON.stringify(plan)}: ${error.message}`),
      )
    t.log(`${frames} frames, ${plans.length} runs`)
    t.deepEqual(failures.slice(0, 3), [], `${failures.length} runs have failed`)
  })
