/** Writes a film's moment and the user's commands into the page's address, so that others see the same. */
import { chapters } from '../../film/chapters/index.js'
import type { Story } from '../../film/chapters/chapter.js'
import { type Intervention, Player } from '../../film/player.js'
import { openStory } from './open-story.js'

/** The current film: a chapter, or a file of the site. */
export interface Watched {
  readonly source: { readonly chapter: string } | { readonly file: string }
  readonly player: Player
}

/** `#chapter=write&at=7.5`, then `&did=3:crash 1;6.2:write 3`, and `&plays=yes` while it plays. */
export function writeWatched({ source, player }: Watched): string {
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
export async function readWatched(hash: string): Promise<Watched> {
  const fields = new URLSearchParams(hash.replace(/^#/, ''))
  const file = fields.get('file')
  if (file !== null) {
    const story = await openStory(file, fields.get('variant'))
    return { source: { file }, player: playerAt(story, () => story, fields) }
  }
  const chapter = chapters.find(({ id }) => id === fields.get('chapter')) ?? chapters[0]!
  return { source: { chapter: chapter.id }, player: playerAt(chapter.tell(), chapter.tell, fields) }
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
