/** All posters, by name. */
import { machines } from '../machines.js'
import { machinePoster } from './machine-poster.js'
import { pairPoster, type PairWords } from './pair-poster.js'
import type { PosterWords } from './poster-words.js'
import { broadcastRows, followerWords, leaderWords } from './words/broadcast-words.js'
import { clientWords } from './words/client-words.js'
import {
  aclWords,
  authenticationWords,
  localSessionWords,
  tlsWords,
  treeWords,
  wireWords,
} from './words/connection-words.js'
import {
  answersWords,
  electionWords,
  learnerHandlerWords,
  restorationWords,
  serverWords,
} from './words/election-words.js'
import {
  barrierWords,
  counterWords,
  lockWords,
  membershipWords,
  queueWords,
  semaphoreWords,
  topicWords,
  valueWords,
} from './words/recipe-words.js'
import { sessionWords } from './words/session-words.js'
import { watcherWords } from './words/watcher-words.js'

/** The words for the spec's machines, by machine. */
export const posterWords: Readonly<Record<string, PosterWords>> = {
  client: clientWords,
  session: sessionWords,
  localSession: localSessionWords,
  watcher: watcherWords,
  wire: wireWords,
  tls: tlsWords,
  authentication: authenticationWords,
  acl: aclWords,
  tree: treeWords,
  election: electionWords,
  server: serverWords,
  'learner-handler': learnerHandlerWords,
  restoration: restorationWords,
  answers: answersWords,
  lock: lockWords,
  semaphore: semaphoreWords,
  membership: membershipWords,
  barrier: barrierWords,
  queue: queueWords,
  topic: topicWords,
  counter: counterWords,
  value: valueWords,
}

/** The leader and its followers are one poster: each waits for the other. */
export const broadcastPair: PairWords = {
  title: 'How a leader and its followers agree',
  rows: broadcastRows,
  left: leaderWords,
  right: followerWords,
}

/** The file of a machine's poster. The leader's shows its followers, too. */
export function posterFileOf(id: string): string | undefined {
  if (id === 'leader' || id === 'follower') return pairFile
  return id in posterWords ? `poster-${id}.svg` : undefined
}
const pairFile = 'poster-leader-and-follower.svg'

interface PosterFile {
  readonly name: string
  readonly text: string
}

/** The posters as SVG files: `poster-client.svg`. */
export async function drawPosters(): Promise<readonly PosterFile[]> {
  const files: PosterFile[] = [{ name: pairFile, text: drawPair() }]
  for (const [id, words] of Object.entries(posterWords))
    files.push({ name: posterFileOf(id)!, text: await machinePoster(machineCalled(id), words) })
  return files
}

export const drawPair = (): string =>
  pairPoster({ left: machineCalled('leader'), right: machineCalled('follower') }, broadcastPair)

/** A machine of the spec. */
export function machineCalled(id: string) {
  const found = machines.find(({ layer, machine }) => layer === 'spec' && machine.id === id)
  if (found === undefined) throw new Error(`the spec has no machine ${id}`)
  return found.machine
}
