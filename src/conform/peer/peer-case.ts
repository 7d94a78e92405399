/** The type of a peer case: what the other members of an ensemble do, and the rules that it tests. */
import { type PlayedCase, rulesOf } from '../suite/played-cases.js'
import type { Limit, Setup, Stage } from './stage.js'

export interface PeerCase extends PlayedCase, Setup {
  /** Throws `DeviationError` if the server violates a rule. */
  readonly play: (stage: Stage) => Promise<void>
}

/** Cases of a file by their names, which begin with their rules. */
export function peerCases(
  file: string,
  plays: Readonly<Record<string, Play | Awaiting>>,
  servers = 3,
  setup: Partial<Setup> = {},
): readonly PeerCase[] {
  return Object.entries(plays).map(([name, play]) => ({
    name,
    rules: rulesOf(name),
    file: `src/conform/peer/cases/${file}`,
    servers,
    ...setup,
    ...(typeof play === 'function' ? { play } : play),
  }))
}

type Play = PeerCase['play']
type Awaiting = Pick<PeerCase, 'awaited' | 'play'>

/** A case that waits for one of the server's limits to pass. */
export const awaiting = (limit: Limit, play: Play): Awaiting => ({ awaited: [limit], play })
