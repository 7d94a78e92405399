/** Opens the chapter or the file that an animation's address names. */
import { chapters } from '../../animation/chapters/index.js'
import { committedWrite } from '../../animation/chapters/writes.js'
import type { Story } from '../../animation/chapters/chapter.js'
import { playerAt } from '../../animation/player-address.js'
import { Player } from '../../animation/player.js'
import { counterexampleStory } from '../../animation/opened/counterexample-story.js'
import { postmortemStory } from '../../animation/opened/postmortem-story.js'
import { scenarioStory } from '../../animation/opened/scenario-story.js'
import { traceStory } from '../../animation/opened/trace-story.js'
import { loadOwnFiles, openFile } from '../explorer/own-files.js'
import { findVariant } from '../../explorer/shipped-variants.js'
import { detectKind } from '../../file-kind.js'
import { fetchOpened } from '../dom.js'
import { scenarioSource } from '../../scenario-links.js'

/** A chapter, or a file of the site. */
export interface CurrentAnimation {
  readonly source: { readonly chapter: string } | { readonly file: string }
  readonly player: Player
  /** Whether it greets a visitor who has chosen no animation. */
  readonly isOpening?: boolean
  /** The address that shows every value of a file. */
  readonly details?: string | undefined
  /** Why a file can't be played, or only in part. */
  readonly remark?: string
}

/** Throws an Error for a file or a command that can't be played. */
export async function readWatched(hash: string): Promise<CurrentAnimation> {
  const fields = new URLSearchParams(hash.replace(/^#/, ''))
  const file = fields.get('file')
  if (file !== null) {
    const variant = fields.get('variant')
    await loadOwnFiles(null, variant)
    const { story, ...about } = await openStory(file)
    return {
      source: { file, ...(variant === null ? {} : { variant }) },
      player: playerAt(story, fields),
      ...about,
    }
  }
  if (!fields.has('chapter') && !fields.has('at')) return openingAnimation()
  const chapter = chapters.find(({ id }) => id === fields.get('chapter')) ?? chapters[0]!
  return { source: { chapter: chapter.id }, player: playerAt(chapter.tell(), fields) }
}

/** A visitor first sees a working ensemble in the middle of a write. It stands still for those who prefer reduced motion. */
function openingAnimation(): CurrentAnimation {
  const player = new Player(committedWrite.tell())
  const { sentAt, endsAt = sentAt } = player.story.maker.animation.flights.find(({ label }) =>
    label.startsWith('PROPOSAL'),
  )!
  player.seek(sentAt + (endsAt - sentAt) / 3)
  if (!matchMedia('(prefers-reduced-motion: reduce)').matches) player.play()
  return { source: { chapter: committedWrite.id }, player, isOpening: true }
}

type OpenedStory = Pick<CurrentAnimation, 'details' | 'remark'> & { readonly story: Story }

/** Opens a file of the site, or of the command line. Throws an Error for a missing or invalid one. */
async function openStory(file: string): Promise<OpenedStory> {
  const text = await fetchOpened(file)
  const name = encodeURIComponent(file)
  const kind = detectKind(text, file)
  if (kind === 'trace')
    return { ...(await openTrace(text)), details: `explorer.html?tab=play-trace#file=${name}` }
  if (kind === 'post-mortem') return { story: postmortemStory(text), details: `opened/${name}` }
  if (kind === 'scenario')
    return { story: scenarioStory(text, file), details: scenarioSource(file) ?? `opened/${name}` }
  const { counterexample, setup, verdict, words, remark } = await openFile(text, file)
  if (remark !== undefined) throw new Error(`${remark} ${words}`)
  const details = `explorer.html#file=${name}${setup.variant ? `&variant=${encodeURIComponent(setup.variant)}` : ''}`
  const story = counterexampleStory(counterexample, findVariant(setup.variant), /^# (.*)$/m.exec(text)?.[1])
  // The explorer lists the steps of a model that has no animation.
  if (story === null) return new Promise(() => location.replace(details))
  if (verdict !== 'undecided') return { story, details }
  const scenes = story.scenes.with(-1, { ...story.scenes.at(-1)!, outcome: words })
  return { story: { ...story, scenes }, details, remark: words }
}

/** The validator of traces is large, so it is loaded on demand. */
async function openTrace(text: string): Promise<OpenedStory> {
  await import('../trace/buffer-here.js')
  const { playTrace } = await import('../../trace/played-trace.js')
  const { events, rejection, unread } = playTrace(text)
  if (events.length === 0 && unread !== null) throw new Error(unread)
  const story = traceStory(events, rejection ?? null)
  return unread === null ? { story } : { story, remark: `This is only a part of the trace: ${unread}` }
}
