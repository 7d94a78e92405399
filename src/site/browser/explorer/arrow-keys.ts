/** A Preact hook that steps forward and back with the arrow keys, unless the focus is in an input field. */
import { useLayoutEffect, useRef } from 'preact/hooks'

export function useArrowKeys(by: (steps: number) => void): void {
  // The listener is registered once, so it reaches the latest callback through a ref.
  const move = useRef(by)
  move.current = by
  useLayoutEffect(() => {
    const follow = ({ key, target, altKey, ctrlKey, metaKey }: KeyboardEvent) => {
      if (altKey || ctrlKey || metaKey) return
      if (target instanceof HTMLInputElement || target instanceof HTMLSelectElement) return
      if (key === 'ArrowRight') move.current(1)
      if (key === 'ArrowLeft') move.current(-1)
    }
    addEventListener('keydown', follow)
    return () => removeEventListener('keydown', follow)
  }, [])
}
