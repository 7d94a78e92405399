/** The interactive state explorer: the user steps through a model of the spec, or runs the model checker on it. The URL stores the path. */
import { useMemo, useState } from 'preact/hooks'
import { openingOf } from '../../../check/replay/opening.js'
import { readAddress, type ShownPath, writeAddress } from '../../explorer/address.js'
import { type JudgedPath, judgeWalk, writePath } from '../../explorer/judged-path.js'
import { modelOf, type Setup, withoutVariant } from '../../explorer/setup.js'
import {
  allowedAfter,
  cutAt,
  follow,
  pictureAt,
  startOf,
  type WalkedPath,
} from '../../explorer/walked-path.js'
import { phraseState } from '../../run/model-phrases.js'
import { download } from '../dom.js'
import { FileDrop } from '../file-drop.js'
import { RecipeView } from '../recipe/recipe-view.js'
import { MachineView } from './machine-view.js'
import { openFile } from './own-files.js'
import { PathPanes, usePosition } from './path-panes.js'
import { RuleLinks } from './rule-links.js'
import { SetupAbout, SetupForm } from './setup-form.js'
import { StateView } from './state-view.js'
import { useCheck } from './use-check.js'

export function ExplorerPage({ first }: { first: ShownPath }) {
  const { shown, setShown, go, state, before } = usePosition(first, readAddress, writeAddress)
  const show = (path: JudgedPath, at = path.walked.steps.length) => setShown({ ...path, at })
  const [isBeside, setBeside] = useState(false)
  const { setup, walked, at, remark, verdict, counterexample } = shown
  const { steps } = walked
  const missedGoal = counterexample.violation.kind === 'goal' ? counterexample.violation.rule : null
  const picture = useMemo(() => pictureAt(walked, at), [walked, at])
  const opening = useMemo(() => openingIn(walked), [walked])
  const beside = useMemo(
    () => (isBeside && setup.variant !== undefined ? besideSpec(setup, walked) : null),
    [isBeside, setup, walked],
  )
  const save = async () => {
    const path = at === steps.length ? shown : judgeWalk(setup, cutAt(walked, at))
    download(`${setup.model}-path.txt`, 'text/plain', await writePath(path))
  }
  const inSpec = beside?.states[at]
  return (
    <>
      <h1>Explore</h1>
      <div class="tools">
        <SetupForm setup={setup} change={(next) => show(judgeWalk(next, startOf(modelOf(next))))} />
        {verdict !== 'undecided' && <CheckPanel setup={setup} show={show} />}
        <KnownFiles />
        <FileDrop
          label="or a file"
          accept=".txt,.json"
          open={async (text, name) => show(await openFile(text, name), 0)}
        />
      </div>
      <SetupAbout setup={setup} />
      {remark !== undefined && <p class="remark">{remark}</p>}
      <PathPanes
        walked={walked}
        at={at}
        opening={opening}
        go={go}
        violation={verdict === 'violated' ? counterexample.violation : null}
        hint="No steps yet. Choose the first one."
        extend={(next) => show(judgeWalk(setup, next, missedGoal))}
        pathButton={
          <button onClick={() => void save()} disabled={at === 0}>
            Save
          </button>
        }
      >
        {(steps.length > 0 || verdict !== 'passed') && <PathVerdict {...shown} />}
        {picture === null && <MachineView walked={walked} at={at} />}
        {setup.variant !== undefined && (
          <label>
            <input
              type="checkbox"
              checked={isBeside}
              onChange={(event) => setBeside(event.currentTarget.checked)}
            />{' '}
            compare with the spec
          </label>
        )}
        {beside !== null && <BesideView beside={beside} length={steps.length} go={go} />}
        {picture !== null && (
          <RecipeView
            picture={picture}
            before={at === 0 ? undefined : (pictureAt(walked, at - 1) ?? undefined)}
            actor={steps[at - 1]?.process ?? null}
            step={at}
          />
        )}
        {(picture === null || beside !== null) && (
          <StateView
            state={state}
            before={before}
            spec={inSpec === undefined ? undefined : phraseState(beside!.model, inSpec)}
          />
        )}
      </PathPanes>
      {picture !== null && <MachineView walked={walked} at={at} />}
    </>
  )
}

const openingIn = ({ model, states, steps }: WalkedPath) =>
  openingOf(
    model,
    states[0],
    steps.map(({ action }) => action),
  )

/** The first step of a variant's path that the spec doesn't allow, and the steps that it allows there. */
function BesideView({ beside, length, go }: { beside: WalkedPath; length: number; go(step: number): void }) {
  const instead = useMemo(() => allowedAfter(beside), [beside])
  const parted = beside.steps.length + 1
  if (parted > length) return <p class="remark">The spec allows all of these steps.</p>
  return (
    <div class="remark">
      <p>
        The spec allows the steps up to {parted - 1}, but not{' '}
        <button onClick={() => go(parted)}>step {parted}</button>.
        {instead.length > 0 && ' Instead, it allows:'}
      </p>
      <ul>
        {instead.map(({ number, text, rules }) => (
          <li key={number}>
            {text} <RuleLinks rules={rules} />
          </li>
        ))}
      </ul>
    </div>
  )
}

/** Runs the checker within the bounds, and opens the counterexample that it finds. */
function CheckPanel({ setup, show }: { setup: Setup; show: (found: JudgedPath) => void }) {
  const { answer, isRunning, start, stop } = useCheck(setup, show)
  const colour = answer?.verdict === 'holds' && answer.isInDoubt ? '' : answer?.verdict
  return (
    <>
      <button onClick={isRunning ? stop : start}>{isRunning ? 'Stop' : 'Check every state'}</button>
      <div class={`check ${answer ? 'verdict' : ''} ${colour ?? ''}`} role="status">
        {answer &&
          (answer.words ?? `${answer.verdict ?? 'checking'}: ${answer.distinct.toLocaleString('en')} states`)}
      </div>
    </>
  )
}

const verdictClasses = { violated: 'violation', undecided: 'remark', passed: '' }

/** The verdict on the entire path, whichever step is shown. */
const PathVerdict = ({ verdict, words, counterexample: { violation } }: JudgedPath) => (
  <p class={`path-verdict ${verdictClasses[verdict]}`} role="status">
    {words} {verdict !== 'passed' && /^[A-Z]/.test(violation.rule) && <RuleLinks rules={[violation.rule]} />}
  </p>
)

/** The counterexamples that the site has: known bugs, and findings. */
const files = document.querySelector<HTMLElement>('#explorer')?.dataset['opened']?.split(' ') ?? []

const KnownFiles = () => (
  <label>
    counterexample{' '}
    <select
      onChange={({ currentTarget: { value } }) => {
        if (value !== '') location.hash = `file=${value}`
      }}
    >
      <option value="">choose one</option>
      {files.map((name) => (
        <option value={name}>{name.replace(/\.txt$/, '')}</option>
      ))}
    </select>
  </label>
)

/** Takes the steps of a variant's path on the unchanged spec, as far as it allows them. */
const besideSpec = (setup: Setup, { model, states, steps }: WalkedPath): WalkedPath =>
  follow(startOf(modelOf(withoutVariant(setup)), model.show(states[0])), steps)
