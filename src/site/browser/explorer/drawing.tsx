/** A foldable drawing below a state, drawn only while it is open. */
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'

export function Drawing({ title, draw }: { title: string; draw: () => ComponentChildren }) {
  const [isOpen, setOpen] = useState(false)
  return (
    <details class="drawing" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen && draw()}
    </details>
  )
}
