import type { PosterWords } from '../poster-words.js'

export const sessionWords: PosterWords = {
  title: 'A session, as its server sees it',
  colour: 'client',
  states: {
    opening: 'being written to disk by a quorum',
    attached: 'a client is connected; each request or ping restarts the timeout',
    detached: 'no connection; the timeout runs',
    closing: 'its end is decided; nothing saves it',
    ended: 'its ephemeral znodes are deleted',
  },
  normal: {
    'opening → attached': 'a quorum has the new session on disk',
    'attached → closing': 'the client closes it, or the leader expires it after a timeout of silence',
    'closing → ended': 'a quorum has its end on disk',
  },
  other: {
    'detached → attached': 'the client reconnects to any server within the timeout, with its password',
  },
  errors: {
    'opening → detached': 'the client has gone meanwhile',
    'attached → detached': 'the connection breaks',
    'detached → closing': 'the timeout is over: the leader expires the session',
  },
}
