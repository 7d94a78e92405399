/** Space plays and pauses, and the arrow keys step, except in fields and on buttons. */
import { useEffect } from 'preact/hooks'
import type { Player } from '../../film/player.js'
import { useArrowKeys } from '../explorer/arrow-keys.js'

export function usePlayKeys(player: Player, changed: () => void): void {
  useArrowKeys((by) => {
    player.step(by)
    changed()
  })
  useEffect(() => {
    const press = (event: KeyboardEvent): void => {
      if (event.key !== ' ' || (event.target as Element).closest('button, a, input, select, [role=button]'))
        return
      event.preventDefault()
      if (player.isPlaying) player.pause()
      else player.play()
      changed()
    }
    addEventListener('keydown', press)
    return () => removeEventListener('keydown', press)
  }, [player])
}
