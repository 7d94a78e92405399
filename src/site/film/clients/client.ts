/** The state of a client in a film. */
import type { SessionId } from '../../../../spec/vocabulary/index.js'
import type { ClientMood } from '../picture.js'

export interface Client {
  readonly name: string
  session: SessionId
  /** Null while it is not connected. */
  connection: number | null
  /** The server that it is connected to, from 0. */
  server: number
  /** It connects again by itself: it lost its server, not its network. */
  comesBack: boolean
  says: string
  mood: ClientMood
}
