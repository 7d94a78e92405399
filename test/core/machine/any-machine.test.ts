/** A machine is refused by name, or takes the same steps as xstate. */
// runner: computes, large
import test from 'ava'
import * as fc from 'fast-check'
import {
  type AnyMachineSnapshot,
  type AnyStateMachine,
  createMachine,
  initialTransition,
  transition,
} from 'xstate'
import { compilePure, firstContext, type PureState } from '../../../src/core/machine/compile-pure.js'
import { CompileError } from '../../../src/core/machine/structure.js'
import { pathOf } from '../../support/random-machines.js'
import { isNight, seed } from '../../support/runs.js'
import { anyMachine, calls } from './any-machine.js'

const events = fc.array(fc.record({ type: fc.constantFrom('E', 'F', 'G.H', 'I'), k: fc.nat(2) }), {
  minLength: 6,
  maxLength: 10,
})

/** A step's state and calls, or its kind of error. */
function outcomeOf(step: () => PureState<unknown>): string {
  calls.length = 0
  try {
    const { value, context } = step()
    return JSON.stringify([value, context, calls])
  } catch (error) {
    const { message } = error as Error
    if (/goes round|Infinite loop/.test(message)) return 'endless'
    if (message.includes('planted')) return 'throws'
    throw error
  }
}

/** xstate's actor calls the plain actions of a step. */
function executed([snapshot, actions]: ReturnType<typeof transition<AnyStateMachine>>): PureState<unknown> {
  for (const { exec, info, params } of actions) exec?.(info, params)
  if (snapshot.status === 'error') throw snapshot.error
  return { value: pathOf(snapshot.value), context: snapshot.context }
}

test('machines from all of xstate’s vocabulary are refused by name, or take its steps', async (t) => {
  const counts = { agreed: 0, refused: 0, steps: 0, throws: 0, endless: 0 }
  const numRuns = isNight ? 10_000 : 300
  const property = fc.property(anyMachine, fc.nat(3), events, (made, input, list) => {
    const create = (more: object): AnyStateMachine =>
      createMachine({ ...made.config, ...more } as never, made.implementations as never)
    const machine = create({})
    let pure
    try {
      pure = compilePure(machine)
    } catch (error) {
      const isNamed = (name: string) => error instanceof CompileError && error.message.includes(name)
      if (!isNamed('inner final state') && !(isNamed('m.c') && isNamed(made.unsupported ?? '?'))) throw error
      counts.refused++
      return
    }
    if (made.unsupported !== undefined) throw new Error(`${made.unsupported} is not refused`)
    const limited = create({ options: { maxIterations: 120 } })
    let state: PureState<unknown>
    let snapshot: AnyMachineSnapshot
    for (const event of [null, ...list]) {
      const found = outcomeOf(() => {
        if (event === null) return (state = pure.initial(firstContext(machine, input), input))
        return (state = pure.step(state.value, state.context, event) ?? state)
      })
      const expected = outcomeOf(() => {
        if (event !== null && snapshot.status === 'done') return executed([snapshot, []])
        const step = event === null ? initialTransition(limited, input) : transition(limited, snapshot, event)
        snapshot = step[0]
        return executed(step)
      })
      counts.steps++
      // `transition` calls no plain action, so it misses the error of one inside an endless circle.
      if (found !== expected && !(found === 'throws' && expected === 'endless'))
        throw new Error(`${event?.type}: compiled ${found}, by xstate ${expected}`)
      if (found !== 'throws' && found !== 'endless') continue
      counts[found]++
      break
    }
    counts.agreed++
  })
  await fc.assert(property, { numRuns, seed })
  t.log(JSON.stringify(counts))
  t.true(counts.agreed > numRuns / 2 && counts.refused > 0)
})
