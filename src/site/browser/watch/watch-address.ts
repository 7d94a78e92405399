/** Deep links for the animations: encodes the chapter or file, the time and the user's commands in the URL, and restores them. */
import { chapters } from '../../animation/chapters/index.js'
import { committedWrite } from '../../animation/chapters/writes.js'
import type { Story } from '../../animation/chapters/chapter.js'
import { type Intervention, Player } from '../../animation/player.js'
import { counterexampleStory } from '../../animation/opened/counterexample-story.js'
import { isPostmortem, postmortemStory } from '../../animation/opened/postmortem-story.js'
import { scenarioStory } from '../../animation/opened/scenario-story.js'
import { traceStory } from '../../animation/opened/trace-story.js'
import { openServed } from '../explorer/open-file.js'
import { loadVariant } from '../explorer/own-variant.js'
import { variants } from '../explorer/shipped-variants.js'

/** A chapter, or a file of the site. */
export interface CurrentAnimation {
  readonly source: { readonly chapter: string } | { readonly file: string }
  readonly player: Player
  /** Whether it greets a visitor who has chosen no animation. */
  readonly isOpening?: boolean
}

/** `#chapter=write&at=7.5`, then `&did=3:crash 1;6.2:write 3`, and `&plays=yes` while it plays. */
export function writeWatched({ source, player }: CurrentAnimation): string {
  const { intervention, time } = player
  const fields = new URLSearchParams(source)
  if (intervention !== null) {
    fields.set('did', intervention.did.map(({ command, at }) => `${at}:${command}`).join(';'))
  }
  // Rounded up, so that the step of this moment is included.
  if (time > 0) fields.set('at', (Math.ceil(time * 100) / 100).toFixed(2))
  if (player.isPlaying) fields.set('plays', 'yes')
  return `#${fields.toString()}`
}

/** Links of the guides have `&scene=2` instead of a moment. Ignores invalid fields. Throws an Error for a file that can't be opened. */
export async function readWatched(hash: string): Promise<CurrentAnimation> {
  const fields = new URLSearchParams(hash.replace(/^#/, ''))
  const file = fields.get('file')
  if (file !== null) {
    const story = await openStory(file, fields.get('variant'))
    return { source: { file }, player: playerAt(story, () => story, fields) }
  }
  if (!fields.has('chapter') && !fields.has('at')) return openingAnimation()
  const chapter = chapters.find(({ id }) => id === fields.get('chapter')) ?? chapters[0]!
  return { source: { chapter: chapter.id }, player: playerAt(chapter.tell(), chapter.tell, fields) }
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

function playerAt(story: Story, again: () => Story, fields: URLSearchParams): Player {
  const player = new Player(story)
  const scene = Number(fields.get('scene')) - 1
  const at = Number(fields.get('at') ?? (scene in story.scenes ? player.startOf(scene) : 0))
  const until = at >= 0 && at < 3600 ? at : 0
  const did = (fields.get('did') ?? '').split(';').flatMap((text): Intervention[] => {
    const [, moment, command = ''] = /^([\d.]+):(.+)$/.exec(text) ?? []
    return moment === undefined ? [] : [{ at: Number(moment), command }]
  })
  try {
    if (did.length > 0) player.repeat(did, until)
    else player.seek(until)
    if (fields.get('plays') === 'yes') player.play()
    return player
  } catch {
    return new Player(again())
  }
}

/**
 * Opens a counterexample, a trace or a post-mortem of the site, or of the command line.
 * Throws an Error for a missing or invalid file.
 */
async function openStory(file: string, variant: string | null): Promise<Story> {
  await loadVariant(variant)
  const answer = await fetch(`opened/${encodeURIComponent(file)}`)
  if (!answer.ok) throw new Error(`there is no file ${file} here`)
  const text = await answer.text()
  if (isTrace(text)) return openTrace(text)
  if (isPostmortem(text)) return postmortemStory(text)
  if (isScenario(text)) return scenarioStory(text, file)
  const { counterexample, setup } = await openServed(text, file)
  const variantHere = setup.variant === null ? undefined : variants.get(setup.variant)
  return counterexampleStory(counterexample, variantHere, /^# (.*)$/m.exec(text)?.[1])
}

const isTrace = (text: string): boolean => /^\s*\{"seq":/.test(text)

/** Counterexamples name their model, or are JSON. */
const isScenario = (text: string): boolean => !/^(\s*\{|model )/m.test(text)

/** The validator of traces is large, so it is loaded on demand. */
async function openTrace(text: string): Promise<Story> {
  await import('../trace/buffer-here.js')
  const { playTrace } = await import('../trace/played-trace.js')
  const { events, rejection, unread } = playTrace(text)
  if (events.length === 0 && unread !== null) throw new Error(unread)
  const recorded = events.map(({ event, rules, tree, isHighlight }) => ({
    event,
    rules,
    isHighlight,
    tree: tree ?? new Map(),
  }))
  return traceStory(recorded, rejection ?? null)
}
