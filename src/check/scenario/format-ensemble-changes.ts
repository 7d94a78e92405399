/** Formats what a step changed in an ensemble: one line for each server, then the world. */
import type { Packet } from '../../../spec/broadcast/broadcast-types.js'
import type { Server } from '../../../spec/ensemble/ensemble-server.js'
import { formatMembers, formatTxns } from '../../../spec/ensemble/format-ensemble.js'
import type { World } from '../../../spec/ensemble/ensemble-world.js'
import { showServer } from '../../../spec/ensemble/show-ensemble.js'
import { serverName } from '../../../spec/quorum/server-name.js'
import { formatValue } from '../../base/text/changed-part.js'
import { changesBetween as changesOfParts } from '../model/changes.js'
import type { NetworkState } from '../model/network.js'

export type EnsembleState = NetworkState<Server, Packet, World>

/** A server that changed, and its new state. */
export interface Change {
  readonly what: string
  readonly news: string
}

/** The changes of a step, in the order of the servers. */
export function changesBetween(before: EnsembleState, after: EnsembleState): readonly Change[] {
  const servers = after.locals.flatMap((server, process): Change[] => {
    const news = newsOf(before.locals[process]!, server)
    return news.length === 0
      ? []
      : [{ what: serverName(process + 1, server.peer.ensemble), news: news.join('; ') }]
  })
  return [...servers, ...learned(before.world, after.world)]
}

function newsOf(before: Server, after: Server): string[] {
  const name = 'server'
  const now = shown(after)
  const changes = changesOfParts({ [name]: shown(before) }, { [name]: now })
  return (
    changes
      // What goes with a role, or with a crash, needs no word.
      .filter(({ field = '' }) => before.life === after.life || field in now)
      .map(({ field, after: value }) => `${field} ${formatValue(value)}`)
  )
}

/** With the members that the server knows, if they can change. */
function shown(server: Server): ReturnType<typeof showServer> {
  const { version, pending, ...active } = server.peer.ensemble
  if (version === undefined) return showServer(server)
  const next = pending ? { 'pending members': formatMembers(pending) } : {}
  return { ...showServer(server), members: formatMembers(active), ...next }
}

function learned(before: World, after: World): readonly Change[] {
  const established = after.established
    .slice(before.established.length)
    .map(({ epoch, leader }) => `server ${leader} is established in epoch ${epoch}`)
  const committed = after.committed.slice(before.committed.length)
  const news = [...established, ...(committed.length === 0 ? [] : [`${formatTxns(committed)} is committed`])]
  return news.length === 0 ? [] : [{ what: 'ensemble', news: news.join('; ') }]
}
