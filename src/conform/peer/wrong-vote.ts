/** Asserts the fields of an election vote in `zoospec conform peer`. Most cases depend on correct votes, so a mismatch ends the run. */
import { formatHex } from '../../core/tree/zxid.js'
import { DeviationError } from '../suite/oracle/deviation.js'
import type { Vote } from './scripted-voter.js'
import { describeVote } from './transcript.js'

const fields = ['state', 'leader', 'peerEpoch', 'zxid', 'round'] as const

const minLong = -(2n ** 63n)

const shown = (value: string | bigint): string => (typeof value === 'string' ? value : formatHex(value))

/** For example `zxid is 0x0, not 0x100000002`. */
export function differences(found: Vote, wanted: Vote): string {
  return wrongFields(found, wanted)
    .map((field) => `${field} is ${shown(found[field])}, not ${shown(wanted[field])}`)
    .join(', and ')
}

/** @param which names the vote in reports @throws DeviationError with a cause that ends the run */
export function checkVote(rule: string, which: string, found: Vote, wanted: Vote): void {
  const wrong = wrongFields(found, wanted)
  if (wrong.length === 0) return
  const cause = `wrong in ${which}: ${wrong.join(', ')}`
  throw new DeviationError(
    rule,
    voteCode(found, wanted),
    `in ${which}, ${differences(found, wanted)}`,
    [describeVote(wanted)],
    cause,
  )
}

/** The first vote of a new server is always the same. */
export function checkFirstVote(sid: number, found: Vote, isObserver = false): void {
  const wanted = { state: 'LOOKING', leader: BigInt(sid), zxid: 0n, peerEpoch: 0n, round: 1n } as const
  if (!isObserver) return checkVote('ELECTION-73', 'the first vote of a new server', found, wanted)
  // This mistake concerns observers only, so the other cases are run.
  const nobody = { ...wanted, leader: minLong, zxid: minLong, peerEpoch: minLong }
  const wrong = differences(found, nobody)
  if (wrong !== '')
    throw new DeviationError('ELECTION-21', voteCode(found, nobody), `in its first vote, ${wrong}`, [
      'a vote for nobody',
    ])
}

export const voteCode = (found: Vote, wanted: Vote): string =>
  `wrong-vote ${wrongFields(found, wanted).join()}`

const wrongFields = (found: Vote, wanted: Vote) => fields.filter((field) => found[field] !== wanted[field])
