/** Loads a state diagram of `docs/diagrams` into a page, and highlights its active states and last transitions. */
import type { RefObject } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import { isWithin } from '../../diagram/view.js'
import { inlineDiagram } from '../inline-diagram.js'

let copies = 0

/** Puts a full diagram into an element. @returns null until it is there */
export function useFullDiagram(holder: RefObject<HTMLElement | null>, file: string): SVGSVGElement | null {
  const [fullDiagram, setFullDiagram] = useState<SVGSVGElement | null>(null)
  useLayoutEffect(() => {
    const element = holder.current!
    const stop = new AbortController()
    const load = async () => {
      const response = await fetch(`docs/diagrams/${file}`, { signal: stop.signal })
      if (!response.ok) throw new Error(`status ${response.status}`)
      element.innerHTML = inlineDiagram(await response.text(), `lit-${++copies}`)
      setFullDiagram(element.querySelector('svg'))
    }
    load().catch(({ message }: Error) => {
      if (!stop.signal.aborted) element.textContent = `The diagram can’t be loaded: ${message}`
    })
    return () => stop.abort()
  }, [file])
  return fullDiagram
}

export const phrasesIn = (part: Element): readonly SVGGElement[] => [
  ...part.querySelectorAll<SVGGElement>('[data-takes]'),
]

export const transitionsAt = (phrase: SVGGElement): readonly string[] => phrase.dataset['takes']!.split(',')

/** Lights each active state, or the innermost drawn state around it, and the transitions of the last step. */
export function lightUp(
  fullDiagram: SVGSVGElement,
  active: readonly string[],
  taken: readonly string[],
): void {
  const boxes = [...fullDiagram.querySelectorAll<SVGElement>('[data-state]')]
  const lit = active.map((id) =>
    boxes.findLast(({ dataset }) => dataset['state']!.split(',').some((outer) => isWithin(id, outer))),
  )
  for (const box of boxes) box.classList.toggle('is-current', lit.includes(box))
  for (const phrase of phrasesIn(fullDiagram))
    phrase.classList.toggle(
      'is-taken',
      transitionsAt(phrase).some((id) => taken.includes(id)),
    )
}
