/** Encodes and parses the path through an interactive state diagram as a URL fragment: `#poster=session&start=usual&path=CREATED.DISCONNECT`. */
import { type Move, movesFrom, startIn } from './moves.js'
import type { RunState } from './runnable.js'
import { runnables } from './runnables.js'

export interface Run {
  readonly poster: string
  readonly situation: string
  readonly start: RunState
  readonly path: readonly Move[]
  /** What was wrong with its address. */
  readonly remark?: string
}

export const stateAfter = ({ start, path }: Run): RunState => path.at(-1)?.after ?? start

export function beginRun(poster: string, chosen?: string): Run {
  const runnablePoster = runnables.get(poster)!
  const situation = chosen ?? Object.keys(runnablePoster.situations)[0]!
  return {
    poster,
    situation,
    start: startIn(runnablePoster, runnablePoster.situations[situation]!),
    path: [],
  }
}

export const writeRun = ({ poster, situation, path }: Run): string =>
  `#poster=${poster}&start=${situation}${path.length === 0 ? '' : `&path=${path.map(({ name }) => name).join('.')}`}`

/** Follows an address as far as it is valid. */
export function readRun(hash: string): Run {
  const given = new URLSearchParams(hash.slice(1))
  const poster = given.get('poster') ?? 'session'
  const runnablePoster = runnables.get(poster)
  if (runnablePoster === undefined)
    return {
      ...beginRun('session'),
      remark: `There is no runnable diagram “${poster}”. Choose one from the list.`,
    }
  const situation = given.get('start') ?? undefined
  if (situation !== undefined && !Object.hasOwn(runnablePoster.situations, situation))
    return {
      ...beginRun(poster),
      remark: `This diagram has no situation “${situation}”, so it starts in its first one.`,
    }
  const path: Move[] = []
  const run = { ...beginRun(poster, situation), path }
  for (const name of given.get('path')?.match(/[^.]+/g) ?? []) {
    const move = movesFrom(runnablePoster, stateAfter(run)).find((each) => each.name === name)
    if (move === undefined)
      return {
        ...run,
        remark: `Step ${path.length + 1} of the address, “${name}”, isn’t possible. The run stops before it.`,
      }
    path.push(move)
  }
  return run
}
