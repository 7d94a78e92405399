/** Builds an animation's captions for `player.ts`. Consecutive steps of one kind (a "passage") share a caption, which gets a reading time. */
import { tellBeginning, tellPassage } from './ensemble/tell-passage.js'
import { nameWrites } from './name-writes.js'
import type { Frame, Picture } from './picture.js'

/** Whether a scene tells a whole election in one caption, or each step in its own; by default each passage has one. */
export type Detail = 'brief' | 'steps'

/** No caption crosses the start of a section. */
export interface Section {
  /** Seconds from the start. */
  readonly from: number
  readonly detail?: Detail
}

/** A sentence, and the steps that it tells. */
export interface Caption {
  readonly text: string
  readonly rules: readonly string[]
  /** The numbers of its first and last frame. */
  readonly from: number
  readonly to: number
  /** A provisional caption for the first frames, while `text` isn't true yet, for example before anybody is elected. */
  readonly beginning?: Caption
}

/** What happens to servers and links from outside. It is never a later step of an earlier passage. */
const faults: ReadonlySet<string> = new Set(['crash', 'start', 'cut', 'heal', 'silence', 'hear'])
/** Passages that start a new episode, such as a crash. After one, passages that already had a caption get a new one. */
const causes: ReadonlySet<string> = new Set([...faults, 'asked', 'timeout', 'stopped', 'lost'])
/** The passages of an election, which a `brief` section merges into one caption. */
const ofRecovery: ReadonlySet<string> = new Set([
  'lost',
  'timeout',
  'votes',
  'elected',
  'joining',
  'epoch',
  'same data',
])

export function captionsOf(frames: readonly Frame[], sections: readonly Section[]): readonly Caption[] {
  const groups: { readonly id: string | undefined; readonly frames: Frame[] }[] = []
  /**
   * The passages that have a caption in this episode. Their later steps join the current caption, as minor steps (`aside`) do.
   */
  let told = new Set<string>()
  let section: Section | undefined
  for (const frame of frames) {
    const now = sections.findLast(({ from }) => from + 1e-6 < frame.at)
    const isNewSection = now !== section
    section = now
    const id = passageOf(frame, now?.detail)
    const group = groups.at(-1)
    const last = group?.frames.at(-1)
    const isLate = id !== undefined && (id === 'aside' || id === group?.id || told.has(id))
    if (!isNewSection && last !== undefined && last.text !== '' && (isLate || frame.text === last.text)) {
      group!.frames.push(frame)
      continue
    }
    if (id === undefined || causes.has(id) || isNewSection) told = new Set()
    if (id !== undefined && !faults.has(id)) told.add(id)
    // Its followers notice at once that a leader has stopped.
    if (id === 'stopped') told.add('lost')
    groups.push({ id, frames: [frame] })
  }
  let from = 0
  return groups.map(({ id, frames: told }): Caption => {
    const first = from
    from += told.length
    const before = frames[first - 1]?.picture ?? told[0]!.picture
    const caption = {
      text: withInherited(tellPassage(id, told, before), before, told.at(-1)!.picture),
      rules: [...new Set(told.flatMap(({ rules }) => rules))],
      from: first,
      to: from - 1,
    }
    const beginning = tellBeginning(id, told, before)
    return beginning === null
      ? caption
      : { ...caption, beginning: { ...caption, text: beginning.text, to: first + beginning.steps - 1 } }
  })
}

/** An epoch's beginning commits what earlier leaders left in the new leader's log. */
function withInherited(text: string, before: Picture, after: Picture): string {
  const writes = after.committed.filter((write) => !before.committed.includes(write))
  if (writes.length === 0 || !/Epoch \d+ begins/.test(text)) return text
  return after.reconfigs !== undefined
    ? `${text} This commits ${nameWrites(writes, after.reconfigs)}.`
    : `${text} This commits ${writes.length === 1 ? 'write' : 'writes'} ${writes.join(' and ')}.`
}

function passageOf({ passage }: Frame, detail: Detail | undefined): string | undefined {
  if (passage === undefined || detail === 'steps') return undefined
  return detail === 'brief' && ofRecovery.has(passage.id) ? 'recovery' : passage.id
}

const wordsPerSecond = 250 / 60
/** Seconds to look at the picture after the text. */
const look = 0.8

/** Seconds for which a text must be visible. */
export function readingTime(text: string): number {
  const words = text.split(/\s+/).filter((word) => word !== '').length
  return words === 0 ? 0 : words / wordsPerSecond + look
}
