/** A field for a model's bound, with its explanation. */
import type { ModelOption } from '../../../check/model/model-options.js'

interface BoundProps {
  readonly name: string
  readonly bound: ModelOption['bounds'][string]
  readonly value: number | boolean
  change(value: number | boolean): void
}

export function BoundField({ name, bound: { about, min = 0, max = 99 }, value, change }: BoundProps) {
  const id = `about-${name}`
  return (
    <div class="bound">
      <label>
        {typeof value === 'boolean' ? (
          <input
            type="checkbox"
            aria-describedby={id}
            checked={value}
            onChange={(event) => change(event.currentTarget.checked)}
          />
        ) : (
          <input
            type="number"
            aria-describedby={id}
            min={min}
            max={max}
            value={value}
            onChange={({ currentTarget: { valueAsNumber: given } }) =>
              change(Math.max(min, Math.min(Math.trunc(given) || min, max)))
            }
          />
        )}{' '}
        {name}
      </label>
      <span id={id}>{about}</span>
    </div>
  )
}
