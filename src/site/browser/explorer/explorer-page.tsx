/** The interactive state explorer: the user steps through a model of the spec, or runs the model checker on it. The URL stores the path. */
import { useMemo, useState } from 'preact/hooks'
import { writeScenario } from '../../../check/files/counterexample-scenario.js'
import { type Counterexample, type Violation, nothingBroken } from '../../../check/model/counterexample.js'
import { brokenIn, thrown } from '../../../check/model/findings.js'
import type { AnyModel } from '../../../check/model/space.js'
import { counterexampleFrom } from '../../../check/replay/model-walk.js'
import { openingOf } from '../../../check/replay/opening.js'
import { describeRequest } from '../../../check/report/bounds-in-words.js'
import { canonical } from '../../../check/values/canonical.js'
import { phraseState } from '../../run/model-phrases.js'
import { FileDrop } from '../file-drop.js'
import { RecipeView } from '../recipe/recipe-view.js'
import { type Address, readAddress, writeAddress } from './address.js'
import { MachineView } from './machine-view.js'
import { type OpenedFile, openText } from './open-file.js'
import { setupOf } from './own-variant.js'
import { PathPanes, type Position, usePosition } from './path-panes.js'
import { RuleLinks } from './rule-links.js'
import { SetupAbout, SetupForm } from './setup-form.js'
import { modelOf, type Setup, variantsOf, requestOf, spaceOf } from './setup.js'
import { variants } from './shipped-variants.js'
import { StateView } from './state-view.js'
import { useCheck } from './use-check.js'
import {
  allowedAfter,
  chooseAll,
  cutAt,
  pictureAt,
  startOf,
  type WalkedPath,
  within,
  type AllowedStep,
  follow,
} from './walked-path.js'
import { download } from '../dom.js'

export interface PageState extends Position {
  readonly setup: Setup
  readonly remark: string | null
}

export function shownAt({ setup: asked, start, choices, at }: Address): PageState {
  const wrong = whyNot(asked)
  const setup = wrong === null ? asked : { ...asked, variant: null }
  const walked = chooseAll(startOf(modelOf(setup), start), choices)
  const remark = wrong === null ? null : `${wrong}, so this is the unchanged spec.`
  return { setup, walked, at: within(walked, at), remark }
}

/** Why a variant can't be shown; null where it can. */
function whyNot({ model, variant }: Setup): string | null {
  if (variant === null || variantsOf(model).includes(variant)) return null
  return variants.has(variant)
    ? `The variant ${variant} changes no machine of the model ${model}`
    : `The page doesn't have the variant ${variant}`
}

export const shownOf = ({ setup, walked, remark }: OpenedFile): PageState => ({
  setup,
  walked,
  remark,
  at: walked.steps.length,
})

const addressOf = ({ setup, walked: { start, choices }, at }: PageState) =>
  writeAddress({ setup, start, choices, at })

export function ExplorerPage({ first }: { first: PageState }) {
  const { shown, setShown, go, state, before } = usePosition(
    first,
    (hash) => shownAt(readAddress(hash)),
    addressOf,
  )
  const [isBeside, setBeside] = useState(false)
  const { setup, walked, at, remark } = shown
  const { model, states, steps } = walked
  const violations = useMemo(() => violationsIn(model, states[at]), [model, states[at]])
  const picture = useMemo(() => pictureAt(walked, at), [walked, at])
  const opening = useMemo(() => openingIn(walked), [walked])
  const beside = useMemo(
    () => (isBeside && setup.variant !== null ? besideSpec(setup, walked) : null),
    [isBeside, setup, walked],
  )
  const inSpec = beside?.walked.states[at]
  return (
    <>
      <h1>Explore</h1>
      <div class="tools">
        <SetupForm
          setup={setup}
          change={(next) => setShown({ setup: next, walked: startOf(modelOf(next)), at: 0, remark: null })}
        />
        <CheckPanel
          setup={setup}
          show={(found) => setShown(shownOf(openText(JSON.stringify(found), 'found.json')))}
        />
        <KnownFiles />
        <FileDrop
          label="or a file"
          accept=".txt,.json"
          open={(text, name) => setShown({ ...shownOf(openText(text, name)), at: 0 })}
        />
      </div>
      <SetupAbout setup={setup} />
      {remark !== null && <p class="remark">{remark}</p>}
      <PathPanes
        walked={walked}
        at={at}
        opening={opening}
        go={go}
        violation={violations[0] ?? null}
        hint="No steps yet. Choose the first one."
        extend={(next) => setShown({ setup, walked: next, at: next.steps.length, remark: null })}
        pathButton={
          <button
            onClick={() =>
              download(`${setup.model}-path.txt`, 'text/plain', scenarioOf(setup, cutAt(walked, at)))
            }
            disabled={at === 0}
          >
            Save
          </button>
        }
      >
        {violations.map(({ rule, name, found }) => (
          <div class="violation" role="alert" key={`${rule} ${name}`}>
            <b>Violated:</b> {name} <RuleLinks rules={[rule]} />
            <p>{found}</p>
          </div>
        ))}
        {picture === null && <MachineView walked={walked} at={at} />}
        <InvariantList model={model} violations={violations} />
        {setup.variant !== null && (
          <label>
            <input
              type="checkbox"
              checked={isBeside}
              onChange={(event) => setBeside(event.currentTarget.checked)}
            />{' '}
            compare with the spec
          </label>
        )}
        {beside !== null && <BesideView beside={beside} go={go} />}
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
            spec={inSpec === undefined ? undefined : phraseState(beside!.walked.model, inSpec)}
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
function BesideView({ beside, go }: { beside: SpecComparison; go: (step: number) => void }) {
  const { parted, instead } = beside
  if (parted === null) return <p class="remark">The spec allows all of these steps.</p>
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
function CheckPanel({ setup, show }: { setup: Setup; show: (found: Counterexample) => void }) {
  const { answer, isRunning, start, stop } = useCheck(setup, show)
  // A variant's own bounds are those at which its change matters, so a pass with others says little.
  const own = setupOf(setup.variant ?? '')
  const doubt = own !== null && canonical(own) !== canonical(setup) ? describeRequest(requestOf(own)) : null
  const holds = answer?.verdict === 'holds'
  return (
    <div class="check" role="status">
      <button onClick={isRunning ? stop : start}>{isRunning ? 'Stop' : 'Check every state'}</button>{' '}
      {answer !== null && (
        <span class={`verdict ${holds && doubt ? '' : (answer.verdict ?? '')}`}>
          {answer.verdict ?? 'checking'}: {describeRequest(requestOf(setup))};{' '}
          {answer.why ?? `${holds ? 'all ' : ''}${answer.distinct.toLocaleString('en')} states`}
          {holds &&
            ` within these bounds. Not checked: ${doubt ? `the variant’s own, ${doubt}` : 'larger bounds'}.`}
          {answer.verdict === 'not exercised' && '; the change makes no difference in any of them'}
        </span>
      )}
    </div>
  )
}

// The invariants, and whether they hold in the shown state; broken ones first.

/** If an invariant throws, only that error. */
function violationsIn(model: AnyModel, state: unknown): readonly Violation[] {
  try {
    return brokenIn(model, state)
  } catch (error) {
    return [thrown(error)]
  }
}

function InvariantList({ model, violations }: { model: AnyModel; violations: readonly Violation[] }) {
  const named = model.invariants.filter(({ rule }) => rule !== '')
  const isBroken = (rule: string, name: string) =>
    violations.some((each) => each.rule === rule && each.name === name)
  return (
    <details class="invariants">
      <summary>{`${named.length - violations.length} of ${named.length} invariants hold`}</summary>
      <ul>
        {named.map(({ rule, name }) => (
          <li class={isBroken(rule, name) ? 'broken' : 'holds'} key={`${rule} ${name}`}>
            <RuleLinks rules={[rule]} /> {name}
          </li>
        ))}
      </ul>
    </details>
  )
}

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

interface SpecComparison {
  readonly walked: WalkedPath
  /** The first step that the spec doesn't allow; null if it allows all. */
  readonly parted: number | null
  /** The steps that the spec allows instead. */
  readonly instead: readonly AllowedStep[]
}

/** Takes the steps of a variant's path on the unchanged spec, as far as it allows them. */
function besideSpec(setup: Setup, { model, states, steps }: WalkedPath): SpecComparison {
  const start = startOf(modelOf({ ...setup, variant: null }), model.show(states[0]))
  const walked = follow(
    start,
    steps.map(({ action }) => action),
  )
  const taken = walked.steps.length
  const isWhole = taken === steps.length
  return {
    walked,
    parted: isWhole ? null : taken + 1,
    instead: isWhole ? [] : allowedAfter(cutAt(walked, taken)),
  }
}

/** A path as a scenario for `zoospec replay`. */
function scenarioOf(setup: Setup, { model, states, steps }: WalkedPath): string {
  const [violation] = brokenIn(model, states.at(-1))
  if (model.forReaders !== undefined) {
    // Files have the names of the model that is checked.
    const { plain } = spaceOf(setup)
    const named = plain.unreduced?.()
    const request = { ...requestOf(setup), bounds: { ...setup.bounds, ...named?.bounds } }
    const checked = named?.model ?? plain
    const actions = steps.map(({ action }) => action)
    return writeScenario(
      counterexampleFrom(checked, request, checked.initial()[0], actions, violation ?? nothingBroken),
    )
  }
  const counterexample: Counterexample = {
    format: 'zoospec-counterexample/2',
    request: requestOf(setup),
    processes: model.processes,
    violation: violation ?? nothingBroken,
    start: model.show(states[0]),
    steps,
    end: model.show(states.at(-1)),
  }
  return writeScenario(counterexample)
}
