/** The invariants, and whether they hold in the shown state; broken ones first. */
import { brokenIn, thrown } from '../../../check/model/findings.js'
import type { Violation } from '../../../check/model/counterexample.js'
import type { AnyModel } from '../../../check/model/space.js'
import { RuleLinks } from './rule-links.js'

/** If an invariant throws, only that error. */
export function violationsIn(model: AnyModel, state: unknown): readonly Violation[] {
  try {
    return brokenIn(model, state)
  } catch (error) {
    return [thrown(error)]
  }
}

export function InvariantList({ model, violations }: { model: AnyModel; violations: readonly Violation[] }) {
  const named = model.invariants.filter(({ rule }) => rule !== '')
  const isBroken = (rule: string, name: string) =>
    violations.some((each) => each.rule === rule && each.name === name)
  return (
    <>
      {violations.map(({ rule, name, found }) => (
        <div class="violation" role="alert" key={`${rule} ${name}`}>
          <b>Broken:</b> {name} <RuleLinks rules={[rule]} />
          <p>{found}</p>
        </div>
      ))}
      <details class="invariants">
        <summary>{`${named.length - violations.length} of ${named.length} invariants hold`}</summary>
        <ul>
          {named.map(({ rule, name }) => (
            <li class={isBroken(rule, name) ? 'broken' : 'holds'} key={`${rule} ${name}`}>
              <RuleLinks rules={[rule]} /> {name}
            </li>
          ))}
        </ul>
      </details>
    </>
  )
}
