/** Records the server's auto-detected behaviours in the report. Cases adapt to them and don't fail if one changes, so `baseline.ts` compares them. */
import { headingOf } from '../scripted-cases.js'
import type { Result, Suite } from '../result.js'
import { type Behaviour, behaviourOf } from '../target/releases.js'
import type { Target } from '../target/target.js'

type Name =
  | keyof Behaviour
  | ('tellsUnreadable' | 'refusesCheck' | 'enforceQuota' | 'reconfigEnabled')
  | ('minSessionTimeout' | 'maxSessionTimeout')

/** Each with its rule and its title, as those of a case. */
const headings: Readonly<Record<Name, string>> = {
  tellsZxid: 'WATCHER-37: a notification has the zxid of its write',
  keepsWatchesByMode: 'WATCHER-12: a path has a watch of each mode',
  findsAnyWatch: 'WATCHER-53: checkWatches finds a watch of any mode',
  removesHalves: 'WATCHER-54: removeWatches removes half of a persistent watch',
  tellsUnreadable: 'WATCHER-39: clients are notified of znodes that they may not read',
  missedNeedsRead: 'WATCHER-67: the notifications of setWatches need READ',
  existsNeedsRead: 'TREE-72: exists needs READ',
  multiKeepsTypes: 'TREE-82: create2 in a multi returns the Stat',
  takesIpv6: 'ACL-43: an ACL may have an IPv6 address',
  refusesCheck: 'WIRE-54: a check outside a multi is refused',
  enforceQuota: 'TREE-92: hard limits reject writes',
  reconfigEnabled: 'SERVICE-36: reconfig is enabled',
  minSessionTimeout: 'SESSION-20: the shortest session timeout',
  maxSessionTimeout: 'SESSION-20: the longest session timeout',
}
const names = Object.keys(headings) as readonly Name[]

export type Behaviours = Readonly<Partial<Record<Name, boolean | number>>>
export type BehavioursBySuite = Readonly<Partial<Record<Suite, Behaviours>>>

/** Only a run with `--destructive` or `--launch` detects these. */
const needingConsent: readonly Name[] = ['enforceQuota', 'refusesCheck']

export function behavioursOf({ settings, keepsWatchesByMode, isGuarded = false }: Target): Behaviours {
  const all: Behaviours = { ...settings, keepsWatchesByMode }
  const detected = names
    .filter((name) => name !== 'reconfigEnabled' || all[name] !== undefined)
    .filter((name) => !isGuarded || !needingConsent.includes(name))
  return Object.fromEntries(detected.map((name) => [name, all[name] ?? false]))
}

/** What Apache's current release does. */
const reference: Behaviours = { ...behaviourOf('3.9'), tellsUnreadable: false }

/** A bug in the watches can make these look either way, because the suite detects them by which watches fire or remain. */
const ofWatchTables: readonly Name[] = ['keepsWatchesByMode', 'findsAnyWatch', 'removesHalves']

/**
 * One result for each behaviour that none of the earlier runs had. Reports of earlier releases record none, and so accept any.
 * @param hasFixes whether problems of the baseline are gone. A change to the behaviour of Apache 3.9, or any change of the
 * watch tables, then counts as a part of the fix
 */
export function changedBehaviours(
  suite: Suite,
  now: Behaviours,
  earlier: readonly Behaviours[],
  hasFixes: boolean,
): readonly Result[] {
  return names.flatMap((key) => {
    const before = earlier.flatMap((each) => each[key] ?? [])
    const value = now[key]
    if (value === undefined || before.length === 0 || before.includes(value)) return []
    if (hasFixes && (value === reference[key] || ofWatchTables.includes(key))) return []
    const name = headings[key]
    const of = headingOf({ name, rules: [name.split(': ')[0]!], file: 'src/conform/suite/target/probe.ts' })
    const text = `${name}: ${wordOf(before[0]!)} in the baseline, ${wordOf(value)} now`
    const baseline = { standing: 'worse', text } as const
    return [{ case: of, suite, outcome: 'kept', baseline, transcript: [], decided: [], seconds: 0 }]
  })
}

const wordOf = (value: boolean | number): string =>
  typeof value === 'number' ? `${value} ms` : value ? 'yes' : 'no'
