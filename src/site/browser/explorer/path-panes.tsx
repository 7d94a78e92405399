/** The parts that all pages of a path share: the position on it, the state, the possible steps, and the steps so far. */
import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useMemo, useState } from 'preact/hooks'
import type { Opening, Violation } from '../../../check/model/counterexample.js'
import { keepAddress, onWayBack } from '../kept-addresses.js'
import { AllowedList } from './allowed-list.js'
import { useArrowKeys } from './arrow-keys.js'
import { Drawing } from './drawing.js'
import { PathView } from './path-view.js'
import { RuleLinks } from './rule-links.js'
import { SequenceView } from './sequence-view.js'
import { allowedAfter, choose, cutAt, type Walked, within } from './walked-path.js'

export interface Position {
  readonly walked: Walked
  /** The step that is shown. */
  readonly at: number
}

/** Keeps what a page shows in its address, and lets the arrow keys move along the path. */
export function usePosition<Shown extends Position>(
  first: Shown,
  read: (hash: string) => Shown,
  write: (shown: Shown) => string,
) {
  const [shown, setShown] = useState(first)
  const { walked, at } = shown
  const { model, states } = walked
  useLayoutEffect(() => keepAddress(write(shown)), [shown])
  useLayoutEffect(() => onWayBack(() => setShown(read(location.hash))), [])
  useArrowKeys((by) => setShown((now) => ({ ...now, at: within(now.walked, now.at + by) })))
  const go = (step: number) => setShown((now) => ({ ...now, at: within(now.walked, step) }))
  const state = useMemo(() => model.show(states[at]), [model, states[at]])
  return { shown, setShown, go, state, before: at === 0 ? undefined : model.show(states[at - 1]) }
}

interface PanesProps extends Position {
  /** The hint while the path has no steps. */
  readonly hint: string
  readonly opening?: Opening | null
  readonly violation?: Violation | null
  /** The page's own buttons above the state and above the path. */
  readonly stateButton?: ComponentChildren
  readonly pathButton?: ComponentChildren
  /** The view of the state. */
  readonly children: ComponentChildren
  go(step: number): void
  /** Receives the path up to the shown step, with one more step. */
  extend(walked: Walked): void
}

export function PathPanes({ walked, at, opening = null, violation = null, go, extend, ...page }: PanesProps) {
  const { steps } = walked
  const here = useMemo(() => cutAt(walked, at), [walked, at])
  const allowed = useMemo(() => allowedAfter(here), [here])
  const possible = allowed.filter(({ isFailure }) => isFailure !== true)
  const take = (number: number) => extend(choose(here, number))
  return (
    <>
      <div class="explored">
        <section aria-label="State">
          <h2>
            {at === 0 ? 'At the start' : `After step ${at} of ${steps.length}`}
            <span class="moves">
              <button onClick={() => go(at - 1)} disabled={at === 0}>
                ← Back
              </button>
              <button onClick={() => go(at + 1)} disabled={at === steps.length}>
                Next →
              </button>
              {page.stateButton}
            </span>
          </h2>
          <p class="step" aria-live="polite">
            {steps[at - 1]?.text ??
              (steps.length === 0
                ? page.hint
                : 'The start. Next →, or the arrow key, shows the first step.')}{' '}
            <RuleLinks rules={steps[at - 1]?.rules ?? []} />
          </p>
          {page.children}
        </section>
        <section aria-label="Possible steps" class="next">
          <h2>
            Possible steps
            <span class="moves">
              <button
                onClick={() => take(possible[Math.floor(Math.random() * possible.length)]!.number)}
                disabled={possible.length === 0}
              >
                Random step
              </button>
            </span>
          </h2>
          <AllowedList allowed={allowed} take={take} />
        </section>
        <section aria-label="Path">
          <h2>
            Path
            {page.pathButton && <span class="moves">{page.pathButton}</span>}
          </h2>
          <PathView walked={walked} at={at} opening={opening} go={go} />
        </section>
      </div>
      <Drawing
        title="Sequence diagram"
        draw={() => (
          <SequenceView
            walked={walked}
            violation={at === steps.length ? violation : null}
            opening={opening}
          />
        )}
      />
    </>
  )
}
