/** The single steps that a caption tells, each with its rules. */
import type { Frame } from '../../film/picture.js'
import { RuleLinks } from '../explorer/rule-links.js'

export function SingleSteps({ steps }: { readonly steps: readonly Frame[] }) {
  // The caption itself is the only step, and recordings have no rules.
  if (steps.length < 2 && steps.every(({ rules }) => rules.length === 0)) return null
  return (
    <details class="single-steps">
      <summary>
        {steps.length === 1 ? 'The rule of this step' : `Its ${steps.length} steps, and their rules`}
      </summary>
      <ol>
        {steps.map(({ at, text, rules }) => (
          <li key={at}>
            {text} <RuleLinks rules={rules} />
          </li>
        ))}
      </ol>
    </details>
  )
}
