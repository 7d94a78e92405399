/** Rules without a conformance case of their own, although they concern clients. */
import type { Reason } from './reason.js'

const toReasons = (rows: readonly (readonly [string, string])[]): readonly Reason[] =>
  rows.map(([because, rules]) => ({ rules: rules.split(' '), forms: ['case'], because }))

/** A case could observe these, so none of them may be Essential. */
export const observable = toReasons([
  [
    "it depends on the server's configuration",
    'TREE-31 ACL-31 ACL-46 ACL-47 SESSION-21 WIRE-18 WIRE-58 WIRE-80 WIRE-82 WIRE-83',
  ],
  ['the server chooses the time, up to minutes later', 'TREE-52 TREE-54'],
  ['no client can restore a backup', 'SERVICE-72 SERVICE-73 SERVICE-74 SERVICE-75 SERVICE-76 SERVICE-77'],
  [
    'it needs a server without a quorum, or a configured ensemble',
    [
      'SERVICE-80 SERVICE-81 SERVICE-82 SERVICE-83 SERVICE-84 SERVICE-85 SESSION-48 SESSION-49',
      'SESSION-71 SESSION-90 SESSION-91 SESSION-92 SESSION-93 SESSION-94 SESSION-95 SESSION-96 SESSION-97',
      'SESSION-98 SESSION-99',
    ].join(' '),
  ],
  ['the server has other data and other users', 'TREE-15'],
  ['it takes 2^31 creations', 'TREE-44'],
  ['it takes up to 20 seconds, and is configurable', 'WIRE-19'],
])

const unobservable = toReasons([
  ['it concerns the disk, which no answer shows', 'SERVICE-71 SERVICE-78'],
  [
    "it needs a moment that a client can't cause",
    'SERVICE-58 SESSION-35 SESSION-64 SESSION-27 SESSION-28 SESSION-30 SESSION-56 WIRE-71',
  ],
  [
    "it leaves the server a choice, or doesn't concern servers",
    'SERVICE-16 SESSION-12 SESSION-14 SESSION-15 TREE-89',
  ],
  ['it concerns resources, which no answer shows', 'WATCHER-82 WIRE-12 WIRE-81 WIRE-84 WIRE-85 WIRE-87'],
  ['no client can create such a list', 'ACL-21'],
])

const inOtherCases = toReasons([
  ['`conform peer` has its cases', 'SERVICE-62'],
  ['each case in an ensemble waits for servers that lag; `conform peer` has the silent leader', 'SERVICE-27'],
  ['each case of SERVICE-56 waits for an expiry', 'SESSION-57'],
  [
    'each case compares every reply with the spec, and fails at an unexpected close',
    'SERVICE-15 SERVICE-28 TREE-14 WIRE-92',
  ],
  ['every case shows it, because cases run in parallel', 'WIRE-44'],
  ['the cases of SERVICE-13 and SESSION-45 show it', 'AUTHENTICATION-10'],
])

export const withoutCase: readonly Reason[] = [...observable, ...unobservable, ...inOtherCases]
