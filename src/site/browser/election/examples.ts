/** The worked examples of the election's rules, as commands to the servers. */
import { startOf, type Walked } from '../explorer/walked-path.js'
import { type Candidate, electionOf, having } from './election-setup.js'
import { doTo, runElection } from './run-election.js'

export interface Example {
  readonly title: string
  readonly about: string
  readonly candidates: readonly Candidate[]
  /** Servers that start or crash together, by sid. The election then runs until nothing more happens. */
  readonly done: readonly (readonly ['start' | 'crash', ...sids: number[]])[]
}

export const examples: readonly Example[] = [
  {
    title: 'Two of three start empty',
    about:
      'Neither has data, so the larger sid decides: server 1 votes (1, 0), and changes to (2, 0). Two of three are a quorum, and 2 leads. Server 3 starts later, and follows.',
    candidates: [0, 0, 0].map(having),
    done: [
      ['start', 1, 2],
      ['start', 3],
    ],
  },
  {
    title: 'Five servers, and the leader fails',
    about:
      'Server 2 leads. Then 1 and 2 crash. Servers 3, 4 and 5 vote (3, 9), (4, 8) and (5, 8): the largest zxid wins, whatever the sid.',
    candidates: [9, 9, 9, 8, 8].map(having),
    done: [
      ['start', 1, 2, 4],
      ['start', 3, 5],
      ['crash', 1, 2],
    ],
  },
]

export function playExample({ candidates, done }: Example): Walked {
  return done.reduce(
    (walked, [type, ...sids]) => runElection(sids.reduce((path, sid) => doTo(path, type, sid - 1), walked)),
    startOf(electionOf(candidates)),
  )
}
