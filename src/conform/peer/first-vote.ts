/**
 * The first vote of a new server is always the same. If it is wrong, no other case can tell anything, so this one names the fields and the
 * others don't begin.
 */
import { formatHex } from '../../tree/zxid.js'
import { DeviationError } from '../suite/deviation.js'
import type { ScriptedMember } from './scripted-member.js'
import { describeVote } from './transcript.js'

/** @throws DeviationError with a cause that ends the run */
export function checkFirstVote(sid: number, members: readonly ScriptedMember[]): void {
  const fault = members.map(({ voter }) => voter.fault).find((each) => each !== '')
  if (fault !== undefined)
    throw new DeviationError(
      'ELECTION-72',
      fault,
      ['a notification'],
      'what comes to election ports is no message',
    )
  const found = members.flatMap(({ voter }) => voter.newVotes)[0]!
  const wanted = { state: 'LOOKING', leader: BigInt(sid), zxid: 0n, peerEpoch: 0n, round: 1n } as const
  const wrong = (['state', 'leader', 'peerEpoch', 'zxid', 'round'] as const).filter(
    (field) => found[field] !== wanted[field],
  )
  if (wrong.length === 0) return
  const shown = (value: string | bigint): string => (typeof value === 'string' ? value : formatHex(value))
  const differences = wrong.map((field) => `${field} is ${shown(found[field])}, not ${shown(wanted[field])}`)
  throw new DeviationError(
    'ELECTION-73',
    `in the first vote of a new server, ${differences.join(', and ')}`,
    [describeVote(wanted)],
    `wrong in the first vote: ${wrong.join(', ')}`,
  )
}
