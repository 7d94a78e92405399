/** A Preact hook with the state of `run-page.tsx`: the events sent so far, which it stores in the URL, and the autoplay towards a goal. */
import { useLayoutEffect, useState } from 'preact/hooks'
import { hasReached, planGoal } from '../../run/goals.js'
import type { Move } from '../../run/moves.js'
import { readRun, type Run, writeRun } from '../../run/run-address.js'
import type { Goal } from '../../run/runnable.js'

export interface RunControls {
  readonly run: Run
  readonly playing: Goal | undefined
  /** Also stops Play. */
  show(run: Run): void
  play(goal: Goal): void
}

interface RunView {
  readonly run: Run
  /** The remaining moves of Play. */
  readonly plan?: { readonly goal: Goal; readonly moves: readonly Move[] }
}

/** The time to read a step, in milliseconds. */
const stepTime = 1400

export function useRun(): RunControls {
  const [{ run, plan }, setShown] = useState<RunView>(() => ({ run: readRun(location.hash) }))
  useLayoutEffect(() => addEventListener('hashchange', () => setShown({ run: readRun(location.hash) })), [])
  // The page has its own Back, so the browser's returns to the page that the reader came from.
  const update = (next: RunView) => {
    history.replaceState(null, '', writeRun(next.run))
    setShown(next)
  }
  const advance = (from: Run, goal: Goal, [move, ...moves]: readonly Move[]) =>
    update({
      run: { ...from, path: [...from.path, move!] },
      ...(moves.length > 0 && { plan: { goal, moves } }),
    })
  useLayoutEffect(() => {
    const timer = plan && setTimeout(() => advance(run, plan.goal, plan.moves), stepTime)
    return () => clearTimeout(timer)
  }, [plan])
  return {
    run,
    playing: plan?.goal,
    show: (next) => update({ run: next }),
    play(goal) {
      const { from, moves } = planGoal(run, goal)
      if (from === run) return advance(run, goal, moves)
      if (run.path.length === 0) return update({ run: from, plan: { goal, moves } })
      history.pushState(null, '')
      const why = hasReached(run, goal)
        ? 'You have reached this goal'
        : 'Your path doesn’t lead on to this goal'
      const remark = `${why}, so Play starts again. The browser’s Back button restores your path.`
      update({ run: { ...from, remark }, plan: { goal, moves } })
    },
  }
}
