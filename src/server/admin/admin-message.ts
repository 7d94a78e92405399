/** Requests and responses of the admin server. */
import type { Id } from '../../../spec/vocabulary/index.js'

export interface AdminRequest {
  readonly method: string
  /** Path and query, as the client sent them. */
  readonly url: string
  /** By lowercase name. */
  readonly headers: Readonly<Record<string, string | undefined>>
  /** The client's address, as Java prints it. */
  readonly address: string
  /** Whether it arrived on the loopback interface. */
  readonly isLocal: boolean
  /** The identities of the client's certificate. */
  readonly identities: readonly Id[]
  readonly body: AsyncIterable<Uint8Array>
}

export interface AdminResponse {
  readonly status: number
  readonly type: string
  readonly headers?: Readonly<Record<string, string>>
  /** Text, the path of a file, or text that is computed while it is sent. */
  readonly body: string | { readonly file: string } | { readonly chunks: Iterable<string> }
}

export const plainText = (status: number, body: string): AdminResponse => ({
  status,
  type: 'text/plain; charset=utf-8',
  body: `${body}\n`,
})
