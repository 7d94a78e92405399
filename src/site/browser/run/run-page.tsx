/** The page of an interactive state diagram: the reader sends events to a machine of the spec, and sees its state, variables and goals to reach. */
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks'
import { broadcastPair } from '../../../diagram/full/broadcast-rows.js'
import { inWords } from '../../../diagram/full/phrases.js'
import { hasReached } from '../../run/goals.js'
import { activeStates, type Move, movesFrom } from '../../run/moves.js'
import { beginRun, type Run, stateAfter } from '../../run/run-address.js'
import type { RunnableDiagram, RunState } from '../../run/runnable.js'
import { runnables } from '../../run/runnables.js'
import { Changing } from '../explorer/state-view.js'
import { LastStep } from './last-step.js'
import { NextSteps } from './next-steps.js'
import { RunStage } from './run-stage.js'
import { type RunControls, useRun } from './use-run.js'

export function RunPage() {
  const controls = useRun()
  const { run, show } = controls
  const { fullDiagram, situation, start, path, remark } = run
  const runnableDiagram = runnables.get(fullDiagram)!
  const state = stateAfter(run)
  const before = path.at(-1)?.before ?? start
  const moves = useMemo(() => movesFrom(runnableDiagram, state), [state])
  const walk = (next: readonly Move[]) => show({ fullDiagram, situation, start, path: next })
  const take = (move: Move) => walk([...path, move])
  const last = path.at(-1)
  const lastStep = useRef<HTMLDivElement>(null)
  // The reader may have scrolled through the previous step's rule.
  useLayoutEffect(() => {
    lastStep.current!.scrollTop = 0
  }, [last])
  return (
    <>
      <div class="tools run-tools">
        <h1>Run a diagram</h1>
        <RunForm run={run} show={show} />
        <a href={`${runnableDiagram.subsystem}.html`}>Its rules</a>
      </div>
      {remark !== undefined && (
        <p class="remark" role="alert">
          {remark}
        </p>
      )}
      <div class="run">
        <div class="run-stage">
          <RunStage key={fullDiagram} run={run} before={before} moves={moves} take={take} />
          <div class="last-step" ref={lastStep} aria-live="polite" tabIndex={0}>
            {last === undefined ? (
              <p>
                <b>Choose a step, or click a phrase in a blue frame.</b> The yellow state is active.{' '}
                {runnableDiagram.hint}
              </p>
            ) : (
              <LastStep
                key={path.length}
                runnable={runnableDiagram}
                move={last}
                isGoal={runnableDiagram.goals.some(
                  (goal) => path.find((move) => goal.isReachedBy(move)) === last,
                )}
              />
            )}
          </div>
        </div>
        <section class="run-panel" aria-label="The run">
          <Goals {...controls} />
          <div class="tools">
            <h2>{last === undefined ? 'At the start' : `Step ${path.length}`}</h2>
            <span class="moves">
              <button onClick={() => walk(path.slice(0, -1))} aria-disabled={last === undefined}>
                ← Back
              </button>
              <button onClick={() => walk([])} aria-disabled={last === undefined}>
                Reset
              </button>
            </span>
          </div>
          <NextSteps runnable={runnableDiagram} moves={moves} take={take} />
          <Variables runnable={runnableDiagram} state={state} before={before} />
        </section>
      </div>
    </>
  )
}

const Goals = ({ run, playing, show, play }: RunControls) => (
  <div class="goals">
    <h2>Goals</h2>
    <ul>
      {runnables.get(run.fullDiagram)!.goals.map((goal) => {
        const verb = goal === playing ? 'Stop' : 'Play'
        const isReached = hasReached(run, goal)
        return (
          <li key={goal.text} class={isReached ? 'is-reached' : ''}>
            <button
              aria-label={`${verb}: ${goal.text}`}
              onClick={() => (goal === playing ? show(run) : play(goal))}
            >
              {verb}
            </button>
            <span role="status">
              {goal.text} <b>{isReached && '✓ reached'}</b>
            </span>
          </li>
        )
      })}
    </ul>
  </div>
)

function RunForm({ run, show }: { run: Run; show: (run: Run) => void }) {
  const situations = Object.entries(runnables.get(run.fullDiagram)!.situations)
  return (
    <>
      <select
        aria-label="State diagram"
        value={run.fullDiagram}
        onChange={({ currentTarget }) => show(beginRun(currentTarget.value))}
      >
        {[...runnables].map(([name, { machines, subsystem }]) => (
          <option value={name}>
            {subsystem.toUpperCase()}:{' '}
            {machines.length > 1 ? broadcastPair.title : machines[0]!.root.description}
          </option>
        ))}
      </select>
      {situations.length > 1 && (
        <label>
          Situation
          <select
            value={run.situation}
            onChange={({ currentTarget }) => show(beginRun(run.fullDiagram, currentTarget.value))}
          >
            {situations.map(([name, { text }]) => (
              <option value={name}>{text}</option>
            ))}
          </select>
        </label>
      )}
    </>
  )
}

/** A row for an active state, under the name of its machine or region if there are several. */
function nameState(id: string, _: number, all: readonly string[]): readonly [name: string, state: string] {
  const [machine, ...path] = id.split(/[/.]/)
  const owner = all.every((each) => each.startsWith(`${machine}/`)) ? `${path.at(-2)} table` : machine
  return [all.length === 1 ? 'State' : `The ${owner}`, inWords(path.at(-1)!)]
}

function Variables({
  runnable,
  state,
  before,
}: {
  runnable: RunnableDiagram
  state: RunState
  before: RunState
}) {
  const read = (of: RunState): Readonly<Record<string, string>> => ({
    ...Object.fromEntries(activeStates(of).map(nameState)),
    ...runnable.variables?.(of),
  })
  const earlier = read(before)
  return (
    <div class="part">
      <dl>
        {Object.entries(read(state)).map(([name, text]) => (
          <>
            <dt>{name}</dt>
            <dd>
              <Changing text={text} before={earlier[name]} />
            </dd>
          </>
        ))}
      </dl>
    </div>
  )
}
