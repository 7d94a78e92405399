/** The input of the interactive election page: each server's zxid and epoch, their encoding in the URL, and the model built from them. */
import { formatZxid } from '../../../../spec/election/format-election.js'
import { epochOf, serverOf, zxidOf } from '../../../../spec/election/vote.js'
import { majority } from '../../../../spec/quorum/quorum.js'
import type { AnyModel } from '../../../check/model/space.js'
import { networkSpace } from '../../../check/spaces/network-space.js'
import { networkWithChecks } from '../../../check/models/variant-checks.js'
import { electionModel } from '../../../check/models/election-model.js'

/** A server's data on disk. Its sid is its position, from 1. */
export interface Candidate {
  readonly zxid: number
  readonly peerEpoch: number
}

export const limits = { servers: 7, epoch: 999_999 }

export const having = (zxid: number): Candidate => ({ zxid, peerEpoch: epochOf(zxid) })

/** Changes the zxid. A server's epoch is never before its log's; if both were equal, it changes with the log. */
export function withZxid({ zxid: before, peerEpoch }: Candidate, zxid: number): Candidate {
  const epoch = epochOf(zxid)
  return { zxid, peerEpoch: peerEpoch === epochOf(before) ? epoch : Math.max(peerEpoch, epoch) }
}

export const withEpoch = ({ zxid }: Candidate, epoch: number): Candidate => ({
  zxid,
  peerEpoch: Math.max(epochOf(zxid), Math.min(Math.trunc(epoch) || 0, limits.epoch)),
})

/** The model's limits on events, high enough that a user doesn't reach those for rounds and crashes. */
const unbounded = { rounds: 99, crashes: 99, lapses: 0, epochs: 0, capacity: 1, repeats: false }

export function electionOf(candidates: readonly Candidate[]): AnyModel {
  const all = candidates.map((_, at) => at + 1)
  const ensemble = { quorums: [majority(all)], observers: [] }
  const network = electionModel({ ensemble, histories: candidates, ...unbounded })
  const servers = all.map((sid) => serverOf(sid, ensemble))
  return networkSpace(networkWithChecks(network, undefined, { election: (state) => [{ servers, ...state }] }))
    .plain
}

/** `9.9.0x200000008`; an epoch that differs from the zxid's follows after a colon. */
export const writeCandidates = (candidates: readonly Candidate[]): string =>
  candidates
    .map(({ zxid, peerEpoch }) =>
      peerEpoch === epochOf(zxid) ? formatZxid(zxid) : `${formatZxid(zxid)}:${peerEpoch}`,
    )
    .join('.')

/** Invalid values become 0. */
export const readCandidates = (text: string): readonly Candidate[] =>
  text
    .split('.')
    .slice(0, limits.servers)
    .map((part) => {
      const [zxid = '', epoch] = part.split(':')
      const candidate = having(readZxid(zxid) ?? 0)
      return epoch === undefined ? candidate : withEpoch(candidate, Number(epoch))
    })

/** A zxid is typed as `0x200000009`, as epoch and counter `2,9`, or as `9`. More digits would not fit a number exactly. */
export const zxidPattern = String.raw`0x[0-9a-fA-F]{1,13}|\d{1,15}|\d{1,6}\s*,\s*\d{1,9}`

/** Returns null for text that doesn't match the pattern. */
export function readZxid(text: string): number | null {
  const written = text.trim()
  if (!new RegExp(`^(?:${zxidPattern})$`).test(written)) return null
  const [epoch = '', counter] = written.split(',')
  return counter === undefined ? Number(epoch) : zxidOf(Number(epoch), Number(counter))
}
