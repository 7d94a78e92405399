/** Tells the operator why a server keeps out of an election to protect data, and how to go on. */
import { formatPath } from '../../base/text/format-path.js'
import { shellWord } from '../../base/text/shell-word.js'
import { type OwnHistory, unknownZxid } from '../../core/election/vote.js'
import { formatHex } from '../../core/tree/zxid.js'
import type { Notification } from '../../core/wire/peer/notification.js'
import type { ServerConfig } from '../config/config.js'
import { declarationIn } from '../storage/declared-new.js'
import { foldersOf } from '../storage/folders.js'

/** Returns no text for a server that takes part as usual. @param heard the last notification of each other server */
export function explainAbstention(
  { origin, zxid }: OwnHistory,
  heard: readonly Notification[],
  { dataDir, dataLogDir }: Pick<ServerConfig, 'dataDir' | 'dataLogDir'>,
): readonly string[] {
  if (zxid === unknownZxid)
    return [
      "this server is empty, so it may have lost writes that it acknowledged, and doesn't vote until a leader has sent it the data (ELECTION-22). " +
        'Start the other servers that have data. If this server is new, or if you accept the loss of writes that the running servers lack, ' +
        `run \`touch ${shellWord(declarationIn(dataDir))}\`, and restart it`,
    ]
  const isForeign = (vote: Notification) => vote.zxid !== zxid && (vote.peerEpoch > 0n || vote.zxid > zxid)
  if (origin !== 'standalone' || !heard.some(isForeign)) return []
  const folders = [...new Set(Object.values(foldersOf(dataDir, dataLogDir)))].map(formatPath)
  return [
    `this server has the writes of a standalone server up to zxid ${formatHex(zxid)}, and doesn't follow a leader that was elected with other data (ELECTION-29). ` +
      "To keep this server's data, stop the others, move their version-2 directories away, and start them one at a time. " +
      `To keep theirs, stop this server, move ${folders.join(' and ')} away, and start it again`,
  ]
}
