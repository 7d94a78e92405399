/** Compares the server's decision at a start with that of the spec (RECONFIGURATION-52), on small inputs. */
import { makeZxid } from '../../spec/broadcast/zxid.js'
import type { Address, List } from '../../spec/reconfiguration/compare-lists.js'
import { decide } from '../../spec/reconfiguration/starting-lists.js'
import type { EnsembleConfig } from '../../src/server/config/ensemble-config.js'
import { decideLists } from '../../src/server/ensemble/starting-lists.js'
import { list } from './member-lists.js'

const addresses: Record<string, Address> = { x: 'respelled', w: 'wildcard', l: 'loopback' }

/** A list in the notation of `member-lists.ts`, for the spec and for the server. */
function both(text: string): { text: string; spec: List; server: EnsembleConfig } {
  const [lines = '', version = '0.0'] = text.split(' @')
  const [epoch = 0, counter = 0] = version.split('.').map(Number)
  const servers = lines.split(' ')
  const sids = (observes: boolean) =>
    servers.filter((each) => each.includes('o') === observes).map((each) => parseInt(each))
  const spec = {
    version: makeZxid(epoch, counter),
    participants: sids(false),
    observers: sids(true),
    addresses: Object.fromEntries(
      servers.map((each) => [parseInt(each), addresses[each.at(-1)!] ?? 'usual']),
    ),
  }
  return { text, spec, server: list(text) }
}

const listsOf = (lines: string, versions: string) =>
  lines.split(', ').flatMap((each) => versions.split(' ').map((version) => both(`${each} @${version}`)))

/** Each input of server 1 takes one of these values. */
const choices = {
  listed: listsOf(
    '1, 1x, 1w, 1l, 1 2, 1w 2, 1x 2, 1 2x, 1x 2x, 1l 2l, 1 2 3, 1 2 3x, 1w 2 3, 1o 2 3, 2 3, 1 2 3o',
    '0.0 1.0 1.2 1.3 2.0',
  ),
  listedNext: [undefined, both('1 2 3 @2.1')],
  active: [undefined, ...listsOf('1, 1w, 1 2, 1x 2x, 1l 2l, 1 2 3, 2 3', '0.0 1.0 1.2 2.0')],
  pending: [undefined, both('1 2 @1.3'), both('1 @1.3'), both('1 2 @2.0')],
  logged: [undefined, both('1 2 @1.1'), ...listsOf('1, 1 2 3, 1x 2x', '2.1')],
  earlier: [[], [both('1w')], [both('1 2')], [both('1'), both('1 2 3')]],
  overridden: [0, makeZxid(1, 1)],
  currentEpoch: [2, 3],
  reconfigEnabled: [true, false],
  wasEnabled: [true, false],
}

export const inputCount = Object.values(choices).reduce((product, { length }) => product * length, 1)

/** Both decisions on the input with this number, as text. */
function decideBoth(number: number, isChosen: boolean) {
  let rest = number
  function pick<Value>(values: readonly Value[]): Value {
    const value = values[rest % values.length]!
    rest = Math.floor(rest / values.length)
    return value
  }
  const listed = pick(choices.listed)
  const [listedNext, active, pending, logged] = [
    choices.listedNext,
    choices.active,
    choices.pending,
    choices.logged,
  ].map(pick)
  const [earlier, overridden] = [pick(choices.earlier), pick(choices.overridden)]
  const [reconfigEnabled, wasEnabled] = [pick(choices.reconfigEnabled), pick(choices.wasEnabled)]
  const currentEpoch = pick(choices.currentEpoch)

  const bySpec = decide(
    1,
    { listed: listed.spec, listedNext: listedNext?.spec, reconfigEnabled, isChosen },
    {
      active: active?.spec,
      pending: pending?.spec,
      logged: logged?.spec,
      currentEpoch,
      earlier: earlier.map(({ spec }) => spec),
      overridden,
      wasEnabled,
    },
  )
  const byServer = decideLists({
    sid: 1n,
    listed: listed.server,
    listedNext: listedNext?.server,
    reconfigEnabled,
    isChosen,
    active: active?.server,
    pending: pending?.server,
    logged: logged?.server,
    currentEpoch,
    history: { earlier: earlier.map(({ server }) => server), overridden: BigInt(overridden), wasEnabled },
  })

  const textOf = (used: unknown) =>
    [listed, listedNext, active, pending, logged].find(
      (each) => each && (each.spec === used || each.server === used),
    )?.text
  const format = (row: string, lists: readonly unknown[], after: number | bigint) =>
    [row, ...lists.map(textOf), after].join(', ')
  return {
    spec:
      bySpec === null
        ? 'contradicted'
        : format(bySpec.row, [bySpec.active, bySpec.pending], bySpec.overridden),
    server:
      byServer.row === 'contradicted'
        ? byServer.row
        : format(byServer.row, [byServer.active, byServer.pending], byServer.history.overridden),
    input: {
      listed,
      listedNext,
      active,
      pending,
      logged,
      currentEpoch,
      earlier,
      overridden,
      reconfigEnabled,
      wasEnabled,
      isChosen,
    },
  }
}

/** The first difference among some inputs, and the rows that they reach. Every 64th input is also tried with an override. */
export function compareStarts(numbers: Iterable<number>) {
  const rows = new Set<string>()
  let count = 0
  for (const number of numbers)
    for (const isChosen of count++ % 64 === 0 ? [false, true] : [false]) {
      const decided = decideBoth(number, isChosen)
      if (decided.spec !== decided.server)
        return {
          difference: JSON.stringify(decided, (_key, value?: { text?: string }) => value?.text ?? value),
        }
      rows.add(decided.spec.split(',')[0]!)
    }
  return { rows: [...rows].sort() }
}

export const allRows = { rows: ['chosen', 'contradicted', 'current', 'edited', 'static', 'stored'] }
