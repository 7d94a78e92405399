/** A server's trace, event by event, with the rules of each, and the first event that breaks one. */
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { useArrowKeys } from '../explorer/arrow-keys.js'
import { reveal } from '../dom.js'
import { RuleLinks } from '../explorer/rule-links.js'
import { StateView } from '../explorer/state-view.js'
import { FileDrop } from '../file-drop.js'
import { detectKind } from '../../file-kind.js'
import type { DifferingField } from '../../../compare/traces/differing-fields.js'
import type { Rejection } from '../../../compare/traces/rejection.js'
import { type PlayedTrace, playTrace } from '../../trace/played-trace.js'
import { showServer, tellEvent, whoOf } from '../../trace/describe-event.js'

interface OpenedTrace {
  readonly name: string
  readonly trace: PlayedTrace
}

/** The number of table rows that are rendered, around the selected one. */
const window = 200

export function openTrace(text: string, name: string): OpenedTrace {
  detectKind(text, name, 'trace')
  return { name, trace: playTrace(text) }
}

export function TracePage({ first }: { first: OpenedTrace | null }) {
  const [opened, setOpened] = useState(first)
  return (
    <>
      <h1>{opened === null ? 'Play a trace' : opened.name}</h1>
      <div class="tools">
        <FileDrop
          label="Open a trace"
          accept=".ndjson,.jsonl,.trace,.txt,.log"
          open={(text, name) => setOpened(openTrace(text, name))}
        />
      </div>
      {opened === null ? (
        <p>
          A trace records each event of a server. <code>zoospec serve --trace FILE</code> and{' '}
          <code>zoospec proxy --trace FILE</code> write traces. Here is{' '}
          <a href="#file=wrong-version.ndjson">an example</a>: a server that answers with a wrong version.
        </p>
      ) : (
        <Played key={opened.name} trace={opened.trace} />
      )}
    </>
  )
}

function allowedOf(count: number, isCut: boolean): string {
  if (count === 0) return 'The trace has no events.'
  return `The rules allow ${count === 1 ? 'the event' : `all ${count} events`}${isCut ? ' before that' : ''}.`
}

/** `unread` says why the rest of the file couldn't be read, and `rejection` is the first violation. */
function Played({ trace: { events, rejection, unread } }: { trace: PlayedTrace }) {
  const [who, setWho] = useState('')
  const servers = useMemo(() => [...new Set(events.map(({ event }) => event.server))].sort(), [events])
  const everybody = useMemo(() => [...new Set(events.map(({ event }) => whoOf(event)))], [events])
  const hasServers = servers.length > 1
  const rows = useMemo(
    () =>
      events
        .map((each, at) => ({ ...each, at }))
        .filter(({ event }) => ['', event.server, whoOf(event)].includes(who)),
    [events, who],
  )
  const [row, setRow] = useState(Math.max(0, rows.length - 1))
  useArrowKeys((by) => setRow((now) => Math.max(0, Math.min(now + by, rowsNow.current - 1))))
  const rowsNow = useRef(rows.length)
  rowsNow.current = rows.length
  const chosen = rows[Math.min(row, rows.length - 1)]
  const from = Math.max(0, Math.min(row - window / 2, rows.length - window))
  const list = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => reveal(list.current), [row, rows])
  const begin = events[0]?.event.time ?? 0
  return (
    <>
      {unread !== null && <p class="remark">{unread}</p>}
      {rejection === undefined ? (
        <p>{allowedOf(events.length, unread !== null)}</p>
      ) : (
        <RejectionView rejection={rejection} />
      )}
      <div class="played">
        <section aria-label="Events">
          <label>
            events of{' '}
            <select
              value={who}
              onChange={(event) => {
                setWho(event.currentTarget.value)
                setRow(0)
              }}
            >
              <option value="">all</option>
              {[...(hasServers ? servers : []), ...everybody].map((name) => (
                <option value={name}>{name}</option>
              ))}
            </select>
          </label>
          <div class="table events" tabIndex={0} ref={list}>
            <table>
              <thead>
                <tr>
                  {hasServers && <th>server</th>}
                  <th>event</th>
                  <th>ms</th>
                  <th>subject</th>
                  <th>content</th>
                </tr>
              </thead>
              <tbody>
                {rows.slice(from, from + window).map(({ event, rules, at }, index) => (
                  <tr
                    key={at}
                    class={event === rejection?.event ? 'broken' : undefined}
                    aria-current={from + index === row ? 'step' : undefined}
                    onClick={() => setRow(from + index)}
                  >
                    {hasServers && <td>{event.server}</td>}
                    <td>{event.seq}</td>
                    <td>{event.time - begin}</td>
                    <td>{whoOf(event)}</td>
                    <td>
                      {tellEvent(event)} <RuleLinks rules={rules} />
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          </div>
        </section>
        <section aria-label="State">
          <h2>{chosen === undefined ? 'No events' : `After event ${chosen.event.seq}`}</h2>
          {chosen !== undefined && (
            <StateView
              state={showServer(chosen.event.server, chosen.state)}
              before={chosen.before && showServer(chosen.event.server, chosen.before)}
            />
          )}
        </section>
      </div>
    </>
  )
}

/** The event that no rule allows, and the allowed values. */
function RejectionView({ rejection }: { rejection: Rejection }) {
  const { event, rule, fields = [] } = rejection
  return (
    <div class="violation" role="alert">
      <b>{event === undefined ? 'The end' : `Event ${event.seq}`}</b> breaks <RuleLinks rules={[rule]} />
      {fields.length === 0 ? (
        <Records {...rejection} />
      ) : (
        <>
          <FieldTable fields={fields} />
          <details>
            <summary>the complete event, and everything that is allowed</summary>
            <Records {...rejection} />
          </details>
        </>
      )}
    </div>
  )
}

const FieldTable = ({ fields }: { fields: readonly DifferingField[] }) => (
  <table>
    <thead>
      <tr>
        <th>field</th>
        <th>recorded</th>
        <th>allowed</th>
      </tr>
    </thead>
    <tbody>
      {fields.map(({ path, found, due }) => (
        <tr key={path}>
          <th scope="row">{path}</th>
          <td>{found}</td>
          <td>{due}</td>
        </tr>
      ))}
    </tbody>
  </table>
)

const Records = ({ why, allowed }: Rejection) => (
  <>
    <p>{why}</p>
    {allowed.length > 0 && (
      <>
        <p>Allowed instead:</p>
        <ul>
          {allowed.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      </>
    )}
  </>
)
