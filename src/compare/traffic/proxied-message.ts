/** The messages between a client and a server that a proxy sees. */
import type {
  ConnectRequest,
  ConnectResponse,
  Notification,
  Reply,
  Request,
} from '../../../spec/vocabulary/index.js'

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
