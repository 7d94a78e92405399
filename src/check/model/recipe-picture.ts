/** The view model from which the site draws a state of a recipe (a client-side algorithm such as a lock): clients, znodes, messages. */

export interface RecipePicture {
  /** The id of the machine that each client runs. */
  readonly machine: string
  readonly clients: readonly PicturedClient[]
  readonly znodes: readonly PicturedZnode[]
  /** What the last step sent between a client and the service; null for nothing. */
  readonly exchange: Exchange | null
}

export interface PicturedClient {
  readonly name: string
  /** The path of its machine's state: `acquiring.looking`. */
  readonly state: string
  /** Its session has ended, and it doesn't know. */
  readonly isOver: boolean
  /** The request that is in flight; null for none. */
  readonly asks: string | null
  readonly variables: Readonly<Record<string, string>>
}

export interface PicturedZnode {
  readonly path: string
  readonly data: string
  /** Whose session it belongs to; null if it belongs to none. */
  readonly owner: string | null
  /** It exists no more. Clients whose server is behind may still see it. */
  readonly isGone: boolean
  /** What clients whose server is behind may see instead. */
  readonly older: readonly OlderView[]
}

export interface OlderView {
  readonly clients: readonly string[]
  /** The data; null if they see no such znode. */
  readonly data: string | null
}

export interface Exchange {
  /** The client's index. */
  readonly client: number
  readonly request: ExchangedMessage | null
  readonly answer: ExchangedMessage | null
}

export interface ExchangedMessage {
  readonly text: string
  readonly isLost: boolean
}
