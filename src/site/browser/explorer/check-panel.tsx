/** Runs the checker within the bounds, and opens the counterexample that it finds. */
import type { Counterexample } from '../../../check/model/counterexample.js'
import type { Setup } from './setup.js'
import { useCheck } from './use-check.js'

export function CheckPanel({ setup, show }: { setup: Setup; show: (found: Counterexample) => void }) {
  const { answer, isRunning, start, stop } = useCheck(setup, show)
  return (
    <div class="check" role="status">
      <button onClick={isRunning ? stop : start}>{isRunning ? 'Stop' : 'Check every state'}</button>{' '}
      {answer !== null && (
        <span class={`verdict ${answer.verdict ?? ''}`}>
          {answer.verdict ?? 'checking'}:{' '}
          {answer.why ?? `${answer.distinct.toLocaleString('en')} states, depth ${answer.depth}`}
          {answer.verdict === 'not exercised' && '; the change makes no difference in any of them'}
        </span>
      )}
    </div>
  )
}
