/** Encodes and parses the path through an interactive state diagram as a URL fragment: `#poster=session&start=usual&path=CREATED.DISCONNECT`. */
import { type Move, movesFrom, startIn } from './moves.js'
import type { RunState } from './runnable.js'
import { runnables } from './runnables.js'

export interface Run {
  readonly fullDiagram: string
  readonly situation: string
  readonly start: RunState
  readonly path: readonly Move[]
  /** What was wrong with its address, or why it has started again. */
  readonly remark?: string
}

export const stateAfter = ({ start, path }: Run): RunState => path.at(-1)?.after ?? start

export function beginRun(fullDiagram: string, chosen?: string): Run {
  const runnableDiagram = runnables.get(fullDiagram)!
  const situation = chosen ?? Object.keys(runnableDiagram.situations)[0]!
  return {
    fullDiagram,
    situation,
    start: startIn(runnableDiagram, runnableDiagram.situations[situation]!),
    path: [],
  }
}

export const writeRun = ({ fullDiagram, situation, path }: Run): string =>
  `#poster=${fullDiagram}&start=${situation}${path.length === 0 ? '' : `&path=${path.map(({ name }) => name).join('.')}`}`

/** Follows an address as far as it is valid. */
export function readRun(hash: string): Run {
  const given = new URLSearchParams(hash.slice(1))
  const fullDiagram = given.get('poster') ?? 'session'
  const runnableDiagram = runnables.get(fullDiagram)
  if (runnableDiagram === undefined)
    return {
      ...beginRun('session'),
      remark: `There is no runnable diagram “${fullDiagram}”. Choose one from the list.`,
    }
  const situation = given.get('start') ?? undefined
  if (situation !== undefined && !Object.hasOwn(runnableDiagram.situations, situation))
    return {
      ...beginRun(fullDiagram),
      remark: `This diagram has no situation “${situation}”, so it starts in its first one.`,
    }
  const path: Move[] = []
  const run = { ...beginRun(fullDiagram, situation), path }
  for (const name of given.get('path')?.match(/[^.]+/g) ?? []) {
    const move = movesFrom(runnableDiagram, stateAfter(run)).find((each) => each.name === name)
    if (move === undefined)
      return {
        ...run,
        remark: `Step ${path.length + 1} of the address, “${name}”, isn’t possible. The run stops before it.`,
      }
    path.push(move)
  }
  return run
}
