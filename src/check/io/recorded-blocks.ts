/** The blocks of a variant's source that have run in this thread. `mark-blocks.ts` makes the source call {@link recordBlock}. */

/** A module whose URL ends with this is a copy that records its blocks. */
export const recordingQuery = '?blocks'

/** The blocks of the code that loads the variant and builds its machines. It runs only once, but counts for every run. */
const ofBuilding = new Map<string, boolean>()

/** Whether each block has run. A block is listed only if the code before it has run, so that a skipped branch counts once. */
let blocks = ofBuilding

export function recordBlock(place: string, next: readonly string[]): void {
  if (blocks.get(place)) return
  blocks.set(place, true)
  for (const each of next) if (!blocks.has(each)) blocks.set(each, false)
}

/** To be called before a variant is loaded, or its machines are built. */
export function recordBuilding(): void {
  blocks = ofBuilding
}

/** Forgets the earlier runs. The returned map fills as the variant runs. */
export const restartRecording = (): ReadonlyMap<string, boolean> => (blocks = new Map(ofBuilding))
