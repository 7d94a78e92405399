/** Tells the operator why a server keeps out of an election, or waits for further votes, and how to go on. */
import { shellWord } from '../../base/text/shell-word.js'
import { type OwnHistory, unknownZxid } from '../../core/election/vote.js'
import type { ServerConfig } from '../config/config.js'
import { formatVoters, hasSameVotes } from '../config/ensemble-config.js'
import { declarationIn } from '../storage/declared-new.js'
import type { Configuration } from './configuration.js'

/** Returns no text for a server that takes part as usual. */
export function explainAbstention(
  { zxid }: OwnHistory,
  { dataDir }: Pick<ServerConfig, 'dataDir'>,
): readonly string[] {
  if (zxid !== unknownZxid) return []
  return [
    "this server is empty, so it may have lost writes that it acknowledged, and doesn't vote until a leader has sent it the data (ELECTION-22). " +
      'Start the other servers that have data. If this server is new, or if you accept the loss of writes that the running servers lack, ' +
      `run \`touch ${shellWord(declarationIn(dataDir))}\`, and restart it`,
  ]
}

/** Returns no text for a server whose list is that of its last leader. */
export function explainPreviousLists({ active, previous, howToChoose }: Configuration): readonly string[] {
  const others = previous.filter((list) => !hasSameVotes(list, active))
  if (others.length === 0) return []
  return [
    `this server lists the voters ${formatVoters(active)}, but its last leader counted by another list, of the voters ${others.map(formatVoters).join(' and of ')}. ` +
      'Those may have newer data, so a leader needs a quorum of both lists (HISTORY-31), and only servers in the new list count. ' +
      `Start them, or change the members in smaller steps. If they are lost for good, stop this server, ${howToChoose}`,
  ]
}
