/** The form for the model, its bounds and a variant. */
import { builtInModels } from '../../../check/models/built-in-models.js'
import { changedMachines, type ModelOption } from '../../../check/model/model-options.js'
import {
  type Setup,
  builtInModelOf,
  setupOfVariant,
  usualSetup,
  withoutVariant,
} from '../../explorer/setup.js'
import { findVariant, variants } from '../../explorer/shipped-variants.js'

export function SetupForm({ setup, change }: { setup: Setup; change: (setup: Setup) => void }) {
  const builtIn = builtInModelOf(setup.model)
  const withBound = (name: string, value: number | boolean) =>
    change({ ...setup, bounds: { ...setup.bounds, [name]: value } })
  return (
    <form class="setup" aria-label="What is explored" onSubmit={(event) => event.preventDefault()}>
      <label>
        model{' '}
        <select value={setup.model} onChange={(event) => change(usualSetup(event.currentTarget.value))}>
          {builtInModels.map(({ name }) => (
            <option value={name}>{name}</option>
          ))}
        </select>
      </label>
      <label>
        variant{' '}
        <select
          value={setup.variant ?? ''}
          onChange={({ currentTarget: { value } }) =>
            change(value === '' ? withoutVariant(setup) : setupOfVariant(value))
          }
        >
          <option value="">the unchanged spec</option>
          {variantsOf(setup).map((id) => (
            <option value={id}>{id}</option>
          ))}
        </select>
      </label>
      <details>
        <summary>bounds</summary>
        <div class="bounds">
          <p>
            Each bound limits the size of the model, or how often an event may happen. Larger bounds give more
            states.
          </p>
          {Object.entries(builtIn.bounds).map(([name, bound]) => (
            <BoundField
              key={`${builtIn.name} ${name}`}
              name={name}
              bound={bound}
              value={(setup.bounds[name] as number | boolean | undefined) ?? bound.default}
              change={(value) => withBound(name, value)}
            />
          ))}
        </div>
      </details>
    </form>
  )
}

/** The variants that a model is made for, and the chosen one. */
function variantsOf({ model, variant: chosen }: Setup): readonly string[] {
  const { machines } = builtInModelOf(model)
  return [...variants]
    .filter(
      ([name, variant]) => name === chosen || changedMachines(variant).some((id) => machines.includes(id)),
    )
    .map(([name]) => name)
}

/** Explains the model and the variant. */
export function SetupAbout({ setup: { model, variant } }: { setup: Setup }) {
  const changed = findVariant(variant)
  return (
    <p class="about">
      <b>{model}</b>: {builtInModelOf(model).about}.
      {changed !== undefined && (
        <>
          {' '}
          <b>{variant}</b> changes it: {changed.title}.
        </>
      )}
    </p>
  )
}

interface BoundProps {
  readonly name: string
  readonly bound: ModelOption['bounds'][string]
  readonly value: number | boolean
  change(value: number | boolean): void
}

/** A field for a model's bound, with its explanation. */
function BoundField({ name, bound: { about, min = 0, max = 99 }, value, change }: BoundProps) {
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
            required
            onChange={({ currentTarget: field }) => field.reportValidity() && change(field.valueAsNumber)}
          />
        )}{' '}
        {name}
      </label>
      <span id={id}>{about}</span>
    </div>
  )
}
