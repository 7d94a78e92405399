/** Gives the transitions of the server's machines other targets, one at a time, and finds the redirects that change no behaviour. */
import type { AnyStateMachine, AnyStateNode } from 'xstate'
import { transitionsOf } from '../../../src/check/coverage/transitions-of.js'
import { compile, compiledMachines } from '../../../src/core/machine/compile.js'
import { isSameValue } from '../../../src/core/machine/same-value.js'
import { descend, leavesOf, type Transition, transitionWatch } from '../../../src/core/machine/structure.js'

/** Runs a part of the server. It returns what that part did, without the names of states, or throws if the spec disagrees. */
export type Probe = () => unknown

interface Run {
  readonly probe: Probe
  readonly behaviour: unknown
  readonly taken: ReadonlySet<Transition>
}

/** A redirect can make a machine go round for ever. */
const maxSteps = 20_000

/**
 * @param isSkipped whether a redirect from one target to another is left out
 * @returns redirects such as `watch.standard: REMOVE #1 to persistent`
 */
export async function findUnnoticed(
  machines: readonly AnyStateMachine[],
  probes: readonly Probe[],
  isSkipped: (target: AnyStateNode, other: AnyStateNode) => boolean = () => false,
): Promise<readonly string[]> {
  const intact: Run[] = []
  for (const probe of probes) intact.push(await run(probe))
  const unnoticed: string[] = []
  for (const machine of machines)
    for (const { definition, event, turn } of transitionsOf(machine)) {
      const [target] = definition.target ?? []
      if (target === undefined) continue
      const runs = intact.filter(({ taken }) => taken.has(definition))
      const name = `${definition.source.id}: ${event || 'always'} #${turn}`
      // Otherwise a probe that varies by itself would notice every redirect.
      if (await isNoticed(definition, target, runs.slice(0, 1)))
        throw new Error(`${name} differs with its own target`)
      for (const other of leavesOf(machine.root, () => {}))
        if (
          other !== descend(target) &&
          !isSkipped(target, other) &&
          !(await isNoticed(definition, other, runs))
        )
          unnoticed.push(`${name} to ${other.key}`)
    }
  return unnoticed
}

/** Moves the run that notices to the front, because it often notices the next redirect too. */
async function isNoticed(transition: Transition, target: AnyStateNode, runs: Run[]): Promise<boolean> {
  const restore = redirect(transition, target)
  try {
    for (const [at, { probe, behaviour }] of runs.entries()) {
      const found = await run(probe).catch(() => undefined)
      if (found !== undefined && isSameValue(found.behaviour, behaviour)) continue
      runs.unshift(...runs.splice(at, 1))
      return true
    }
    return false
  } finally {
    restore()
  }
}

/** Replaces the tables that the server runs. @returns the function that restores them */
export function redirect(transition: Transition, other: AnyStateNode): () => void {
  const {
    target,
    source: { machine },
  } = transition
  const running = compiledMachines.get(machine)!
  const intact = { ...running }
  transition.target = [other]
  Object.assign(running, compile(machine))
  transition.target = target
  return () => void compiledMachines.set(machine, Object.assign(running, intact))
}

async function run(probe: Probe): Promise<Run> {
  const taken = new Set<Transition>()
  let steps = 0
  transitionWatch.observer = (transition) => {
    if (++steps > maxSteps) throw new Error(`a probe takes more than ${maxSteps} transitions`)
    taken.add(transition)
  }
  try {
    return { probe, behaviour: await probe(), taken }
  } finally {
    transitionWatch.observer = undefined
  }
}
