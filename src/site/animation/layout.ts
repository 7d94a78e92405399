/** The geometry of the animations: servers in a ring or a row, clients, and messages in transit. All in pixels, so that text keeps its size. */
import type { Flight, Picture, Place } from './picture.js'

export interface Point {
  readonly x: number
  readonly y: number
}

export interface Layout {
  readonly width: number
  readonly height: number
  /** The radius of a server. */
  readonly radius: number
  /** The centre and size of the panel amid or above the servers. */
  readonly table: Point & { readonly width: number; readonly height: number }
  readonly servers: readonly Point[]
  readonly clients: readonly Point[]
  /** Whether the screen is as narrow as a phone's. Clients are small then, and above their servers. */
  readonly isNarrow: boolean
}

/** The height of the row of clients at the bottom. */
const clientRow = 60
/** How wide a client beside its server is. */
export const clientWidth = 132
/** The space above a server's circle for its crown, and below for its role and log. */
const above = 22
const below = 50
/** The space above a server for a small client. */
const smallClient = 30

/** The number of things to place: the maximum of the whole animation, so that nothing moves when a client appears. */
interface Contents {
  readonly servers: number
  readonly clients: number
  /** The picture shows a tree that all servers share. */
  readonly hasTree: boolean
}

export function layoutOf(contents: Contents, width: number, height: number): Layout {
  const isNarrow = width < 560
  const radius = isNarrow ? 23 : 30
  const margin = radius + (isNarrow ? 32 : 60)
  const place = contents.hasTree ? inRow : inRing
  const hasClientsAbove = isNarrow && !contents.hasTree && contents.clients > 0
  return {
    width,
    height,
    radius,
    isNarrow,
    ...place(contents.servers, {
      across: { from: margin, to: width - margin },
      down: {
        from: radius + above + (hasClientsAbove ? smallClient : 0),
        to: height - (contents.clients === 0 || hasClientsAbove ? 0 : clientRow) - below - radius,
      },
    }),
    clients: Array.from({ length: contents.clients }, (_, at) => ({
      x: (width * (at + 0.5)) / contents.clients,
      y: height - clientRow / 2 + 4,
    })),
  }
}

interface Range {
  readonly from: number
  readonly to: number
}

interface Area {
  readonly across: Range
  readonly down: Range
}

type ServerPlacement = Pick<Layout, 'servers' | 'table'>

/** Servers around their table, with the messages between them. */
function inRing(count: number, { across, down }: Area): ServerPlacement {
  if (count === 0) {
    const [x, y] = [(across.from + across.to) / 2, (down.from + down.to) / 2]
    return { servers: [], table: { x, y, width: across.to - across.from, height: down.to - down.from } }
  }
  // Clockwise from the top.
  const angles = Array.from({ length: count }, (_, at) => ((at / count) * 2 - 0.5) * Math.PI)
  const servers = angles.map((angle): Point => ({
    x: between(across, angles.map(Math.cos), Math.cos(angle)),
    y: between(down, angles.map(Math.sin), Math.sin(angle)),
  }))
  // The table takes 80 % of the circle inscribed in the servers' polygon, whose relative radius is cos(π / n).
  const inner = 0.8 * Math.cos(Math.PI / Math.max(3, count))
  return {
    servers,
    table: {
      x: mean(servers.map(({ x }) => x)),
      y: mean(servers.map(({ y }) => y)) + 8,
      width: Math.max((across.to - across.from) * inner, 130),
      height: (down.to - down.from) * inner,
    },
  }
}

/** The tree, the servers that share it, and their clients below. */
function inRow(count: number, { across: { from, to }, down }: Area): ServerPlacement {
  // Nothing is beside the servers, so they may be near the border.
  const across = { from: from / 3, to: to + from - from / 3 }
  const height = Math.min((down.to - down.from) * 0.5, 150)
  return {
    servers: Array.from({ length: count }, (_, at) => ({
      x: across.from + ((across.to - across.from) * (at + 0.5)) / count,
      y: (height + down.from + down.to) / 2 + 10,
    })),
    table: { x: (across.from + across.to) / 2, y: height / 2 + 4, width: across.to - across.from, height },
  }
}

/** Spreads values over a range, so that the least and the greatest touch its ends. */
function between({ from, to }: Range, all: readonly number[], one: number): number {
  const [min, max] = [Math.min(...all), Math.max(...all)]
  return max - min < 1e-9 ? (from + to) / 2 : from + ((one - min) / (max - min)) * (to - from)
}

const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length

/** The position of a client beside its server: below a low server, otherwise towards the middle. */
export function besideServer(server: number, layout: Layout): Point {
  const { servers, clients, width, radius, isNarrow } = layout
  const { x, y } = servers[server]!
  if (isNarrow) return { x: Math.max(64, Math.min(x, width - 64)), y: y - radius - above - 12 }
  const row = clients[0]!.y
  const half = clientWidth / 2 + 4
  if (y > row * 0.6) return { x: Math.max(half, Math.min(x, width - half)), y: row }
  const aside = radius + clientWidth / 2 + 14
  return { x: x > width * 0.6 ? x - aside : x + aside, y }
}

export function pointOf(place: Place, { servers, clients }: Layout): Point {
  const [kind, at] = place.split(' ')
  return (kind === 'server' ? servers : clients)[Number(at)] ?? { x: 0, y: 0 }
}

/** Seconds that a message travels without delay. */
const travelSeconds = 1.1
/** The progress at which a delayed message waits. */
export const waitsAt = 0.8

/** A message's progress, from 0 to 1. A delayed one waits shortly before its end. */
export function progressOf({ sentAt, endsAt = Infinity }: Flight, time: number): number {
  const gone = time - sentAt
  const whole = endsAt - sentAt
  // A slightly delayed message just moves more slowly.
  if (whole <= travelSeconds * 1.6) return gone / whole
  const left = endsAt - time
  const arriving = travelSeconds * (1 - waitsAt)
  return left < arriving
    ? 1 - (left / arriving) * (1 - waitsAt)
    : Math.min((gone / travelSeconds) * waitsAt, waitsAt)
}

/** The progress at which a cut link stops a message: before the mark in the middle. */
const stopsAt = 0.36

type Connectivity = Pick<Picture, 'cut'> & Partial<Pick<Picture, 'servers'>>

/** Whether two servers can't reach each other: their link is cut, or one has no network. */
export const isCutOff = ({ cut, servers = [] }: Connectivity, a: number, b: number): boolean =>
  cut.some((pair) => pair.includes(a) && pair.includes(b)) ||
  [a, b].some((at) => servers[at]?.isSilent === true)

/** Whether a message can't cross its link, so that it waits there. */
export function isBlocked({ from, to }: Flight, picture: Connectivity): boolean {
  const [a, b] = [from, to].map((place) => (place.startsWith('server') ? Number(place.split(' ')[1]) : NaN))
  return isCutOff(picture, a!, b!)
}

/** Seconds for which a message is shown at a link that it can't cross. */
const blockedSeconds = 3

/** Whether a message has waited at its link for so long that it is hidden. */
export const isStuck = (flight: Flight, picture: Connectivity, time: number): boolean =>
  isBlocked(flight, picture) && flight.isHeld !== true && time - flight.sentAt > blockedSeconds

/** A message's position. Opposite directions use different sides, like cars. */
export function positionOf(flight: Flight, layout: Layout, time: number, blocked = false): Point {
  const [from, to] = [pointOf(flight.from, layout), pointOf(flight.to, layout)]
  const [dx, dy] = [to.x - from.x, to.y - from.y]
  const length = Math.hypot(dx, dy) || 1
  // The share of the line that a server's circle covers at each end.
  const edge = Math.min(layout.radius / length, 0.3)
  const max = blocked ? stopsAt : 1
  const progress = edge + (1 - 2 * edge) * Math.max(0, Math.min(max, progressOf(flight, time)))
  const aside = 9
  return {
    x: from.x + dx * progress - (dy / length) * aside,
    y: from.y + dy * progress + (dx / length) * aside,
  }
}
