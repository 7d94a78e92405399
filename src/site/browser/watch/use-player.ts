/** A Preact hook with the animation loop: advances the `Player` on each frame, and renders the page again after a step. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Player } from '../../animation/player.js'

/** How long a lost message stays visible, in seconds. */
export const fading = 0.35

/** The reader's choice, which lasts from chapter to chapter. */
export const playback = { speed: 1 }

/** Changes whenever the page must be rendered again. */
const keyOf = (player: Player): string =>
  [player.isPlaying, player.at, ...player.flights(fading).map(({ id }) => id)].join()

/**
 * @param move called for each screen refresh
 * @returns a function that renders the page again after a command to the player
 */
export function usePlayer(player: Player, move: () => void): () => void {
  const [, setDrawn] = useState(0)
  const redraw = (): void => setDrawn((count) => count + 1)
  const shown = useRef('')
  shown.current = keyOf(player)
  const moving = useRef(move)
  moving.current = move
  useLayoutEffect(() => {
    let last: number | undefined
    let request = 0
    const tick = (now: number): void => {
      // A frame counts for at most 100 ms, so that a hidden tab resumes where it stopped.
      player.advance((Math.min(now - (last ?? now), 100) / 1000) * playback.speed)
      last = now
      if (keyOf(player) !== shown.current) redraw()
      moving.current()
      request = requestAnimationFrame(tick)
    }
    request = requestAnimationFrame(tick)
    return () => cancelAnimationFrame(request)
  }, [player])
  return redraw
}
