/** The steps so far as a sequence diagram. */
import { useMemo } from 'preact/hooks'
import type { Opening, Violation } from '../../../check/model/counterexample.js'
import { sequenceOf } from '../../../diagram/sequence/sequence.js'
import { sequenceSvg } from '../../../diagram/sequence/sequence-svg.js'
import type { Walked } from './walked-path.js'

interface SequenceProps {
  readonly walked: Walked
  readonly violation: Violation | null
  /** Steps that are drawn as one. */
  readonly opening: Opening | null
}

/** The drawing is made for white paper. */
const inTheDark = `<style>@media (prefers-color-scheme: dark) { svg { filter: invert(1) hue-rotate(180deg) } }</style>`

/** The drawing has a style sheet of its own, which a shadow root keeps to itself. */
export function SequenceView({ walked: { model, steps }, violation, opening }: SequenceProps) {
  const { processes } = model
  const svg = useMemo(() => {
    if (processes.length === 0 || steps.length === 0) return ''
    const folded = opening === null ? {} : { opening }
    return sequenceSvg(sequenceOf({ processes, steps, violation, ...folded }), 'the steps so far')
  }, [steps, violation, opening])
  const draw = (element: HTMLDivElement | null) => {
    if (element === null) return
    const root = element.shadowRoot ?? element.attachShadow({ mode: 'open' })
    root.innerHTML = inTheDark + svg
  }
  return svg === '' ? (
    <p>No steps yet.</p>
  ) : (
    <div class="sequence" ref={draw} tabIndex={0} aria-label="Sequence diagram" role="figure" />
  )
}
