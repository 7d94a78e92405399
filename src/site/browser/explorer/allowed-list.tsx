/** The state explorer's list of enabled actions, as buttons in groups: clients, service, faults. */
import { useLayoutEffect, useRef } from 'preact/hooks'
import { RuleLinks } from './rule-links.js'
import type { AllowedStep } from '../../explorer/walked-path.js'

interface AllowedProps {
  readonly allowed: readonly AllowedStep[]
  take(number: number): void
}

const titles = { client: 'Clients', service: 'The service', fault: 'Faults' }

export function AllowedList({ allowed, take }: AllowedProps) {
  const list = useRef<HTMLDivElement>(null)
  const hasTaken = useRef(false)
  // Keeps the focus in the list if the pressed button has disappeared.
  useLayoutEffect(() => {
    if (hasTaken.current && !list.current!.contains(document.activeElement))
      list.current!.querySelector('button')?.focus({ preventScroll: true })
    hasTaken.current = false
  })
  const takeHere = (number: number): void => {
    hasTaken.current = true
    take(number)
  }
  const rest = allowed.filter(({ by }) => by === undefined)
  return (
    <div class="allowed" ref={list}>
      {Object.entries(titles).map(([who, title]) => {
        const own = allowed.filter(({ by }) => by === who)
        return (
          own.length > 0 && (
            <section key={who}>
              <h3>{title}</h3>
              <Steps allowed={own} take={takeHere} />
            </section>
          )
        )
      })}
      {rest.length > 0 && <Steps allowed={rest} take={takeHere} />}
      {allowed.length === 0 && <p>No step is possible: the bounds are reached, or a rule is broken.</p>}
    </div>
  )
}

const Steps = ({ allowed, take }: AllowedProps) => (
  <ul>
    {allowed.map(({ number, text, rules, isFailure = false }) => (
      <li key={number} class={isFailure ? 'broken' : undefined}>
        <button onClick={() => take(number)} disabled={isFailure}>
          {text}
        </button>{' '}
        <RuleLinks rules={rules} />
      </li>
    ))}
  </ul>
)
