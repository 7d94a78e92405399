/** A client: its last request or reply, its watches, and the remaining time of its session. */
import type { Point } from '../../film/layout.js'
import type { ClientPicture } from '../../film/picture.js'
import { pressable } from './pressable.js'

interface ClientProps {
  readonly client: ClientPicture
  readonly at: Point
  /** Pixels that it may be wide. */
  readonly room: number
  /** Only what it says. */
  readonly isSmall: boolean
  readonly isSelected: boolean
  select(): void
}

const marks = { idle: '', waiting: '…', done: '✓', failed: '✗' }

export function ClientView({ client, at, room, isSmall, isSelected, select }: ClientProps) {
  const { name, says, mood, watches, sessionLeft } = client
  const width = isSmall ? Math.max(92, says.length * 6.6 + 28) : Math.min(room - 8, 230)
  const half = isSmall ? 11 : 22
  // What is cut off here is in the details.
  const most = Math.floor((width - 28) / 6.6)
  const shown = says.length > most ? `${says.slice(0, most)}…` : says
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
