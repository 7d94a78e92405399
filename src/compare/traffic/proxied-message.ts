/** Formats the messages between a client and a server that a proxy sees. */
import { formatHex } from '../../core/tree/zxid.js'
import { formatRequest } from '../traces/format-request.js'
import { formatOutput } from '../traces/format-event.js'
import type { ProxiedMessage } from '../../server/trace/client-input.js'

/** Formats a message on one line: `>` from the client, `<` from the server. */
export function formatMessage(message: ProxiedMessage): string {
  switch (message.type) {
    case 'connect': {
      const { sessionId, timeOut, lastZxidSeen } = message.request
      const session = sessionId === 0n ? 'a new session' : `session ${formatHex(sessionId)}`
      return `> connects to ${session}, timeout ${timeOut}, last zxid ${formatHex(lastZxidSeen)}`
    }
    case 'request': {
      const { xid, opcode, request } = message
      if (request === undefined) return `> xid ${xid}: type ${opcode}, which can't be read`
      return `> xid ${xid}: ${formatRequest(request)}`
    }
    case 'connected':
    case 'reply':
    case 'notification':
      return `< ${formatOutput({ connection: 0, ...message }).replace('connection 0: ', '')}`
    case 'word':
      return `> ${message.word}`
    case 'unreadable':
      return `${message.from === 'client' ? '>' : '<'} not ZooKeeper's protocol, forwarded unread: ${message.why}`
    case 'closed':
      return 'closed'
  }
}
