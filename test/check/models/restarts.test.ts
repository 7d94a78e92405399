/** The model `reconfiguration` with an operator: it fails with a wrong decision or a careless operator, and holds otherwise. */
// runner: computes, large
import test from 'ava'
import { addressIn } from '../../../spec/reconfiguration/compare-lists.js'
import { allOf } from '../../../spec/reconfiguration/procedure.js'
import { decide, type Decide, override } from '../../../spec/reconfiguration/starting-lists.js'
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'
import type { AnyNetwork } from '../../../src/check/spaces/network-values.js'
import { ProcedureNetworkSpace } from '../../../src/check/models/lists/procedure-network-space.js'
import {
  networkFor,
  type OperatorBounds,
  reconfiguration,
} from '../../../src/check/models/reconfiguration/reconfiguration-model.js'
import { atNight } from '../../support/skips.js'

/** One server grows to three. @returns the violated rule and its name, or the verdict */
async function growing(
  given: Partial<OperatorBounds> & { epochs?: number; crashes?: number; undone?: boolean },
  decideLists = decide,
): Promise<string> {
  const bounds = { servers: 1, joining: 2, leaving: 0, ...given }
  const network = reconfiguration(bounds, undefined, networkFor(bounds, decideLists))
  const space = new ProcedureNetworkSpace(network as unknown as AnyNetwork, false)
  const { verdict, violations } = await exploreSpace(space, { request: requestOf('reconfiguration') })
  const first = violations[0]?.violation
  return first === undefined ? verdict : `${first.rule} ${first.name}`
}

test('RECONFIGURATION-56: the ensemble survives a wrong zoo.cfg', async (t) => {
  t.is(await growing({ edits: 1 }), 'holds')
})

test('RECONFIGURATION-52: the ensemble survives the return to static lists', async (t) => {
  const bounds = { static: true, epochs: 4, crashes: 0, transactions: 1 }
  t.is(await growing(bounds), 'holds')
})

test('RECONFIGURATION-53: the ensemble survives an override', async (t) => {
  t.is(await growing({ overrides: 1 }), 'holds')
})

const split = 'RECONFIGURATION-56 one ensemble serves'

test('RECONFIGURATION-56: an operator within the first exception splits the ensemble', async (t) => {
  t.is(await growing({ edits: 1, careless: true }), split)
})

test('RECONFIGURATION-56: so does a server that takes a list without a stored address for a copy', async (t) => {
  const guessing: Decide = (sid, written, folder) =>
    allOf(written.listed).some((each) => addressIn(written.listed, each) === 'usual')
      ? decide(sid, written, folder)
      : override('chosen', written, folder)
  t.is(await growing({ edits: 1 }, guessing), split)
})

test('RECONFIGURATION-56: so does a server that keeps a stored list which Apache has replaced', async (t) => {
  const keeping: Decide = (sid, written, folder) => {
    const { listed } = written
    const isUsual = allOf(listed).every((each) => addressIn(listed, each) === 'usual')
    const ignoresZooCfg = isUsual && listed.version === 0 && written.reconfigEnabled && folder.active
    return decide(sid, ignoresZooCfg ? { ...written, listed: folder.active } : written, folder)
  }
  t.regex(await growing({ edits: 1, undone: true, epochs: 2 }, keeping), /^BROADCAST-70 /)
})

atNight(test)(
  'RECONFIGURATION-56: a server that trusts every logged list lets a copy join the original',
  async (t) => {
    const trusting: Decide = (sid, written, folder) =>
      decide(sid, written, folder) ??
      (folder.active
        ? null
        : { row: 'stored', active: written.listed, pending: folder.logged, overridden: 0 })
    t.is(
      await growing({ edits: 1 }, trusting),
      'RECONFIGURATION-56 a copy contacts no server of the original',
    )
  },
)

test('RECONFIGURATION-53: an override that ignores RECONFIGURATION-84 splits the ensemble', async (t) => {
  t.is(await growing({ overrides: 1, careless: true }), 'RECONFIGURATION-82 one ensemble serves')
})

atNight(test)('RECONFIGURATION-53: a survivor whose override is ignored never serves', async (t) => {
  const ignoring: Decide = (sid, written, folder) =>
    decide(sid, written.isChosen ? { ...written, listed: folder.active!, isChosen: false } : written, folder)
  t.regex(await growing({ overrides: 1 }, ignoring), /^RECONFIGURATION-85/)
})

atNight(test)('RECONFIGURATION-52: the return to static lists needs the row static', async (t) => {
  const bounds = { static: true, epochs: 4, crashes: 0 }
  const staying: Decide = (sid, written, folder) => decide(sid, { ...written, reconfigEnabled: true }, folder)
  t.regex(await growing(bounds, staying), /^RECONFIGURATION-85/)
})
