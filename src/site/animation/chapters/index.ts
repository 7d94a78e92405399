/** All chapters of the site's animated tutorial, in reading order. */
import type { Chapter } from './chapter.js'
import { movingSession, oneWatch, permissions, versions } from './clients.js'
import { betterVote, firstElection, leaderFails } from './elections.js'
import { lostWrite } from './lost-write.js'
import { noAnswer } from './no-answer.js'
import { twoHolders } from './two-holders.js'
import { catchingUp, committedWrite } from './writes.js'

export const chapters: readonly Chapter[] = [
  firstElection,
  committedWrite,
  leaderFails,
  betterVote,
  noAnswer,
  catchingUp,
  movingSession,
  oneWatch,
  versions,
  permissions,
  twoHolders,
  lostWrite,
]
