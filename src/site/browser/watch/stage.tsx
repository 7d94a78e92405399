/** The SVG scene of the animation: servers in a ring, their links, clients and messages. `moving-messages.ts` moves the messages. */
import {
  besideServer,
  clientWidth,
  isCutOff,
  type Layout,
  type Point,
  pointOf,
} from '../../animation/layout.js'
import type { AvailableCommand } from '../../animation/animator.js'
import type { ClientPicture, Flight, Frame, Picture, Place } from '../../animation/picture.js'
import { heartbeatsOf } from './heartbeats.js'
import { pressable } from './pressable.js'
import { ServerView } from './server-view.js'
import { TableView } from './table-view.js'

/** A server, a client or a message. */
export type StageSelection = Place | `message ${number}`

interface StageProps {
  readonly frame: Frame
  readonly flights: readonly Flight[]
  readonly layout: Layout
  readonly selected: StageSelection | null
  /** Commands for links: a click cuts or restores one. */
  readonly links: readonly AvailableCommand[]
  select(chosen: StageSelection | null): void
  act(command: string): void
}

export function AnimationStage({ frame, flights, layout, selected, links, select, act }: StageProps) {
  const { picture, actor } = frame
  const { width, height } = layout
  // In scenes with a tree, clients can change servers, so they stay in a fixed row. Otherwise each stands beside its server.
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
          freeWidth={picture.tree === undefined ? clientWidth + 8 : width / picture.clients.length}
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
  readonly doable: AvailableCommand | undefined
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

interface MessageProps {
  readonly flight: Flight
  readonly isNarrow: boolean
  readonly isSelected: boolean
  select(): void
}

/** Estimates a label's width in pixels: capitals, other letters, and padding. */
const widthOf = (label: string): number =>
  [...label].reduce((sum, letter) => sum + (/[A-Z]/.test(letter) ? 8.4 : 6.6), 14)

/** A phone has no space for more. The details have the whole text. */
const maxLength = { narrow: 22, wide: 60 }

/** A message in transit. `moving-messages.ts` sets its position for each screen refresh. */
function MessageView({
  flight: { id, label: whole, kind, isLost, isHeld },
  isNarrow,
  isSelected,
  select,
}: MessageProps) {
  const max = isNarrow ? maxLength.narrow : maxLength.wide
  const label = whole.length > max ? `${whole.slice(0, max)}…` : whole
  const width = widthOf(label)
  return (
    <g
      class={`message ${kind}${isLost === true ? ' is-lost' : ''}${isHeld === true ? ' is-held' : ''}${isSelected ? ' is-selected' : ''}`}
      data-flight={id}
      data-width={width}
    >
      <g aria-hidden="true">
        <rect x={-width / 2} y="-10" width={width} height="20" rx={kind === 'vote' ? 10 : 4} />
        <text dy="0.35em">{label}</text>
        {isHeld === true && <path d={`M${width / 2 + 4} -5v10m5 -10v10`} />}
      </g>
      <rect
        class="press"
        x={-width / 2}
        y="-12"
        width={width}
        height="24"
        {...pressable(select)}
        aria-label={`Message ${whole}${isHeld === true ? ', held back' : ''}`}
        aria-pressed={isSelected}
      />
    </g>
  )
}

interface ClientProps {
  readonly client: ClientPicture
  readonly at: Point
  /** The available width, in pixels. */
  readonly freeWidth: number
  /** Omits the line with the name and the watches. */
  readonly isSmall: boolean
  readonly isSelected: boolean
  select(): void
}

const marks = { idle: '', waiting: '…', done: '✓', failed: '✗' }

/** A client: its last request or reply, its watches, and the remaining time of its session. */
function ClientView({ client, at, freeWidth, isSmall, isSelected, select }: ClientProps) {
  const { name, says, mood, watches, sessionLeft } = client
  const width = isSmall ? Math.max(92, says.length * 6.6 + 28) : Math.min(freeWidth - 8, 230)
  const half = isSmall ? 11 : 22
  // A letter takes about 6.6 pixels. The details panel has the whole text.
  const max = Math.floor((width - 28) / 6.6)
  const shown = says.length > max ? `${says.slice(0, max)}…` : says
  const watching = watches.length === 0 ? '' : ` · watches ${watches.join(' ')}`
  return (
    <g class={`client ${mood}${isSelected ? ' is-selected' : ''}`} transform={`translate(${at.x} ${at.y})`}>
      <g aria-hidden="true">
        <rect class="card" x={-width / 2} y={-half} width={width} height={half * 2} rx="8" />
        {!isSmall && (
          <text class="name" y="-6">
            {name.length === 1 ? `client ${name}` : name}
            {watching}
          </text>
        )}
        <text class="says" y={isSmall ? 4 : 12}>
          {shown} {marks[mood]}
        </text>
        {sessionLeft !== null && (
          <rect
            class="session"
            x={-width / 2 + 8}
            y="18"
            width={(width - 16) * sessionLeft}
            height="2.5"
            rx="1"
          />
        )}
      </g>
      <rect
        class="press"
        x={-width / 2}
        y={-half}
        width={width}
        height={half * 2}
        rx="8"
        {...pressable(select)}
        aria-label={`${name.length === 1 ? `Client ${name}` : name}: ${says}${watching}`}
        aria-pressed={isSelected}
      />
    </g>
  )
}
