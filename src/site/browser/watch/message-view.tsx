/** A message in transit. `moving-messages.ts` sets its position for each screen refresh. */
import type { Flight } from '../../film/picture.js'
import { pressable } from './pressable.js'

interface MessageProps {
  readonly flight: Flight
  readonly isNarrow: boolean
  readonly isSelected: boolean
  select(): void
}

/** About as wide as the letters are drawn. */
const widthOf = (label: string): number =>
  [...label].reduce((sum, letter) => sum + (/[A-Z]/.test(letter) ? 8.4 : 6.6), 14)

/** A phone has no space for more. The details have the whole text. */
const longest = { narrow: 22, wide: 60 }

export function MessageView({
  flight: { id, label: whole, kind, isLost, isHeld },
  isNarrow,
  isSelected,
  select,
}: MessageProps) {
  const most = isNarrow ? longest.narrow : longest.wide
  const label = whole.length > most ? `${whole.slice(0, most)}…` : whole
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
