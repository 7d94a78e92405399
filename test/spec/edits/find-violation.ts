/** Searches a small model of the build that contains this module. Unlike `check`, it doesn't finish the violation's level. */
import { subsystems } from '../../../src/check/models/subsystems.js'
import { canonical } from '../../../src/check/values/canonical.js'

const bounds = {
  service: { sessions: 1, requests: 1 },
  session: { sessions: 1 },
  acl: { connections: 1 },
}

export type SmallModel = keyof typeof bounds

/** Returns `rule` as soon as a state violates it, and else the other violated rules. */
export function findViolation(name: SmallModel, rule: string): string {
  const model = subsystems.find((each) => each.name === name)!.make(bounds[name])
  const stack = [...model.initial()]
  const seen = new Set<string>()
  const others = new Set<string>()
  while (stack.length > 0) {
    const state = stack.pop()
    for (const action of model.actions(state)) {
      const next = model.next(state, action)
      const key = canonical(next)
      if (seen.has(key)) continue
      seen.add(key)
      stack.push(next)
      for (const each of model.invariants) if (each.broken(next) !== null) others.add(each.rule)
      if (others.has(rule)) return rule
    }
  }
  return [...others].join(', ')
}
