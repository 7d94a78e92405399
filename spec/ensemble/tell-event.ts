/** Describes a server's event in words, such as "writes 2 to currentEpoch", for counterexamples and scenarios. */
import type { Disk, Packet } from '../broadcast/broadcast-types.js'
import { formatZxid } from '../broadcast/zxid.js'
import { isAfterEvent } from '../notation/after-events.js'
import type { Event, Server } from './ensemble-server.js'
import { formatMembers, formatPacket, formatTxns } from './format-ensemble.js'
import { serverName } from '../quorum/server-name.js'

/** Without the server's name. */
export function tellEvent(event: Event, before: Server, after: Server): string {
  const named = (sid: number): string => serverName(sid, before.peer.ensemble)
  if (isAfterEvent(event)) return `sees its timer fire (${event.type})`
  switch (event.type) {
    case 'WRITE':
    case 'LOG':
      return tellWrites(before.peer.disk, after.peer.disk) || tellRewrite(event.type, before)
    case 'SYNCHRONIZED':
      return `synchronizes ${named(event.to)}${event.fuzzy.length > 0 ? `, by a snapshot that caught write ${event.fuzzy.join(', ')}` : ''}`
    case 'PING_DUE':
      return `pings ${named(event.to)}`
    case 'CLOSED':
      return `finds the connection to ${named(event.from)} closed`
    case 'ELECTED':
      return `takes ${named(event.leader)} for its leader`
    case 'NEWER_MEMBERS':
      return `adopts the members ${formatMembers(event.members)}`
    case 'CRASH':
      return 'crashes'
    case 'START':
      return 'starts'
    case 'GIVE_UP':
      return 'gives up'
    case 'SNAPSHOT':
      return 'takes a snapshot'
    case 'DISK_ERROR':
      return "can't write to its log"
    case 'CLIENT':
      return `is asked for write ${event.request}`
    case 'RECONFIG':
      return `is asked for the members ${formatMembers(event.members)}`
    case 'FOLLOW':
    case 'LEAD':
    case 'LEFT':
      return event.type
    default: {
      const { from, ...packet } = event
      return `takes ${formatPacket(packet as Packet)} from ${named(from)}`
    }
  }
}

/** The new content of the disk, file by file; empty if there is none. */
function tellWrites(before: Disk, after: Disk): string {
  const told: string[] = []
  for (const file of ['acceptedEpoch', 'currentEpoch'] as const)
    if (after[file] !== before[file]) told.push(`writes ${after[file]} to ${file}`)
  if (after.snapshot !== before.snapshot && after.snapshot.zxid !== before.snapshot.zxid)
    told.push(`writes a snapshot of ${formatZxid(after.snapshot.zxid)}`)
  const added = after.log.filter((txn) => !before.log.includes(txn))
  if (added.length > 0) told.push(`writes ${formatTxns(added)} to its log`)
  // Log records that a snapshot covers are removed silently.
  const cut = before.log.filter(
    ({ zxid }) => zxid > after.snapshot.zxid && !after.log.some((txn) => txn.zxid === zxid),
  )
  if (cut.length > 0) told.push(`cuts ${formatTxns(cut)} from its log`)
  return told.join(' and ')
}

/** A write that doesn't change the disk. The state that waited for it shows the file. */
function tellRewrite(type: 'WRITE' | 'LOG', server: Server): string {
  const { acceptedEpoch, currentEpoch, snapshot } = server.peer.disk
  const state = type === 'WRITE' && 'state' in server ? server.state.split('.').at(-1) : undefined
  switch (state) {
    case 'acceptingEpoch':
      return `writes ${acceptedEpoch} to acceptedEpoch once more`
    case 'writingEpoch':
      return `writes ${currentEpoch} to currentEpoch once more`
    case 'savingSnapshot':
      return `writes a snapshot of ${formatZxid(snapshot.zxid)}${snapshot.zxid > 0 ? ' once more' : ''}`
    case 'truncating':
      return 'has nothing to cut from its log'
    default:
      return 'writes nothing new to its log'
  }
}
