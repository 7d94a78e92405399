/** The page of a running server: its ensemble, its load and its slowest requests, drawn live. */
import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import type { Figures, Overview, Sample } from '../../../server/admin/overview.js'
import { Chart } from './chart.js'
import { bytes, clock, duration, isServing, lag, milliseconds, roleOf, verdictOf, whole } from './words.js'

export function ServerPage() {
  const { overview, samples, silentSince } = useOverview()
  if (overview === null)
    return <p class="page">{silentSince === null ? '' : 'The server does not answer.'}</p>
  const { servers, figures, slowest, clients, watched, commandUrl } = overview
  const { kind, text } = verdictOf(overview)
  return (
    <>
      <header>
        <a class="home" href=".">
          zoospec
        </a>
        <span>{nameOf(overview)}</span>
        <a class="commands" href={commandUrl.slice(1)}>
          Commands
        </a>
      </header>
      <main class={silentSince === null ? 'live' : 'live silent'}>
        {silentSince !== null && (
          <p class="remark" role="status">
            This server has not answered since {clock(silentSince)}. The figures are from that time.
          </p>
        )}
        <h1 class={kind}>{text}</h1>
        {servers.length > 0 && (
          <Rows head={['Server', 'Role', 'Clients connect to', 'Last write', 'Behind']}>
            {servers.map((server) => (
              <tr key={server.sid} class={server.isSelf ? 'self' : ''}>
                <td>{server.sid}</td>
                <td class={isServing(server) || server.address === null ? '' : 'bad'}>{roleOf(server)}</td>
                <td class="extra">{server.address ?? ''}</td>
                <td class="id extra">{server.zxid ?? ''}</td>
                <td>{lag(server)}</td>
              </tr>
            ))}
          </Rows>
        )}
        <div class="charts">
          <Chart
            title="Requests a second"
            samples={samples}
            line={({ requests }) => requests}
            format={whole}
            legend=""
          />
          <Chart
            title="Latency"
            samples={samples}
            line={({ meanLatency }) => meanLatency}
            area={({ maxLatency }) => maxLatency}
            format={milliseconds}
            legend="slowest"
          />
        </div>
        {figures !== null && <Tiles figures={figures} />}
        <h2>Slowest kinds of requests in the last hour</h2>
        {slowest.length === 0 ? (
          <p class="faint">No request took a millisecond.</p>
        ) : (
          <Rows head={['Took', 'Request', 'Path', 'Sent by', 'At']}>
            {slowest.map(({ ms, operation, path, client, session, at }) => (
              <tr key={`${at} ${session} ${path}`}>
                <td>{milliseconds(ms)}</td>
                <td>{operation}</td>
                <td class="path">{path ?? ''}</td>
                <td class="extra" title={`session ${session}`}>
                  {client}
                </td>
                <td class="extra">{clock(at)}</td>
              </tr>
            ))}
          </Rows>
        )}
        <div class="pair">
          <section>
            <h2>Busiest clients</h2>
            {clients.length === 0 ? (
              <p class="faint">No client is connected.</p>
            ) : (
              <Rows head={['Client', 'Session', 'Requests', 'Latency']}>
                {clients.map(({ client, session, requests, meanLatency }) => (
                  <tr key={client}>
                    <td>{client}</td>
                    <td class="id extra">{session}</td>
                    <td>{whole(requests)}</td>
                    <td>{milliseconds(meanLatency)}</td>
                  </tr>
                ))}
              </Rows>
            )}
          </section>
          <section>
            <h2>Most watched znodes</h2>
            {watched.length === 0 ? (
              <p class="faint">No znode is watched.</p>
            ) : (
              <Rows head={['Path', 'Watches']}>
                {watched.map(([path, count]) => (
                  <tr key={path}>
                    <td class="path">{path}</td>
                    <td>{whole(count)}</td>
                  </tr>
                ))}
              </Rows>
            )}
          </section>
        </div>
        <p class="faint">Version {overview.version}</p>
      </main>
    </>
  )
}

const nameOf = ({ sid, mode }: Overview): string =>
  sid === null ? `${mode} server` : `server ${sid}, ${mode}`

function Tiles({ figures }: { figures: Figures }) {
  const tiles = [
    ['Sessions', whole(figures.sessions)],
    ['Connections', whole(figures.connections)],
    ['Waiting requests', whole(figures.outstanding)],
    ['Watches', whole(figures.watches)],
    ['Znodes', whole(figures.znodes)],
    ['Ephemeral', whole(figures.ephemerals)],
    ['Data', bytes(figures.dataSize)],
    ['Uptime', duration(figures.uptime)],
  ]
  return (
    <dl class="tiles">
      {tiles.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  )
}

/** Columns that a phone has no room for. */
const extra: readonly string[] = ['Clients connect to', 'Last write', 'Sent by', 'At', 'Session']

function Rows({ head, children }: { head: readonly string[]; children: ComponentChildren }) {
  return (
    <div class="table">
      <table>
        <thead>
          <tr>
            {head.map((name) => (
              <th key={name} class={extra.includes(name) ? 'extra' : ''}>
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </div>
  )
}

const maxSamples = 300

interface ServerSamples {
  readonly overview: Overview | null
  readonly samples: readonly Sample[]
  /** Since when the server doesn't answer, in milliseconds since 1970. */
  readonly silentSince: number | null
}

/** Asks the server every second, and keeps the last minutes. */
function useOverview(): ServerSamples {
  const [watched, setWatched] = useState<ServerSamples>({ overview: null, samples: [], silentSince: null })
  useLayoutEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    let since = 0
    const next = async () => {
      if (!document.hidden) {
        const overview = await ask(since)
        since = overview?.samples.at(-1)?.at ?? since
        setWatched((before) => after(before, overview))
      }
      timer = setTimeout(() => void next(), 1000)
    }
    void next()
    return () => clearTimeout(timer)
  }, [])
  return watched
}

async function ask(since: number): Promise<Overview | null> {
  try {
    const response = await fetch(`overview?since=${since}`, { signal: AbortSignal.timeout(5000) })
    return response.ok ? ((await response.json()) as Overview) : null
  } catch {
    return null
  }
}

function after(before: ServerSamples, overview: Overview | null): ServerSamples {
  if (overview === null) return { ...before, silentSince: before.silentSince ?? Date.now() }
  return { overview, samples: [...before.samples, ...overview.samples].slice(-maxSamples), silentSince: null }
}
