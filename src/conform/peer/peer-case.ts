/** The type of a peer case: what the other members of an ensemble do, and the rules that it tests. */
import { type PlayedCase, rulesOf } from '../suite/played-cases.js'
import type { Setup, Stage } from './stage.js'

export interface PeerCase extends PlayedCase, Setup {
  /** Throws `DeviationError` if the server violates a rule. */
  readonly play: (stage: Stage) => Promise<void>
}

/** The rules about timeouts between servers. */
const timed: readonly string[] = ['ELECTION-79', 'BROADCAST-60', 'BROADCAST-62']

/** Cases of a file by their names, which begin with their rules. */
export function peerCases(
  file: string,
  plays: Readonly<Record<string, PeerCase['play']>>,
  servers = 3,
  setup: Partial<Setup> = {},
): readonly PeerCase[] {
  return Object.entries(plays).map(([name, play]) => {
    const rules = rulesOf(name)
    return {
      name,
      rules,
      file: `src/conform/peer/cases/${file}`,
      servers,
      isTimed: timed.some((rule) => rules.includes(rule)),
      ...setup,
      play,
    }
  })
}
