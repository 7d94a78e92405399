/** A running poster, with its variables, its last step and its next ones. The address keeps the path. */
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { broadcastPair } from '../../../diagram/poster/broadcast-rows.js'
import { inWords } from '../../../diagram/poster/phrases.js'
import { explainDimmed } from '../../run/explain-dimmed.js'
import { activeStates, type Move, movesFrom } from '../../run/moves.js'
import { beginRun, readRun, type Run, stateAfter, writeRun } from '../../run/run-address.js'
import type { Runnable, RunState } from '../../run/runnable.js'
import { runnables } from '../../run/runnables.js'
import { Changing } from '../explorer/state-view.js'
import { ClickablePoster } from './clickable-poster.js'
import { LastStep } from './last-step.js'

export function RunPage() {
  const [run, setRun] = useState(() => readRun(location.hash))
  useLayoutEffect(() => addEventListener('hashchange', () => setRun(readRun(location.hash))), [])
  // The page has its own Back, so the browser's returns to the page that the reader came from.
  const show = (next: Run) => {
    history.replaceState(null, '', writeRun(next))
    setRun(next)
  }
  const { poster, situation, start, path, remark } = run
  const runnable = runnables.get(poster)!
  const state = stateAfter(run)
  const moves = useMemo(() => movesFrom(runnable, state), [state])
  const walk = (next: readonly Move[]) => show({ poster, situation, start, path: next })
  const take = (move: Move) => walk([...path, move])
  const last = path.at(-1)
  return (
    <>
      <div class="tools run-tools">
        <h1>Run a diagram</h1>
        <RunForm run={run} show={show} />
        <a href={`${runnable.subsystem}.html`}>Its rules</a>
      </div>
      {remark !== undefined && (
        <p class="remark" role="alert">
          {remark}
        </p>
      )}
      <div class="run">
        <div class="run-stage">
          {runnable.packets && <Packets queues={runnable.packets(state)} moves={moves} take={take} />}
          <ClickablePoster
            key={poster}
            name={poster}
            active={activeStates(state)}
            last={last}
            moves={moves}
            take={take}
            explain={(ids) => explainDimmed(runnable, state, moves, ids)}
          />
        </div>
        <section class="run-panel" aria-label="The run">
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
          <div class="last-step" aria-live="polite">
            {last === undefined ? (
              <p>
                <b>Click a phrase in a blue frame.</b> The yellow state is active. {runnable.hint}
              </p>
            ) : (
              <LastStep runnable={runnable} move={last} />
            )}
          </div>
          <Variables runnable={runnable} state={state} before={path.at(-2)?.after ?? start} />
          <NextSteps runnable={runnable} moves={moves} take={take} />
          {last !== undefined && <p>The underlined phrase was the last step. Try this: {runnable.hint}</p>}
        </section>
      </div>
    </>
  )
}

function RunForm({ run, show }: { run: Run; show: (run: Run) => void }) {
  const situations = Object.entries(runnables.get(run.poster)!.situations)
  return (
    <>
      <select
        aria-label="Poster"
        value={run.poster}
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
            onChange={({ currentTarget }) => show(beginRun(run.poster, currentTarget.value))}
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

function Variables({ runnable, state, before }: { runnable: Runnable; state: RunState; before: RunState }) {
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

interface MovesProps {
  readonly moves: readonly Move[]
  take(move: Move): void
}

/** All moves, also those without an arrow on the poster. */
function NextSteps({ runnable: { machines }, moves, take }: MovesProps & { runnable: Runnable }) {
  const list = useRef<HTMLDivElement>(null)
  const choose = (move: Move) => {
    // The button may disappear, so Tab continues from the list.
    list.current!.focus({ preventScroll: true })
    take(move)
  }
  return (
    <div class="next-steps" ref={list} tabIndex={-1}>
      <h2>Possible steps</h2>
      {moves.length === 0 && <p>This is the end. Use Back or Reset to try another way.</p>}
      {moves.map((move) => (
        <button key={move.name} onClick={() => choose(move)}>
          {machines.length > 1 && <b>{machines[move.offer.to ?? 0]!.id}: </b>}
          {move.text}
        </button>
      ))}
    </div>
  )
}

/** The connection between leader and follower. A click delivers the oldest packet of a direction. */
const Packets = ({ queues, moves, take }: MovesProps & { queues: readonly (readonly string[])[] }) => (
  <div class="packets">
    {queues.map((queue, to) => {
      const move = moves.find(({ offer }) => offer.isPacket === true && offer.to === to)
      return (
        <div>
          <b>{to === 0 ? 'Leader ←' : '→ Follower'}</b>
          {queue.length === 0 && 'no packet'}
          {queue.map((text, at) => (
            <button disabled={at > 0 || move === undefined} onClick={() => take(move!)}>
              {text}
            </button>
          ))}
        </div>
      )
    })}
  </div>
)
