/** The buttons of `run-page.tsx` for the enabled events ("moves"). The main ones keep their positions, and the others are collapsed. */
import { useRef } from 'preact/hooks'
import { choicesAmong } from '../../run/choices.js'
import { titleOf } from '../../run/describe-step.js'
import type { Move } from '../../run/moves.js'
import type { RunnableDiagram } from '../../run/runnable.js'

export interface MovesProps {
  readonly moves: readonly Move[]
  take(move: Move): void
}

export function NextSteps({ runnable, moves, take }: MovesProps & { runnable: RunnableDiagram }) {
  const summary = useRef<HTMLElement>(null)
  const { main, others } = choicesAmong(runnable, moves)
  const takeOther = (move: Move) => {
    // The button may disappear, so Tab continues from the summary.
    summary.current!.focus({ preventScroll: true })
    take(move)
  }
  return (
    <div class="next-steps">
      {main.map(({ key, text, move }) => (
        <button key={key} aria-disabled={move === undefined} onClick={() => move && take(move)}>
          {text}
        </button>
      ))}
      <details>
        <summary ref={summary}>
          {moves.length === 0 ? 'This is the end. Use Back or Reset.' : `More steps (${others.length})`}
        </summary>
        {others.map((move) => (
          <button key={move.name} onClick={() => takeOther(move)}>
            {titleOf(runnable, move)}
          </button>
        ))}
      </details>
    </div>
  )
}
