/** The first step of a variant's path that the spec doesn't allow, and the steps that it allows there. */
import type { BesideSpec } from './beside-spec.js'
import { RuleLinks } from './rule-links.js'

export function BesideView({ beside, go }: { beside: BesideSpec; go: (step: number) => void }) {
  const { parted, instead } = beside
  if (parted === null) return <p class="remark">The spec allows all of these steps.</p>
  return (
    <div class="remark">
      <p>
        The spec allows the steps up to {parted - 1}, but not{' '}
        <button onClick={() => go(parted)}>step {parted}</button>.
        {instead.length > 0 && ' Instead, it allows:'}
      </p>
      <ul>
        {instead.map(({ number, text, rules }) => (
          <li key={number}>
            {text} <RuleLinks rules={rules} />
          </li>
        ))}
      </ul>
    </div>
  )
}
