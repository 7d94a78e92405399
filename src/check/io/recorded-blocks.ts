/** The blocks of a variant's source that have run in this thread. `mark-blocks.ts` makes the source call {@link recordBlock}. */

/** A module whose URL ends with this is a copy that records its blocks. */
export const recordingQuery = '?blocks'

/** Whether each block has run. A block is listed only if the code before it has run, so that a skipped branch counts once. */
const blocks = new Map<string, boolean>()

export function recordBlock(place: string, next: readonly string[]): void {
  if (blocks.get(place)) return
  blocks.set(place, true)
  for (const each of next) if (!blocks.has(each)) blocks.set(each, false)
}

/** Forgets the earlier runs, and the code that built the machines. The returned map fills as the variant runs. */
export function restartRecording(): ReadonlyMap<string, boolean> {
  blocks.clear()
  return blocks
}
