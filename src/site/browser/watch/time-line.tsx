/** The controls: play, step back, step forward, and a slider with a mark for each scene. */
import type { Ref } from 'preact'
import type { Player } from '../../animation/player.js'
import { playback } from './use-player.js'

interface TimeLineProps {
  readonly player: Player
  /** The slider, whose place the clock sets. */
  readonly slider: Ref<HTMLInputElement>
  changed(): void
}

const speeds = [0.5, 1, 2, 4]

export function TimeLine({ player, slider, changed }: TimeLineProps) {
  const then = (change: () => void) => () => {
    change()
    changed()
  }
  const { scenes, end, isPlaying } = player
  return (
    <div class="time-line">
      <button class="play" onClick={then(() => (isPlaying ? player.pause() : player.play()))}>
        {isPlaying ? 'Pause' : player.time >= end - 1e-6 ? 'Again' : player.isAtEnd ? 'Next' : 'Play'}
      </button>
      <button aria-label="One step back" onClick={then(() => player.step(-1))}>
        ‹
      </button>
      <button aria-label="One step forward" onClick={then(() => player.step(1))}>
        ›
      </button>
      <span class="line">
        <input
          type="range"
          ref={slider}
          min="0"
          max={end}
          step="any"
          aria-label="Position in the animation"
          onInput={({ currentTarget: { valueAsNumber } }) => {
            player.pause()
            player.seek(valueAsNumber)
            changed()
          }}
        />
        {scenes.slice(1).map(({ from }) => (
          <i key={from} style={{ left: `${(from / end) * 100}%` }} />
        ))}
      </span>
      <label>
        <span class="unseen">Speed</span>
        <select
          value={String(playback.speed)}
          onChange={({ currentTarget: { value } }) => {
            playback.speed = Number(value)
            changed()
          }}
        >
          {speeds.map((speed) => (
            <option key={speed} value={String(speed)}>{`${speed}×`}</option>
          ))}
        </select>
      </label>
    </div>
  )
}
