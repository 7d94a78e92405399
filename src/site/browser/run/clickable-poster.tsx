/** A poster whose phrases are buttons. A note at a phrase offers its values, or says why it is dimmed. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Move } from '../../run/moves.js'
import { lightUp, phrasesIn, transitionsAt, usePoster } from '../lit-poster.js'

interface PosterProps {
  readonly name: string
  readonly active: readonly string[]
  readonly last: Move | undefined
  readonly moves: readonly Move[]
  take(move: Move): void
  explain(ids: readonly string[]): string
}

export function ClickablePoster({ name, active, last, moves, take, explain }: PosterProps) {
  const frame = useRef<HTMLDivElement>(null)
  const holder = useRef<HTMLDivElement>(null)
  const note = useRef<HTMLDivElement>(null)
  const poster = usePoster(holder, name)
  /** The phrases that the note is about: one, or all of an arrow. */
  const [noted, setNoted] = useState<readonly SVGGElement[]>([])
  const movesAt = (phrases: readonly SVGGElement[]) => {
    const ids = phrases.flatMap(transitionsAt)
    return moves.filter(({ taken }) => taken.some(({ id }) => ids.includes(id)))
  }
  const choices = movesAt(noted)

  useLayoutEffect(() => {
    if (poster !== null) makeButtons(poster)
  }, [poster])
  useLayoutEffect(() => {
    if (poster === null) return
    setNoted([])
    lightUp(poster, active, last?.taken.map(({ id }) => id) ?? [])
    for (const phrase of phrasesIn(poster)) {
      const isDimmed = movesAt([phrase]).length === 0
      phrase.setAttribute('aria-disabled', String(isDimmed))
      phrase.setAttribute('aria-description', isDimmed ? explain(transitionsAt(phrase)) : '')
    }
    for (const packet of poster.querySelectorAll('[data-arrives]'))
      packet.classList.toggle('is-due', movesAt(receiversOf(packet)).length > 0)
    const lit = poster.querySelectorAll('.is-current')
    const isStaying = last?.taken.every(({ target }) => target === undefined) === true
    const hasRegions = last !== undefined && lit.length > last.after.snapshots.length
    const phrase = isStaying || hasRegions ? poster.querySelector('.is-taken') : null
    reveal(frame.current!, phrase ?? lit[last?.offer.to ?? 0]!)
  }, [poster, moves])
  useLayoutEffect(() => {
    if (note.current === null) return
    placeNote(note.current, noted[0]!, frame.current!)
    note.current.querySelector('button')?.focus({ preventScroll: true })
  }, [noted])

  const press = (event: Event) => {
    const phrases = phrasesUnder(event)
    const possible = movesAt(phrases)
    if (possible.length === 1) take(possible[0]!)
    else setNoted(phrases)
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
          {choices.length === 0 ? explain(noted.flatMap(transitionsAt)) : 'Choose one:'}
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

function phrasesUnder({ target }: Event): readonly SVGGElement[] {
  const part = (target as Element).closest<SVGGElement>('[data-takes], [data-rules], [data-arrives]')
  if (part === null) return []
  if (part.matches('[data-arrives]')) return receiversOf(part)
  return part.matches('[data-takes]') ? [part] : phrasesIn(part)
}

/** The phrases of the steps with which a drawn packet arrives. */
const receiversOf = (packet: Element): readonly SVGGElement[] =>
  phrasesIn(packet.closest('svg')!).filter((each) =>
    transitionsAt(each).some((id) => packet.getAttribute('data-arrives')!.split(',').includes(id)),
  )

function makeButtons(poster: SVGSVGElement): void {
  poster.setAttribute('role', 'group')
  poster.setAttribute('aria-label', poster.querySelector('title')!.textContent)
  // The browser's tips would cover the note.
  for (const tip of poster.querySelectorAll('title')) tip.remove()
  for (const [phrase, { x, y, width, height }] of phrasesIn(poster).map(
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

/** Scrolls only the frame: the page stays where it is. */
function reveal(frame: HTMLElement, state: Element): void {
  const [inner, outer] = [state.getBoundingClientRect(), frame.getBoundingClientRect()]
  if (inner.top < outer.top || inner.bottom + belowPixels > outer.bottom)
    frame.scrollTop += inner.top - outer.top - outer.height / 4
  if (inner.left < outer.left || inner.right > outer.right)
    frame.scrollLeft += inner.left - outer.left - (outer.width - inner.width) / 2
}

/** Below the phrase if there is room, and within the visible part of the frame. */
function placeNote(note: HTMLElement, phrase: Element, frame: HTMLElement): void {
  const [inner, outer] = [phrase.getBoundingClientRect(), frame.getBoundingClientRect()]
  const left = Math.min(inner.left - outer.left, frame.clientWidth - note.offsetWidth)
  const top =
    inner.bottom + note.offsetHeight + 4 < outer.bottom ? inner.bottom + 4 : inner.top - note.offsetHeight - 4
  note.style.left = `${frame.scrollLeft + Math.max(0, left)}px`
  note.style.top = `${frame.scrollTop + Math.max(0, top - outer.top)}px`
}
