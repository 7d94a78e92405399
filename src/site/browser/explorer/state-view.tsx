/** A state: its servers side by side, then the other values. Changes of the last step are marked. */
import { isValue, type ShownPart, type ShownState, type ShownValue } from '../../../check/model/shown.js'
import { formatValue } from '../../../base/text/changed-part.js'

interface StateProps {
  readonly state: ShownState
  readonly before: ShownState | undefined
  /** The spec's state after the same steps of a variant. Differences are shown. */
  readonly spec?: ShownState | undefined
}

export function StateView({ state, before, spec }: StateProps) {
  const names = [...new Set([...Object.keys(state), ...Object.keys(spec ?? {})])]
  const has = (name: string) => !isValue(state[name] ?? spec?.[name] ?? [])
  const view = (name: string) => (
    <section class="part" key={name}>
      <h3>{name}</h3>
      <Part
        part={state[name] ?? []}
        before={before?.[name]}
        isFirst={before === undefined}
        spec={spec === undefined ? undefined : (spec[name] ?? [])}
      />
    </section>
  )
  return (
    <>
      <div class="state">{names.filter(has).map(view)}</div>
      <div class="others">{names.filter((name) => !has(name)).map(view)}</div>
    </>
  )
}

interface PartProps {
  readonly part: ShownPart
  readonly before: ShownPart | undefined
  readonly isFirst: boolean
  readonly spec: ShownPart | undefined
}

function Part({ part, before, isFirst, spec }: PartProps) {
  if (isValue(part))
    return (
      <p>
        <Value
          value={part}
          before={before as ShownValue | undefined}
          isFirst={isFirst}
          spec={spec as ShownValue | undefined}
        />
      </p>
    )
  const was = before === undefined || isValue(before) ? {} : before
  const inSpec = spec === undefined || isValue(spec) ? undefined : spec
  const fields = new Set([...Object.keys(part), ...Object.keys(inSpec ?? {})])
  return (
    <dl>
      {[...fields].map((field) => (
        <>
          <dt>{field}</dt>
          <dd>
            <Value
              value={part[field] ?? []}
              before={was[field]}
              isFirst={isFirst}
              spec={inSpec === undefined ? undefined : (inSpec[field] ?? [])}
            />
          </dd>
        </>
      ))}
    </dl>
  )
}

interface ValueProps {
  readonly value: ShownValue
  readonly before: ShownValue | undefined
  readonly isFirst: boolean
  readonly spec: ShownValue | undefined
}

function Value({ value, before, isFirst, spec }: ValueProps) {
  const text = formatValue(value)
  const inSpec = spec === undefined ? text : formatValue(spec)
  return (
    <>
      <Changing text={text} before={isFirst ? text : before && formatValue(before)} />
      {inSpec !== text && <span class="in-spec">the spec: {breakable(inSpec)}</span>}
    </>
  )
}

/** Text that is marked if it was another one before the step. */
export const Changing = ({ text, before }: { text: string; before: string | undefined }) =>
  before === text ? <>{breakable(text)}</> : <mark>{breakable(text)}</mark>

/** A state's path may go on in the next line after a dot, and between its words; a znode's after a slash. */
export const breakable = (text: string) =>
  text
    .split(/(?<=[a-z]\.)(?=[a-z])|(?<=[a-z])(?=[A-Z])|(?<=\w\/)(?=\w)/)
    .flatMap((part, at) => (at === 0 ? [part] : [<wbr />, part]))
