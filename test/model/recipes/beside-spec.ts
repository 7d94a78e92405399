/** Runs a recipe's code beside the spec's machines, on random walks of the spec's world: the code always asks for what the machine's state says. */
import { setImmediate } from 'node:timers/promises'
import type { ExecutionContext } from 'ava'
import { countCall, type Recipe, requestsOf } from '../../../spec/recipes/recipe.js'
import {
  firstWorld,
  forgotten,
  type RecipeClient as SpecClient,
  type RecipeStep,
  serve,
  stepsOfClient,
  stepsOfCounter,
  stepsOfOperator,
} from '../../../spec/recipes/recipe-world.js'
import { compilePure } from '../../../src/core/machine/compile-pure.js'
import { Random } from '../../../src/base/random/random.js'
import { AskingClient } from '../../client/recipes/asking-client.js'

/** One client's program: what it does when its application calls, and what it shows. */
export interface Program<Context> {
  call(name: string): void
  /** The session has ended. */
  ended?(t: ExecutionContext): void
  /** Compares what the application sees with the machine. */
  compare(t: ExecutionContext, client: SpecClient<Context>, about: string): void
}

interface Walks {
  readonly seeds: number
  readonly steps: number
  readonly clients: number
  /** Calls of each application; any number by default. */
  readonly calls?: number
}

/** @returns the rules of the transitions that were taken, sorted */
export async function besideSpec<Context>(
  t: ExecutionContext,
  recipe: Recipe<Context>,
  { seeds, steps, clients, calls = Infinity }: Walks,
  programOf: (client: AskingClient) => Program<Context>,
): Promise<readonly string[]> {
  const machine = compilePure(recipe.machine)
  const requests = requestsOf<Context>(recipe.machine)
  const first = machine.initial(recipe.machine.config.context)
  const rules = new Set<string>()
  for (let seed = 1; seed <= seeds; seed++) {
    const random = new Random(seed)
    const code = Array.from({ length: clients }, () => new AskingClient())
    const programs = code.map(programOf)
    const left = code.map(() => calls)
    let world = firstWorld(clients, first.value, first.context as Context, recipe.znodes)
    const runsOut = recipe.atLastNumber !== undefined && seed % 3 === 0
    const walk: string[] = []
    for (let count = 0; count < steps; count++) {
      const all = world.clients.flatMap((client, at): RecipeStep[] => {
        const mayCall = client.value !== first.value || left[at]! > 0
        const taken = Object.keys(recipe.calls).filter((type) =>
          machine.can(client.value, client.context, { type }),
        )
        return [
          ...(mayCall ? taken.map((call) => ({ kind: 'call', client: at, call }) as const) : []),
          ...stepsOfClient(world, at, requests(client), recipe.hasPersistentWatch),
          ...stepsOfOperator(world, at, recipe.watchesOwnIn),
          ...(runsOut && count > steps / 4 ? stepsOfCounter(world, at, requests(client)) : []),
        ]
      })
      if (all.length === 0) break
      const step = all[random.below(all.length)]!
      if (!('client' in step)) continue
      const { client: at } = step
      const before = world
      const client = world.clients[at]!
      const served =
        step.kind === 'call'
          ? { world: countCall(recipe, world, step.call), answer: { type: step.call } }
          : serve(world, step, requests(client))
      walk.push(`${at} ${'call' in step ? step.call : step.kind}${'fate' in step ? ` ${step.fate}` : ''}`)
      const about = `seed ${seed}: ${walk.join(', ')}`
      world = served.world
      if (served.answer !== null) {
        const taken = machine.step(client.value, client.context, served.answer)
        if (taken !== null) {
          for (const rule of taken.transition.rules) rules.add(rule)
          const { value, context } = taken
          const { read } = world.clients[at]!
          const next = { value, context: context as Context }
          const after = { ...world.clients[at]!, ...next, read: requests(next) === 'change' ? read : null }
          world = { ...world, clients: world.clients.with(at, after) }
          if (value === first.value) world = forgotten(world, at)
        }
      }
      if (step.kind === 'call') {
        if (client.value === first.value) left[at]!--
        programs[at]!.call(step.call)
      } else if (step.kind === 'learn') {
        code[at]!.endSession()
        programs[at]!.ended?.(t)
      } else if (step.kind === 'notice') code[at]!.noticeDeletion()
      else if (served.answer !== null) code[at]!.answer(code[at]!.outcomeOf(served.answer, before.next))
      await setImmediate()
      for (const { broken } of recipe.invariants) t.is(broken(world, before, step), null, about)
      for (const [each, specClient] of world.clients.entries()) {
        t.deepEqual(
          code[each]!.asked,
          requests(specClient),
          `${about}: client ${each} in ${specClient.value}`,
        )
        programs[each]!.compare(t, specClient, about)
      }
    }
  }
  return [...rules].sort()
}
