/** The ensemble around its table, with clients below. `moving-messages.ts` moves the messages. */
import { besideServer, clientWidth, isCutOff, type Layout, type Point, pointOf } from '../../film/layout.js'
import type { Doable } from '../../film/film-maker.js'
import type { ClientPicture, Flight, Frame, Picture, Place } from '../../film/picture.js'
import { heartbeatsOf } from './heartbeats.js'
import { ClientView } from './client-view.js'
import { MessageView } from './message-view.js'
import { pressable } from './pressable.js'
import { ServerView } from './server-view.js'
import { TableView } from './table-view.js'

/** A server, a client or a message. */
export type Selected = Place | `message ${number}`

interface StageProps {
  readonly frame: Frame
  readonly flights: readonly Flight[]
  readonly layout: Layout
  readonly selected: Selected | null
  /** Commands for links: a click cuts or restores one. */
  readonly links: readonly Doable[]
  select(chosen: Selected | null): void
  act(command: string): void
}

export function Stage({ frame, flights, layout, selected, links, select, act }: StageProps) {
  const { picture, actor } = frame
  const { width, height } = layout
  // Clients that may move to another server keep their place.
  const clientAt = (client: ClientPicture, at: number): Point =>
    picture.tree === undefined && client.server !== null
      ? besideServer(client.server, layout)
      : pointOf(`client ${at}`, layout)
  return (
    <svg
      class="stage"
      viewBox={`0 0 ${width} ${height}`}
      width={width}
      height={height}
      role="group"
      aria-label="Servers, clients and messages"
      onClick={({ target, currentTarget }) => {
        if (target === currentTarget) select(null)
      }}
    >
      <TableView picture={picture} layout={layout} />
      {linksOf(picture).map(([a, b]) => (
        <Link
          key={`${a} ${b}`}
          from={layout.servers[a]!}
          to={layout.servers[b]!}
          isCut={picture.cut.some(([x, y]) => x === a && y === b)}
          isSilent={isCutOff(picture, a, b)}
          names={`${picture.servers[a]!.name} and ${picture.servers[b]!.name}`}
          doable={links.find(({ to }) => to[0] === `server ${a}` && to[1] === `server ${b}`)}
          act={act}
        />
      ))}
      {picture.clients.map((client, at) => {
        const [from, to] = [clientAt(client, at), layout.servers[client.server ?? -1]]
        return to && <line key={at} class="connection" x1={from.x} y1={from.y} x2={to.x} y2={to.y} />
      })}
      {heartbeatsOf(picture).map(([leader, follower]) => (
        <circle key={`${leader} ${follower}`} class="heartbeat" r="3.5" data-beat={`${leader} ${follower}`} />
      ))}
      {picture.servers.map((server, at) => (
        <ServerView
          key={server.name}
          server={server}
          at={layout.servers[at]!}
          radius={layout.radius}
          isActor={actor === `server ${at}`}
          place={at}
          isSelected={selected === `server ${at}`}
          select={() => select(`server ${at}`)}
        />
      ))}
      {picture.clients.map((client, at) => (
        <ClientView
          key={`${client.name} ${at}`}
          client={client}
          at={clientAt(client, at)}
          isSmall={layout.isNarrow && picture.tree === undefined}
          room={picture.tree === undefined ? clientWidth + 8 : width / picture.clients.length}
          isSelected={selected === `client ${at}`}
          select={() => select(`client ${at}`)}
        />
      ))}
      {flights.map((flight) => (
        <MessageView
          key={flight.id}
          flight={flight}
          isNarrow={layout.isNarrow}
          isSelected={selected === `message ${flight.id}`}
          select={() => select(`message ${flight.id}`)}
        />
      ))}
    </svg>
  )
}

const linksOf = ({ servers }: Picture): readonly (readonly [number, number])[] =>
  servers.flatMap((_, a) => servers.flatMap((_, b) => (a < b ? [[a, b] as const] : [])))

interface LinkProps {
  readonly from: Point
  readonly to: Point
  readonly isCut: boolean
  /** Nothing arrives, although no connection has ended. */
  readonly isSilent: boolean
  readonly names: string
  readonly doable: Doable | undefined
  act(command: string): void
}

function Link({ from, to, isCut, isSilent, names, doable, act }: LinkProps) {
  const ends = { x1: from.x, y1: from.y, x2: to.x, y2: to.y }
  const [x, y] = [(from.x + to.x) / 2, (from.y + to.y) / 2]
  const button = doable && {
    ...pressable(() => act(doable.command)),
    'aria-label': `${doable.label} between servers ${names}`,
  }
  return (
    <g class="link" {...button}>
      <line class={isCut ? 'wire is-cut' : isSilent ? 'wire is-silent' : 'wire'} {...ends} />
      <line class="reach" {...ends} />
      {isCut && <path class="cut-mark" d={`M${x - 6} ${y - 6}l12 12m0 -12l-12 12`} />}
    </g>
  )
}
