/** Encodes a player's moment and the user's commands in a URL's fragment, and restores them. */
import type { Story } from './chapters/chapter.js'
import { type Intervention, Player } from './player.js'

/** `#chapter=write&at=7.5`, then `&did=3:crash 1;6.2:write 3`, and `&plays=yes` while it plays. */
export function writeAddress(source: Readonly<Record<string, string>>, player: Player): string {
  const fields = new URLSearchParams(source)
  if (player.isOwn)
    fields.set('did', player.interventions.map(({ command, at }) => `${at}:${command}`).join(';'))
  fields.set('at', String(player.moment))
  if (player.isPlaying) fields.set('plays', 'yes')
  return `#${fields.toString()}`
}

/** Links of the guides have `&scene=2` instead of a moment. Throws an Error for an impossible command. */
export function playerAt(story: Story, fields: URLSearchParams): Player {
  const player = new Player(story)
  const scene = Number(fields.get('scene')) - 1
  const at = Number(fields.get('at') ?? (scene in story.scenes ? player.startOf(scene) : 0))
  const did = (fields.get('did') ?? '').split(';').flatMap((text): Intervention[] => {
    const [, moment, command = ''] = /^([\d.]+):(.+)$/.exec(text) ?? []
    return moment === undefined ? [] : [{ at: Number(moment), command }]
  })
  player.repeat(did, at || 0)
  player.isPlaying = fields.get('plays') === 'yes'
  return player
}
