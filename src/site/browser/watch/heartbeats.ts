/** Animates the heartbeats between leaders and followers, and the countdown of a server that misses them. */
import { type Layout, isCutOff, type Point } from '../../animation/layout.js'
import type { Picture } from '../../animation/picture.js'

/** Seconds between two heartbeats, and for one trip from server to server. */
const interval = 1.8
const way = 0.6

const isStill = matchMedia('(prefers-reduced-motion: reduce)')

/** The links on which heartbeats travel: leader and follower. */
export const heartbeatsOf = ({ servers }: Picture): readonly (readonly [number, number])[] =>
  servers.flatMap(({ leader, isServing }, at) =>
    leader !== null && isServing && servers[leader]!.role !== 'down' ? [[leader, at] as const] : [],
  )

/**
 * @param time the position in the animation
 * @param pulse the real seconds for which it has played, so that heartbeats keep their rate when the animation slows down
 */
export function moveHeartbeats(
  stage: Element | null,
  picture: Picture,
  layout: Layout,
  time: number,
  pulse: number,
): void {
  for (const [leader, follower] of heartbeatsOf(picture)) {
    const dot = stage?.querySelector<SVGElement>(`[data-beat="${leader} ${follower}"]`)
    if (!dot) continue
    // Each follower's heartbeat is shifted, so that the dots don't move in unison.
    const phase = (pulse + follower * 0.25) % interval
    const isBack = phase > way
    const [from, to] = isBack ? [follower, leader] : [leader, follower]
    const progress = (isBack ? phase - way : phase) / way
    const isLost = isCutOff(picture, from, to)
    // On a cut link the dot vanishes before the middle, where messages stop too (`stopsAt` in `layout.ts`).
    dot.style.display = isStill.matches || progress > (isLost ? 0.36 : 1) ? 'none' : ''
    const { x, y } = between(layout.servers[from]!, layout.servers[to]!, progress)
    dot.setAttribute('transform', `translate(${x.toFixed(1)} ${y.toFixed(1)})`)
  }
  picture.servers.forEach(({ countdown: timeout }, at) => {
    const ring = stage?.querySelector<SVGElement>(`[data-countdown="${at}"]`)
    if (!ring || timeout === undefined) return
    const left = Math.max(0, Math.min(1, (timeout.until - time) / (timeout.until - timeout.since)))
    ring.setAttribute('stroke-dasharray', `${left.toFixed(3)} 1`)
  })
}

const between = (a: Point, b: Point, progress: number): Point => ({
  x: a.x + (b.x - a.x) * progress,
  y: a.y + (b.y - a.y) * progress,
})
