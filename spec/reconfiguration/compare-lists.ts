/** How a starting server compares lists of members (RECONFIGURATION-52). It knows addresses only as they are written. */
import type { Configuration, Members } from '../broadcast/broadcast-types.js'
import type { Sid } from '../broadcast/zxid.js'
import { formatGroups } from '../ensemble/format-ensemble.js'
import { allOf } from './procedure.js'

/** The address in a server's line. A `respelled` one leads to the same machine as the `usual` one, and a `foreign` one doesn't. */
export type Address = 'usual' | 'respelled' | 'foreign' | 'loopback' | 'wildcard'

/** A configuration as it is written. A server without an entry in `addresses` has its usual one. */
export interface List extends Configuration {
  readonly addresses?: Readonly<Partial<Record<Sid, Address>>>
}

type Lists = readonly List[]

export const addressIn = ({ addresses }: List, sid: Sid): Address => addresses?.[sid] ?? 'usual'

const linesOf = (lists: Lists) =>
  lists.flatMap((list) => allOf(list).map((sid) => ({ sid, address: addressIn(list, sid) })))

const hasLine = (lists: Lists, sid: Sid, address: Address): boolean =>
  linesOf(lists).some((line) => line.sid === sid && line.address === address)

const isLocal = (address: Address): boolean => address === 'loopback' || address === 'wildcard'

/** Whether an address identifies a machine, compared with some lists. */
const identifies = (address: Address, lists: Lists): boolean =>
  !isLocal(address) || (address === 'loopback' && linesOf(lists).every((line) => isLocal(line.address)))

export const hasSameVotes = (one: Members, other: Members): boolean =>
  one.participants.join() === other.participants.join() && formatGroups(one) === formatGroups(other)

export const hasSameLines = (one: List, other: List): boolean =>
  hasSameVotes(one, other) &&
  one.observers.join() === other.observers.join() &&
  allOf(one).every((sid) => addressIn(one, sid) === addressIn(other, sid))

/** The same votes, and the same addresses for all voters but `self`. */
export const hasSameVoters = (self: Sid, one: List, other: List): boolean =>
  hasSameVotes(one, other) &&
  one.participants.every((sid) => sid === self || addressIn(one, sid) === addressIn(other, sid))

/** Whether `theirs` have each server of `ours` but `self`, at its address. */
export const knowsOthers = (self: Sid, ours: List, theirs: Lists): boolean =>
  linesOf([ours]).every(({ sid, address }) => sid === self || hasLine(theirs, sid, address))

/** Whether `ours` name a server of `theirs` other than `self`. */
export const namesAnother = (self: Sid, ours: Lists, theirs: Lists): boolean =>
  linesOf(ours).some(
    ({ sid, address }) => sid !== self && identifies(address, theirs) && hasLine(theirs, sid, address),
  )

/** Whether `ours` and `theirs` describe one ensemble. @param earlier the lists that this server had before `theirs` */
export function agrees(self: Sid, ours: Lists, theirs: Lists, earlier: Lists = []): boolean {
  const known = [...earlier, ...theirs]
  const isIn = (lists: Lists, sid: Sid) => lists.some((list) => allOf(list).includes(sid))
  const hasTheirLines = theirs.every((list) => ours.some((own) => hasSameLines(own, list)))
  // A list without other servers makes a copy contact nobody, so a former member is evidence enough.
  const isAlone = linesOf(theirs).every(({ sid }) => sid === self)
  const named = linesOf(ours).filter(
    ({ sid, address }) =>
      (sid === self || isIn(theirs, sid) || isAlone) &&
      identifies(address, theirs) &&
      hasLine(known, sid, address),
  )
  const namesBoth = named.some(({ sid }) => sid === self) && named.some(({ sid }) => sid !== self)
  const hasUnknownAddress = linesOf(ours).some(
    ({ sid, address }) => isIn(known, sid) && address !== 'wildcard' && !hasLine(known, sid, address),
  )
  return (
    theirs.length > 0 &&
    (hasTheirLines ||
      namesAnother(self, ours, theirs) ||
      namesBoth ||
      (named.length > 0 && !hasUnknownAddress))
  )
}

/** Whether a server of `ours`, other than `except`, has an address of `theirs`. Here all wildcards are one address. */
export const sharesAddress = (ours: Lists, theirs: Lists, except?: Sid): boolean =>
  linesOf(ours).some(
    ({ sid, address }) =>
      sid !== except &&
      linesOf(theirs).some(
        (line) => line.address === address && (line.sid === sid || address === 'wildcard'),
      ),
  )
