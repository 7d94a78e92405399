/** A variant's own invariants and its replaced rules, in every model, with several workers, in `replay` and in `diff --check`. */
// runner: alone
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { recipeNames } from '../../../spec/recipes/recipe.js'
import type { RecipeWorld } from '../../../spec/recipes/recipe-world.js'
import { modelsWithInvariants, type OwnInvariant } from '../../../spec/variants/own-invariants.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { networkWithChecks } from '../../../src/check/models/variant-checks.js'
import { ensemble } from '../../../src/check/models/ensemble-model.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { builtInModels } from '../../../src/check/models/built-in-models.js'
import { checkWith } from '../../../src/cli/check/check-command.js'
import { diffWith } from '../../../src/cli/diff/diff-command.js'
import { replayWith } from '../../../src/cli/replay/replay-command.js'
import { engine } from '../../../src/check/io/engine.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { temporaryFile } from '../../support/folders.js'
import { kept } from '../../support/output.js'

const never = new AbortController().signal

/** For each model, something that soon happens in it: an invariant that says that it doesn't must see it. */
const soon: readonly OwnInvariant[] = [
  {
    model: 'ensemble',
    rule: 'OWN-1',
    name: 'nobody leads',
    broken: ({ locals }) => said(locals.some(({ life }) => life === 'leading')),
  },
  {
    model: 'composed',
    rule: 'OWN-2',
    name: 'nobody votes',
    broken: ({ locals }) => said(locals.some(({ election }) => election.vote !== null)),
  },
  {
    model: 'answers',
    rule: 'OWN-0',
    name: 'nobody asks',
    broken: ({ world }) => said(world.clients.some(({ waiting }) => waiting.length > 0)),
  },
  {
    model: 'election',
    rule: 'OWN-3',
    name: 'nobody leads',
    broken: ({ servers, locals }) =>
      said(locals.some(({ value }, at) => servers[at]!.isVoter && value === 'leading')),
  },
  { model: 'service', rule: 'OWN-4', name: 'nothing is written', broken: ({ zxid }) => said(zxid > 0n) },
  {
    model: 'session',
    rule: 'OWN-5',
    name: 'no session',
    broken: (sessions, settings, heard) =>
      said([...sessions].some(([id, { timeOut }]) => heard.has(id) && timeOut >= settings.minSessionTimeout)),
  },
  { model: 'lease', rule: 'OWN-30', name: 'no lease', broken: ({ client }) => said(client.context.left > 0) },
  {
    model: 'resignation',
    rule: 'OWN-31',
    name: 'nobody abstains',
    broken: (voters) => said(voters.some(({ value }) => value === 'abstaining')),
  },
  {
    model: 'recovery',
    rule: 'OWN-32',
    name: 'nothing is saved',
    broken: ({ context }) => said(context.tree.has('/')),
  },
  { model: 'watcher', rule: 'OWN-6', name: 'no watch', broken: ({ data }) => said(data.size > 0) },
  { model: 'tree', rule: 'OWN-7', name: 'no znode', broken: (tree) => said(tree.has('/a')) },
  {
    model: 'acl',
    rule: 'OWN-8',
    name: 'one identity',
    broken: (identities, acl) => said(acl.length > 0 && identities.some((ids) => ids.length > 1)),
  },
  {
    model: 'wire',
    rule: 'OWN-9',
    name: 'nothing is asked',
    broken: (_state, { outstanding }) => said(outstanding > 0),
  },
  {
    model: 'client',
    rule: 'OWN-10',
    name: 'nothing is written',
    broken: ({ writes }) => said(writes.length > 0),
  },
  ...recipeNames.map((model, at) => ({
    model,
    rule: `OWN-${11 + at}`,
    name: 'nobody begins',
    broken: ({ clients }: RecipeWorld) => said(clients.some(({ value }) => !['idle', 'out'].includes(value))),
  })),
]
const said = (happened: boolean): string | null => (happened ? 'it happened' : null)

const asking: Variant = {
  id: 'asking',
  title: 'nothing is different',
  forbidden: [],
  bounds: {},
  machines: {},
  invariants: soon,
}

for (const builtIn of builtInModels) {
  const { name, make } = builtIn
  test(`${name}: a variant's own invariants see its states`, async (t) => {
    t.deepEqual(
      soon.map(({ model }) => model),
      [...modelsWithInvariants],
    )
    const usual = defaultsOf(builtIn)
    const due =
      {
        answers: ['OWN-0', 'OWN-1'],
        broadcast: ['OWN-1'],
        composed: ['OWN-1', 'OWN-2'],
        service: ['OWN-4', 'OWN-7'],
      }[name] ?? soon.filter(({ model }) => model === name).map(({ rule }) => rule)
    const { violations } = await exploreSpace(make(usual, asking), {
      request: { model: name, bounds: usual },
      maxViolations: due.length,
    })
    const found = violations.map(({ violation }) => violation.rule)
    t.deepEqual(found.sort(), due)
  })
}

const written = (t: ExecutionContext, text: string): string => temporaryFile(t, 'change.ts', text)

async function run(verb: typeof checkWith, ...args: string[]) {
  const output = kept()
  const code = await verb(engine, args, output, never)
  return { code, text: output.text() }
}

test('several workers ask it too, replay finds it again, and diff tells of it', async (t) => {
  const file = written(
    t,
    `import { defineVariant } from 'zoospec/variant'
export const variant = defineVariant({
  id: 'alone', title: 'as it is', forbidden: [], bounds: { epochs: 1, transactions: 0, crashes: 0, model: 'ensemble' }, machines: {},
  invariants: [{
    model: 'ensemble', rule: 'OWN-1', name: 'nobody serves alone',
    broken: ({ locals }) => (locals.filter(({ state }) => state === 'broadcast').length === 1 ? 'one does' : null),
  }],
})\n`,
  )
  const out = join(file, '..', 'found')
  const { code, text } = await run(checkWith, '--variant', file, '--workers', '2', '--out', out)
  t.is(code, 1)
  t.regex(text, /OWN-1 nobody serves alone\n {2}one does/)
  const scenario = join(out, 'ensemble-own-1.txt')
  t.regex((await run(replayWith, scenario)).text, /still there/)
  const onSpec = await run(replayWith, scenario, '--variant', 'none')
  t.is(onSpec.code, 0)
  t.regex(onSpec.text, /^this path violates nothing$/m)
  const told = await run(diffWith, 'spec', file, '--check')
  t.regex(told.text, /\ninvariants\n {2}\+ OWN-1 {2}nobody serves alone \(ensemble\)\n/)
  t.false(told.text.includes('nothing differs'))
  t.regex(told.text, /spec +holds, [^]*change\.ts +violated after \d+ steps: OWN-1/)
})

test('a violation of a replaced rule does not hide later ones', (t) => {
  const variant = { ...asking, replaces: ['BROADCAST-79'] }
  const { recordNote, initial, invariants } = networkWithChecks(ensemble(), variant, {})
  const broken = (rule: string) => ({ type: 'broken' as const, rule, found: 'so it is' })
  const before = recordNote(initial().world, 0, broken('BROADCAST-79'))
  t.is(before.broken, null)
  t.is(recordNote(before, 0, broken('BROADCAST-51')).broken?.rule, 'BROADCAST-51')
  t.false(
    Object.values(invariants)
      .flat()
      .some(({ rule }) => rule === 'BROADCAST-79'),
  )
})

/** A server that joins a later round brings that round's proposal along, better or not. */
const joining = (
  replaces: readonly string[],
) => `import { joinRound } from 'zoospec/spec/election/election-actions'
import { named } from 'zoospec/spec/notation/named'
import { defineVariant, provide } from 'zoospec/variant'
const { does } = named()
export const variant = defineVariant({
  id: 'joining', title: 'who joins a round takes its proposal', forbidden: [], replaces: ${JSON.stringify(replaces)},
  bounds: { servers: 2, rounds: 2, lapses: 1 },
  machines: { election: provide({
    actions: { joinRound: does((context, event) => ({ ...joinRound(context, event), vote: event.vote })) },
  }) },
})\n`

test('a rule that the variant replaces is not asked, and the report says so', async (t) => {
  const strict = await run(checkWith, '--variant', written(t, joining([])), '--workers', '1')
  const rule = /violated after step \d+: (\S+)/.exec(strict.text)?.[1] ?? ''
  t.is(rule, 'ELECTION-80')
  const file = written(t, joining([rule]))
  const { text } = await run(checkWith, '--variant', file, '--workers', '2', '--no-beyond')
  // What remains is what comes of it.
  t.regex(text, /violated after step \d+: ELECTION-83/)
  t.regex(text, /\n {2}skipped +ELECTION-80: replaced by the variant\n/)
  const told = await run(diffWith, 'spec', file, '--check')
  t.regex(told.text, /- ELECTION-80 {2}is skipped: the variant replaces it/)
  t.regex(told.text, /change\.ts .*; skipped: ELECTION-80/)
})
