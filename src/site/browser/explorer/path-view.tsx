/** The list of steps. A click shows a step. The usual beginning is folded into one row. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Opening } from '../../../check/model/counterexample.js'
import { revealCurrent } from './reveal-current.js'
import { RuleLinks } from './rule-links.js'
import type { Walked } from './walked-path.js'

interface PathProps {
  readonly walked: Walked
  readonly at: number
  readonly opening: Opening | null
  go(step: number): void
}

export function PathView({ walked, at, opening, go }: PathProps) {
  const [isOpen, setOpen] = useState(false)
  const isWithin = opening !== null && at > 0 && at < opening.steps
  const hidden = isOpen || isWithin || opening === null ? 0 : opening.steps
  const list = useRef<HTMLOListElement>(null)
  useLayoutEffect(() => revealCurrent(list.current), [at, walked, isOpen])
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
      {walked.steps.slice(hidden).map(({ text, rules }, index) => {
        const number = hidden + index + 1
        return (
          <li value={number} key={number}>
            <button {...step(number)}>{text}</button> <RuleLinks rules={rules} />
          </li>
        )
      })}
    </ol>
  )
}
