/** The shared components of pages that step through a model: the current state, the enabled actions, and the steps so far. */
import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useMemo, useState, useRef } from 'preact/hooks'
import { addFootnotes } from '../../../diagram/footnotes.js'
import type { Opening, Violation } from '../../../check/model/counterexample.js'
import { sequenceSvg } from '../../../diagram/sequence/sequence-svg.js'
import { sequenceOf } from '../../../diagram/sequence/sequence.js'
import { phraseState } from '../../run/model-phrases.js'
import { keepAddress, onWayBack } from '../kept-addresses.js'
import { AllowedList } from './allowed-list.js'
import { useArrowKeys } from './arrow-keys.js'
import { reveal } from '../dom.js'
import { marks } from '../step-marks.js'
import { RuleLinks } from './rule-links.js'
import {
  allowedAfter,
  choose,
  cutAt,
  type Position,
  type WalkedPath,
  within,
} from '../../explorer/walked-path.js'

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
  const state = useMemo(() => phraseState(model, states[at]), [model, states[at]])
  return { shown, setShown, go, state, before: at === 0 ? undefined : phraseState(model, states[at - 1]) }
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
  extend(path: WalkedPath): void
}

export function PathPanes({ walked, at, opening = null, violation = null, go, extend, ...page }: PanesProps) {
  const { steps } = walked
  const [isDrawn, setDrawn] = useState(false)
  const here = useMemo(() => cutAt(walked, at), [walked, at])
  const allowedSteps = useMemo(() => allowedAfter(here), [here])
  const possible = allowedSteps.filter(({ isFailure }) => isFailure !== true)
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
            {walked.phrases[at - 1] ??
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
          <AllowedList allowed={allowedSteps} take={take} />
        </section>
        <section aria-label="Path">
          <h2>
            Path
            {page.pathButton && <span class="moves">{page.pathButton}</span>}
          </h2>
          <PathView walked={walked} at={at} opening={opening} go={go} />
        </section>
      </div>
      <details class="drawing" onToggle={(event) => setDrawn(event.currentTarget.open)}>
        <summary>Sequence diagram</summary>
        {isDrawn && (
          <SequenceView
            walked={walked}
            violation={at === steps.length ? violation : null}
            opening={opening}
          />
        )}
      </details>
    </>
  )
}

interface PathProps {
  readonly walked: WalkedPath
  readonly at: number
  readonly opening: Opening | null
  go(step: number): void
}

/** The list of steps. A click shows a step. The usual beginning is folded into one row. */
function PathView({ walked, at, opening, go }: PathProps) {
  const [isOpen, setOpen] = useState(false)
  const isWithin = opening !== null && at > 0 && at < opening.steps
  const hidden = isOpen || isWithin || opening === null ? 0 : opening.steps
  const list = useRef<HTMLOListElement>(null)
  useLayoutEffect(() => reveal(list.current), [at, walked, isOpen])
  const step = (number: number) => ({
    'aria-current': at === number ? ('step' as const) : undefined,
    onClick: () => go(number),
  })
  return (
    <ol class="path" ref={list}>
      <li class="unnumbered">
        <button {...step(0)}>the start</button>
      </li>
      {opening !== null && !isWithin && (
        <li class="unnumbered">
          <button aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {isOpen ? 'collapse the beginning' : `${opening.text} (${opening.steps} steps)`}
          </button>
        </li>
      )}
      {walked.steps.slice(hidden).map(({ rules }, index) => {
        const number = hidden + index + 1
        return (
          <li value={number} key={number}>
            <button {...step(number)}>{walked.phrases[number - 1]}</button> <RuleLinks rules={rules} />
          </li>
        )
      })}
    </ol>
  )
}

interface SequenceProps {
  readonly walked: WalkedPath
  readonly violation: Violation | null
  /** Steps that are drawn as one. */
  readonly opening: Opening | null
}

/** The drawing is made for white paper. */
const inTheDark = `<style>@media (prefers-color-scheme: dark) { svg { filter: invert(1) hue-rotate(180deg) } }</style>`

/** The steps so far as a sequence diagram. It has a style sheet of its own, which a shadow root keeps to itself. */
function SequenceView({ walked: { model, steps }, violation, opening }: SequenceProps) {
  const { processes } = model
  const svg = useMemo(() => {
    if (processes.length === 0 || steps.length === 0) return ''
    const folded = opening === null ? {} : { opening }
    return sequenceSvg(sequenceOf({ processes, steps, violation, ...folded }), 'the steps so far')
  }, [steps, violation, opening])
  const draw = (element: HTMLDivElement | null) => {
    if (element === null) return
    const root = element.shadowRoot ?? element.attachShadow({ mode: 'open' })
    root.innerHTML = inTheDark + addFootnotes(svg, marks)
  }
  return svg === '' ? (
    <p>No steps yet.</p>
  ) : (
    <div class="sequence" ref={draw} tabIndex={0} aria-label="Sequence diagram" role="figure" />
  )
}
