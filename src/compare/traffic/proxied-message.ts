/** The messages between a client and a server that a proxy sees. */
import type {
  ConnectRequest,
  ConnectResponse,
  Notification,
  Reply,
  Request,
} from '../../../spec/vocabulary/index.js'
import { formatHex } from '../../core/tree/zxid.js'
import { formatRequest } from '../traces/format-request.js'
import { formatOutput } from '../traces/format-event.js'

export type ProxiedMessage =
  | { readonly type: 'connect'; readonly request: ConnectRequest }
  | { readonly type: 'connected'; readonly response: ConnectResponse }
  /** `request` is absent if the record is unreadable. */
  | { readonly type: 'request'; readonly xid: number; readonly opcode: number; readonly request?: Request }
  | { readonly type: 'reply'; readonly reply: Reply }
  | { readonly type: 'notification'; readonly notification: Notification }
  /** A four-letter word; text follows it. */
  | { readonly type: 'word'; readonly word: string }
  /** Bytes that are no frame or no expected record: nothing after them can be decoded. */
  | { readonly type: 'unreadable'; readonly from: Side; readonly why: string }
  | { readonly type: 'closed' }

export type Side = 'client' | 'server'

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
