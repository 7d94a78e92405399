/** Positions the messages in transit on each animation frame, directly in the DOM, without a Preact render. */
import { isBlocked, isStuck, type Layout, positionOf, progressOf, waitsAt } from '../../animation/layout.js'
import type { Flight, Picture } from '../../animation/picture.js'

/** Users who prefer reduced motion see each message half way. */
const isStill = matchMedia('(prefers-reduced-motion: reduce)')

export function moveMessages(
  stage: Element | null,
  flights: readonly Flight[],
  picture: Picture,
  layout: Layout,
  time: number,
): void {
  for (const flight of flights) {
    const drawn = stage?.querySelector<SVGGElement>(`[data-flight="${flight.id}"]`)
    if (!drawn) continue
    const blocked = isBlocked(flight, picture)
    const { x, y } = positionOf(flight, layout, isStill.matches ? halfWay(flight) : time, blocked)
    // A long label stays within the picture.
    const half = Number(drawn.dataset['width']) / 2 + 1
    const within = Math.max(half, Math.min(x, layout.width - half))
    drawn.setAttribute('transform', `translate(${within.toFixed(1)} ${y.toFixed(1)})`)
    // A message that has travelled to its waiting point (`waitsAt`) at a stopped server is hidden until that server starts.
    const isKept =
      progressOf(flight, time) >= waitsAt &&
      !blocked &&
      picture.servers.some(({ role }, at) => role === 'down' && flight.to === `server ${at}`)
    drawn.style.display = isKept || isStuck(flight, picture, time) ? 'none' : ''
  }
}

const halfWay = ({ sentAt, endsAt = sentAt + 1 }: Flight): number => (sentAt + endsAt) / 2
