/** Label placement for `sequence-svg.ts`: tries positions along a message's arrow, and picks the best one that overlaps nothing. */

export type Point = readonly [x: number, y: number]
export type Segment = readonly [from: Point, to: Point]

export interface Box {
  readonly left: number
  readonly top: number
  readonly right: number
  readonly bottom: number
}

/** What labels must avoid. */
export interface Obstacles {
  readonly arrows: readonly (readonly Segment[])[]
  readonly marks: readonly Box[]
  /** The x of each lifeline. Covering one is allowed, at a cost. */
  readonly lifelines: readonly number[]
  /** Labels stay inside it. */
  readonly area: Box
}

const height = 12
/** The least distance to anything else, and the distance to a label's own arrow. */
const clearance = 3
const offset = 4
/** Places that are tried along a segment. */
const stops = 16

/** The best free place for a label beside one of the arrows; null if there is none. */
export function placeLabel(width: number, own: readonly Segment[], obstacles: Obstacles): Box | null {
  const { area, lifelines } = obstacles
  const ys = own.flat().map(([, y]) => y)
  const [low, high] = [Math.min(...ys) - 2 * height, Math.max(...ys) + 2 * height]
  const others = obstacles.arrows
    .filter((arrow) => arrow !== own)
    .flat()
    .filter(([[, a], [, b]]) => Math.max(a, b) >= low && Math.min(a, b) <= high)
  const marks = obstacles.marks.filter(({ top, bottom }) => bottom >= low && top <= high)
  const isFree = (box: Box): boolean => {
    const around = grow(box, clearance)
    return (
      box.left >= area.left &&
      box.right <= area.right &&
      box.top >= area.top &&
      box.bottom <= area.bottom &&
      !own.some((segment) => crosses(segment, around)) &&
      !marks.some((mark) => overlap(mark, around)) &&
      !others.some((segment) => crosses(segment, around))
    )
  }
  // The cost is in px of distance from the own arrow. Readers attribute a label to the nearest arrow, so another one that is
  // nearer costs most. Covered lifelines cost less. The last term prefers the arrow's head, where readers look.
  const costOf = ({ left, top, right, bottom }: Box): number => {
    const center: Point = [(left + right) / 2, (top + bottom) / 2]
    const nearest = (segments: readonly Segment[]) =>
      Math.min(...segments.map((each) => distance(center, each)))
    const covered = lifelines.filter((x) => x > left - 2 && x < right + 2).length
    return nearest(own) + (nearest(others) < nearest(own) ? 60 : 0) + 10 * covered + (high - bottom) / 10
  }
  const free = own
    .flatMap((segment) => candidates(segment, width))
    .filter(isFree)
    .map((box) => ({ box, cost: costOf(box) }))
  return free.sort((a, b) => a.cost - b.cost)[0]?.box ?? null
}

/** Boxes with a corner at the segment. */
function candidates([[x1, y1], [x2, y2]]: Segment, width: number): Box[] {
  return Array.from({ length: stops + 1 }, (_, stop) => stop / stops).flatMap((part) => {
    const [x, y] = [x1 + (x2 - x1) * part, y1 + (y2 - y1) * part]
    return [x + offset, x - offset - width].flatMap((left) =>
      [y + offset, y - offset - height].map((top) => ({
        left,
        top,
        right: left + width,
        bottom: top + height,
      })),
    )
  })
}

const grow = ({ left, top, right, bottom }: Box, by: number): Box => ({
  left: left - by,
  top: top - by,
  right: right + by,
  bottom: bottom + by,
})

export const boxAround = ([x, y]: Point, radius: number): Box =>
  grow({ left: x, top: y, right: x, bottom: y }, radius)

const overlap = (a: Box, b: Box): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom

/** A segment crosses a box if their bounds overlap, and the box has corners on both sides of it. */
function crosses([[x1, y1], [x2, y2]]: Segment, { left, top, right, bottom }: Box): boolean {
  if (Math.max(x1, x2) < left || Math.min(x1, x2) > right) return false
  if (Math.max(y1, y2) < top || Math.min(y1, y2) > bottom) return false
  const sideOf = (x: number, y: number) => (x2 - x1) * (y - y1) - (y2 - y1) * (x - x1)
  const sides = [sideOf(left, top), sideOf(right, top), sideOf(left, bottom), sideOf(right, bottom)]
  return Math.min(...sides) <= 0 && Math.max(...sides) >= 0
}

function distance([x, y]: Point, [[x1, y1], [x2, y2]]: Segment): number {
  const [dx, dy] = [x2 - x1, y2 - y1]
  const part = Math.max(0, Math.min(1, ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1)))
  return Math.hypot(x - x1 - dx * part, y - y1 - dy * part)
}
