/**
 * An interactive state diagram whose transition labels are buttons. A popover offers event values, or explains a
 * disabled transition.
 *
 * A "phrase" is a transition's label, the "note" is the popover, and a `Move` is a step that the reader can take now.
 */
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { isWithin } from '../../../diagram/view.js'
import { clickOn } from '../../run/choices.js'
import type { Move } from '../../run/moves.js'
import { findPartNear, reveal } from '../dom.js'
import { lightUp, phrasesIn, transitionsAt, useFullDiagram } from '../lit-diagram.js'

/** `fit` shows the whole drawing. `legible` fits the frame's width, unless text gets too small. A number is a width in pixels. */
export type Zoom = 'fit' | 'legible' | number

interface FullDiagramProps {
  readonly file: string
  readonly zoom: Zoom
  readonly active: readonly string[]
  /** The states that were active before the last move. */
  readonly before: readonly string[]
  readonly last: Move | undefined
  readonly moves: readonly Move[]
  take(move: Move): void
  explain(ids: readonly string[]): string
}

export function ClickableDiagram({
  file,
  zoom,
  active,
  before,
  last,
  moves,
  take,
  explain,
}: FullDiagramProps) {
  const frame = useRef<HTMLDivElement>(null)
  const holder = useRef<HTMLDivElement>(null)
  const note = useRef<HTMLDivElement>(null)
  const fullDiagram = useFullDiagram(holder, file)
  /** What the note is about: a packet, a phrase, or all phrases of an arrow. */
  const [noted, setNoted] = useState<readonly SVGGElement[]>([])
  const clickAt = (phrases: readonly SVGGElement[]) =>
    clickOn(moves, phrases.filter((each) => appliesIn(active, each)).flatMap(marksAt))
  const movesAt = (phrases: readonly SVGGElement[]) => clickAt(phrases).moves
  const explainAt = (phrases: readonly SVGGElement[]) =>
    appliesIn(active, phrases[0]!)
      ? explain(phrases.flatMap(marksAt))
      : 'This step begins in a state that is not active.'
  const choices = movesAt(noted)

  useLayoutEffect(() => {
    if (fullDiagram !== null) makeButtons(fullDiagram)
  }, [fullDiagram])
  useLayoutEffect(() => {
    if (fullDiagram === null) return
    setNoted([])
    lightUp(fullDiagram, active, last?.taken.map(({ id }) => id) ?? [])
    for (const phrase of phrasesIn(fullDiagram)) {
      const isDimmed = movesAt([phrase]).length === 0
      phrase.setAttribute('aria-disabled', String(isDimmed))
      phrase.setAttribute('aria-description', isDimmed ? explainAt([phrase]) : '')
      if (!appliesIn(before, phrase)) phrase.classList.remove('is-taken')
    }
    for (const packet of fullDiagram.querySelectorAll<SVGGElement>('[data-arrives]'))
      packet.classList.toggle('is-due', movesAt([packet]).length > 0)
    if (zoom === 'fit') return
    // Scroll to the new state. If the state is unchanged, or parallel regions have several, scroll to the taken label instead.
    const lit = fullDiagram.querySelectorAll('.is-current')
    const isStaying = last?.taken.every(({ target }) => target === undefined) === true
    const hasRegions = last !== undefined && lit.length > last.after.snapshots.length
    const phrase = isStaying || hasRegions ? fullDiagram.querySelector('.is-taken') : null
    reveal(frame.current, phrase ?? lit[last?.offer.to ?? 0], belowPixels)
  }, [fullDiagram, moves, zoom])
  useLayoutEffect(() => {
    if (note.current === null) return
    placeNote(note.current, noted[0]!, frame.current!)
    note.current.querySelector('button')?.focus({ preventScroll: true })
  }, [noted])

  const press = (event: Event) => {
    const phrases = phrasesUnder(event)
    const { direct } = clickAt(phrases)
    if (direct === undefined) setNoted(phrases)
    else take(direct)
  }
  const point = (event: Event) => {
    const phrases = phrasesUnder(event)
    if (choices.length === 0) setNoted(movesAt(phrases).length === 0 ? phrases : [])
  }
  const close = () => {
    noted[0]?.focus({ preventScroll: true })
    setNoted([])
  }
  return (
    <div class="running" ref={frame} onKeyDown={({ key }) => key === 'Escape' && close()}>
      <div
        ref={holder}
        class={typeof zoom === 'number' ? 'is-zoomed' : `is-${zoom}`}
        style={{ width: typeof zoom === 'number' ? `${zoom}px` : '' }}
        onClick={press}
        onMouseMove={point}
        onMouseLeave={point}
        onFocusIn={point}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' && event.key !== ' ') return
          event.preventDefault()
          press(event)
        }}
      />
      {noted.length > 0 && (
        <div class="run-note" ref={note}>
          {choices.length === 0 ? explainAt(noted) : 'This happens when:'}
          {choices.map((move) => (
            <button
              onClick={() => {
                close()
                take(move)
              }}
            >
              {move.text}
            </button>
          ))}
        </div>
      )}
    </div>
  )
}

function phrasesUnder(event: Event): readonly SVGGElement[] {
  const part = findPartNear(event, '[data-takes], [data-rules], [data-arrives]')
  if (part === null) return []
  return part.matches('[data-rules]') ? phrasesIn(part) : [part]
}

/** The transitions of a phrase, or those with which a drawn packet arrives. */
const marksAt = (part: SVGGElement): readonly string[] =>
  part.dataset['arrives']?.split(',') ?? transitionsAt(part)

/** Whether a label applies in these states. A parent state's transition may be drawn from one substate (`data-from`) only. */
function appliesIn(states: readonly string[], phrase: Element): boolean {
  const from = phrase.closest<SVGElement>('[data-from]')?.dataset['from']
  return from === undefined || states.some((id) => isWithin(id, from))
}

function makeButtons(fullDiagram: SVGSVGElement): void {
  fullDiagram.setAttribute('role', 'group')
  fullDiagram.setAttribute('aria-label', fullDiagram.querySelector('title')!.textContent)
  // The browser's tips would cover the note.
  for (const tip of fullDiagram.querySelectorAll('title')) tip.remove()
  for (const [phrase, { x, y, width, height }] of phrasesIn(fullDiagram).map(
    (each) => [each, each.getBBox()] as const,
  )) {
    // Screen readers would join the lines without a space.
    for (const line of phrase.children) line.append(' ')
    phrase.setAttribute('role', 'button')
    phrase.tabIndex = 0
    phrase.insertAdjacentHTML(
      'afterbegin',
      `<rect x="${x - 4}" y="${y}" width="${width + 8}" height="${height + 1}" rx="4"/>`,
    )
  }
}

/** The room for the arrows below a state. */
const belowPixels = 130

/** Below the phrase if there is room, and within the visible part of the frame. */
function placeNote(note: HTMLElement, phrase: Element, frame: HTMLElement): void {
  const [inner, outer] = [phrase.getBoundingClientRect(), frame.getBoundingClientRect()]
  const left = Math.min(inner.left - outer.left, frame.clientWidth - note.offsetWidth)
  const top =
    inner.bottom + note.offsetHeight + 4 < outer.bottom ? inner.bottom + 4 : inner.top - note.offsetHeight - 4
  note.style.left = `${frame.scrollLeft + Math.max(0, left)}px`
  note.style.top = `${frame.scrollTop + Math.max(0, top - outer.top)}px`
}
