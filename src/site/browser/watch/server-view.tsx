/** The SVG component for one server in the animation: its number, its role and its log. */
import type { Point } from '../../animation/layout.js'
import type { LogEntry, ServerPicture } from '../../animation/picture.js'
import { roleText } from '../../animation/role-text.js'
import { pressable } from './pressable.js'

interface ServerProps {
  readonly server: ServerPicture
  readonly at: Point
  readonly radius: number
  /** The server's index in the picture. */
  readonly place: number
  /** It has just taken a step. */
  readonly isActor: boolean
  readonly isSelected: boolean
  select(): void
}

/** The number of writes that fit below a server. The newest are shown. */
const maxWrites = 6

export function ServerView({ server, at, radius, place, isActor, isSelected, select }: ServerProps) {
  // `epoch` is the server's currentEpoch, and `promised` its acceptedEpoch.
  const { name, role, log, epoch, promised = epoch, isServing, machine, countdown } = server
  const classes = [
    'server',
    role,
    isActor && 'is-actor',
    isSelected && 'is-selected',
    server.isDamaged && 'is-damaged',
  ]
    .filter(Boolean)
    .join(' ')
  const shown = log.slice(-maxWrites)
  // The width of a write's box, at about 7 pixels per character.
  const block = Math.max(17, 7 * Math.max(0, ...shown.map(({ write }) => write.length)) + 6)
  return (
    <g class={classes} transform={`translate(${at.x} ${at.y})`}>
      <g aria-hidden="true">
        <circle class="halo" r={radius + 7} />
        {countdown !== undefined && (
          <circle
            class="countdown"
            r={radius + 7}
            pathLength={1}
            stroke-dasharray="1 1"
            transform="rotate(-90)"
            data-countdown={place}
          />
        )}
        <circle class="body" r={radius} />
        {role === 'leading' && (epoch > 0 || !isServing) && (
          <path
            class={isServing ? 'crown' : 'crown is-claimed'}
            d={`M-13 ${-radius - 3}l-3 -13l8 6l8 -10l8 10l8 -6l-3 13z`}
          />
        )}
        <text class="sid" dy="0.35em">
          {name}
        </text>
        <text class="role" y={radius + 22}>
          {roleText(server)}
        </text>
        {promised > 0 && machine !== 'service' && (
          <text class="epoch" x={(-shown.length * (block + 2)) / 2 - 4} y={radius + 41}>
            {promised > epoch ? `e${epoch}→${promised}` : `e${epoch}`}
          </text>
        )}
        <g transform={`translate(${(-shown.length * (block + 2)) / 2} ${radius + 28})`}>
          {shown.map((entry, column) => (
            <Write key={entry.write} entry={entry} x={column * (block + 2)} width={block} />
          ))}
        </g>
      </g>
      <circle
        class="press"
        r={radius + 7}
        {...pressable(select)}
        aria-label={`Server ${name}: ${roleText(server)}${log.length === 0 ? '' : `, writes ${log.map(({ write }) => write).join(' ')}`}`}
        aria-pressed={isSelected}
      />
    </g>
  )
}

interface WriteProps {
  readonly entry: LogEntry
  readonly x: number
  readonly width: number
}

/** Dashed: in memory. Framed: on disk. Filled: applied, so that clients can read it. */
function Write({ entry: { write, isOnDisk, isApplied }, x, width }: WriteProps) {
  return (
    <g class={`entry${isOnDisk ? ' on-disk' : ''}${isApplied ? ' is-applied' : ''}`}>
      <rect x={x} width={width} height="17" rx="3" />
      <text x={x + width / 2} y="8.5" dy="0.35em">
        {write}
      </text>
    </g>
  )
}
