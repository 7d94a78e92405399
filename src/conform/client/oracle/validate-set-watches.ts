/**
 * A check of the client suite's test oracle: each `setWatches` must match earlier traffic (WATCHER-60). `validate-events.ts`
 * finds omitted watches.
 *
 * A conversation is the traffic of one connection. `reaching` lists the changes that fire each kind of watch. `finding` takes the
 * rule, a code, what was found, and what is allowed.
 */
import { EventType, type Reply, type Request } from '../../../../spec/vocabulary/index.js'
import { reaching, type WatchKind } from '../../../../spec/watcher/watch-life-machine.js'
import { nameOf } from '../../../compare/traces/format-event.js'
import { formatHex } from '../../../core/tree/zxid.js'
import { clipped } from '../transcript.js'
import { reportedBy } from './changes.js'
import { type Check, finding } from './finding.js'
import type { Conversation } from './history.js'
import { isOneTime, kindSetBy } from './watches.js'
import { masked } from '../../suite/oracle/failure-code.js'

const kinds = Object.keys(reaching) as readonly WatchKind[]

export const validateSetWatches: Check = (history) => {
  /** The watches that the client can still have, each as its kind and path. */
  const held = new Set<string>()
  for (const conversation of history.conversations) {
    const where = `setWatches on connection ${conversation.connection.number}`
    const setOnThisConnection = new Set(
      conversation.exchanges.flatMap(({ request, reply }) => watchSetBy(request, reply)),
    )
    for (const { request } of conversation.exchanges) {
      if (!('relativeZxid' in request)) continue
      const entries = entriesOf(request)
      const { min, max } = history.seenBefore(conversation)
      const { relativeZxid } = request
      // The server compares only data and child watches with `relativeZxid`. It must be a zxid that the client can have seen
      // last.
      const isUsed = entries.some(([kind]) => kind === 'data' || kind === 'child')
      if (isUsed && (relativeZxid < min || relativeZxid > max)) {
        const effect = relativeZxid < min ? 'watches fire without a change' : 'changes are missed'
        const seen = formatHex(relativeZxid < min ? min : max)
        return finding(
          'WATCHER-60',
          `relative-zxid-${relativeZxid < min ? 'behind' : 'ahead'}`,
          `${where} has relativeZxid ${formatHex(relativeZxid)}, so ${effect}`,
          `${seen}, the last zxid that the client has seen`,
        )
      }
      for (const [kind, path] of entries) {
        if (held.has(`${kind} ${path}`) || setOnThisConnection.has(`${kind} ${path}`)) continue
        const isUnrooted =
          history.recording.chroot !== '' && !`${path}/`.startsWith(`${history.recording.chroot}/`)
        const right = kinds.find((each) => held.has(`${each} ${path}`))
        return finding(
          isUnrooted ? 'CLIENT-49' : 'WATCHER-60',
          `wrong-watch ${masked(path)} ${kind} ${right ?? 'none'}`,
          `${where} has ${clipped(path)} among the ${kind} watches`,
          right ? `it is among the ${right} watches` : 'only the watches that the client still waits for',
        )
      }
    }
    updateHeld(conversation, held)
  }
  return undefined
}

function entriesOf(
  request: Extract<Request, { readonly relativeZxid: bigint }>,
): readonly (readonly [WatchKind, string])[] {
  const lists = {
    data: request.dataWatches,
    exist: request.existWatches,
    child: request.childWatches,
    persistent: request.op === 'setWatches2' ? request.persistentWatches : [],
    recursive: request.op === 'setWatches2' ? request.persistentRecursiveWatches : [],
  }
  return kinds.flatMap((kind) => lists[kind].map((path) => [kind, path] as const))
}

function watchSetBy(request: Request, reply: Reply | undefined): readonly string[] {
  // A client can list a persistent watch as soon as it has asked for it.
  const kind = reply || request.op === 'addWatch' ? kindSetBy(request, reply?.err ?? 0) : undefined
  return kind && 'path' in request ? [`${kind} ${request.path}`] : []
}

/**
 * Adds each watch whose reply the client may have read. Removes one only if the client has certainly read its event or removal.
 */
function updateHeld({ frames, readUntil }: Conversation, held: Set<string>): void {
  for (const { message, answered, isLost, at } of frames) {
    const asked = answered?.message ?? message
    const request = asked.type === 'request' ? asked.request : undefined
    const reply = message.type === 'reply' && !isLost ? message.reply : undefined
    if (request) for (const watch of watchSetBy(request, reply)) held.add(watch)
    if (isLost || at > readUntil) continue
    if (request?.op === 'removeWatches' && reply?.err === 0)
      for (const kind of kinds) held.delete(`${kind} ${request.path}`)
    if (message.type !== 'notification') continue
    const { type, path } = message.notification.event
    const change = reportedBy.get(nameOf(EventType, type))!
    for (const kind of kinds)
      if (isOneTime(kind) && reaching[kind].includes(change)) held.delete(`${kind} ${path}`)
  }
}
