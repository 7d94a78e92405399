/** The label below a server in the animations, which describes its current role. */
import type { ServerPicture } from './picture.js'

export function roleText(server: ServerPicture): string {
  const { name, role, epoch, leader, vote, isServing, isSilent, countdown: timeout } = server
  if (server.isDamaged === true) return `${roleText({ ...server, isDamaged: false })}, damaged`
  if (isSilent === true) return 'no network'
  if (timeout !== undefined) return role === 'leading' ? 'lacks a quorum' : 'hears nothing'
  const noVote = server.members?.split(' ').includes(name) === false ? ', no vote' : ''
  const whom = leader === null ? '' : ` ${leader + 1}`
  switch (role) {
    case 'down':
      return 'down'
    case 'looking':
      return vote === null ? 'looking' : `votes for ${vote}`
    case 'leading':
      if (!isServing) return 'starts to lead'
      return epoch === 0 ? 'serves' : `leads epoch ${epoch}${noVote}`
    case 'following':
      return `follows${whom}${noVote}`
    case 'observing':
      return `observes${whom}`
  }
}
