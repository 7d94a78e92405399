/** Rule ids connect the forms of a rule: each id is defined exactly once, and the page is up to date. */
// runner: computes
import { join } from 'node:path'
import test from 'ava'
import { allStates, allTransitions, chartOf } from '../../../src/diagram/chart.js'
import { diagramName } from '../../../src/diagram/draw.js'
import { machines } from '../../../src/diagram/machines.js'
import { traceabilityPage } from '../../../tools/traceability/traceability-page.js'
import { readCheckout } from '../../../tools/traceability/read-checkout.js'
import { explained } from '../../../tools/traceability/reasons.js'
import { holesOf, staleReasons, traceRules } from '../../../tools/traceability/rule-forms.js'

const checkout = join(import.meta.dirname, '..', '..', '..', '..')

// Put together here, so that this file names no rule itself.
const rule = (family: string, number: number) => `${family}-${number}`
const a = rule('TREE', 9991)
const b = rule('TREE', 9992)
const c = rule('ACL', 9991)
const files = [
  {
    path: 'spec/tree/README.md',
    text: `# Tree\n\n**${b}** A second MUST.\n\n**${a}** A node MUST be\nwhere it is.\n\nSee ${c}.\n`,
  },
  { path: 'spec/acl/README.md', text: `**${c}** An ACL SHOULD.\n` },
  { path: 'spec/tree/tree-machine.ts', text: `meta: { rule: '${a}' }` },
  { path: 'spec/tree/scenarios/one.txt', text: `# ${a}` },
  { path: 'spec/tree/cases/one.txt', text: `# ${a}: a case` },
  { path: 'src/core/tree/apply.ts', text: `// ${a}, ${b}` },
  { path: 'tools/mutants/list/tree.ts', text: `rules: ['${c}']` },
  { path: 'src/simulate/ensemble/judge/order.ts', text: `throw new Violation('${c}')` },
  { path: 'src/check/io/load.ts', text: `// ${c}` },
  {
    path: 'test/core/tree/apply.test.ts',
    text: `\ntest('${a}: …', (t) => {})\ntest('LAMP-1: …', (t) => {})`,
  },
]

const ofCheckout = traceRules(readCheckout(checkout))

test('a rule is traced to the files that name it, by form', (t) => {
  const { rules, undefinedIds, twice } = traceRules(files)
  t.deepEqual(
    rules.map(({ id }) => id),
    [a, b, c],
  )
  t.like(rules[0], {
    id: a,
    text: 'A node MUST be where it is.',
    prose: 'spec/tree/README.md',
    places: {
      machine: [{ path: 'spec/tree/tree-machine.ts', line: 1 }],
      code: [{ path: 'src/core/tree/apply.ts', line: 1 }],
      test: [{ path: 'test/core/tree/apply.test.ts', line: 2 }],
      scenario: [{ path: 'spec/tree/scenarios/one.txt', line: 1 }],
      case: [{ path: 'spec/tree/cases/one.txt', line: 1 }],
    },
  })
  t.deepEqual([undefinedIds, twice], [[], []])
})

test('a rule that lacks machine, code, test or case is a hole; prose, mutants and judges fill none', (t) => {
  const { rules } = traceRules(files)
  t.deepEqual(
    rules.map((each) => holesOf(each)),
    [[], ['machine', 'test', 'case'], ['machine', 'code', 'test', 'case']],
  )
  const page = traceabilityPage({ rules, undefinedIds: [], twice: [] }, [])
  t.true(page.includes(`| ${b} | 0 | 1 | 0 | 0 | 0 |`))
  t.regex(page, /2 of 3 rules lack/)
  t.true(page.includes(`| ${b} | machine, test, case | A second MUST. |`))
})

test('an Essential rule needs a case on any page, and the checklist has its deviation', (t) => {
  const id = rule('QUORUM', 9991)
  const traced = (name: string) =>
    traceRules([
      { path: 'spec/quorum/README.md', text: `**${id}** *${name}.* It counts.\n\n> Deviation: None do.` },
    ])
  t.deepEqual(
    ['Peer', 'Essential'].map((name) => holesOf(traced(name).rules[0]!).includes('case')),
    [false, true],
  )
  t.regex(traceabilityPage(traced('Peer'), []), /9991 MUST, .*Peer[^]*It counts\.[^]*None do\./)
})

test('the checklist has a section’s heading and lead-in, whose links still work', (t) => {
  const text = `## Votes\n\nSee [this](#weights) and [that](../tree/README.md).\n\n**${rule('QUORUM', 9991)}** It counts.`
  const page = traceabilityPage(traceRules([{ path: 'spec/quorum/README.md', text }]), [])
  t.true(page.includes('<a href="quorum.html#votes">Votes</a>'))
  t.true(page.includes('See [this](../spec/quorum/README.md#weights) and [that](../spec/tree/README.md).'))
})

test('a scenario stands in for a test only if it runs on the server', (t) => {
  const ofSpec = { path: 'spec/election/scenarios/two.txt', text: b }
  t.true(holesOf(traceRules([...files, ofSpec]).rules[1]!).includes('test'))
  const scenario = { path: 'spec/tree/scenarios/two.txt', text: b }
  t.deepEqual(traceRules([...files, scenario]).rules.map((each) => holesOf(each))[1], ['machine', 'case'])
})

/** The tests that a rule gets from one more file. */
const testsFrom = (path: string, text: string, of = c) =>
  traceRules([...files, { path, text }]).rules.find(({ id }) => id === of)!.places.test

test('a test counts only if its title begins with the id, and the link leads to that title', (t) => {
  const path = 'test/server/a.test.ts'
  t.deepEqual(testsFrom(path, `// ${c}\ninGate(test)(\n  '${a}, ${c}b: both',\n  async (t) => {},\n)`), [
    { path, line: 3 },
  ])
  for (const text of [
    `// ${c}: a comment`,
    `test('it works (${c})', (t) => {})`,
    `test('${c} to ${rule('ACL', 9995)}: all', (t) => {})`,
    `test('a sample', (t) => t.true(isSkipped('${c}: x', 'why')))`,
  ])
    t.deepEqual(testsFrom(path, text), [], text)
})

test('a model test counts for the rules that it is measured to take, and is marked at its title', (t) => {
  const path = 'test/model/a.test.ts'
  const text = `test('one', (t) => {})\ntest.serial(\n'two', (t) => {\nassertTaken(t, rules, \`${a}\n${c}\`)`
  t.deepEqual(testsFrom(path, text), [{ path, line: 3, isModelTest: true }])
})

test('tests of tools never count, and tests of the spec only where nothing implements the rule', (t) => {
  const count = (directory: string, id: string, others = files) =>
    traceRules([
      ...others,
      { path: `test/${directory}/a.test.ts`, text: `test('${id}: x', (t) => {})` },
    ]).rules.find((each) => each.id === id)!.places.test.length
  for (const directory of ['conform', 'site', 'diagram', 'tools', 'spec', 'check'])
    t.deepEqual([count(directory, b), count(directory, c)], [0, 0], directory)
  t.is(count('spec', b, files.slice(0, 1)), 1)
})

test('a form that a rule lacks for a reason is no hole; a reason for what is there is stale', (t) => {
  const traced = traceRules(files)
  const because = 'so it is'
  const why = [
    { rule: b, form: 'machine', because },
    { rule: a, form: 'code', because },
    { rule: rule('TREE', 9993), form: 'test', because },
  ] as const
  t.deepEqual(holesOf(traced.rules[1]!, why), ['test', 'case'])
  t.deepEqual(staleReasons(traced, why), [why[1], why[2]])
  const page = traceabilityPage(traced, why.slice(0, 1))
  t.true(page.includes(`| ${b} | test, case | A second MUST. |`))
  t.true(page.includes(`| ${b} | machine | so it is |`))
})

test('every rule has a machine, code, a test and, where clients see it, a case, or a reason that holds', (t) => {
  const traced = ofCheckout
  const named = explained()
  const holes = traced.rules.filter((each) => holesOf(each, named).length > 0)
  t.deepEqual(
    holes.map(({ id }) => id),
    [],
  )
  t.deepEqual(staleReasons(traced, named), [])
  t.is(new Set(named.map(({ rule: id, form }) => `${id} ${form}`)).size, named.length)
})

test('an id that is named but not defined is found, in prose too', (t) => {
  const missing = rule('SESSION', 9999)
  const path = 'spec/tree/README.md'
  const { undefinedIds } = traceRules([...files, { path, text: `as ${missing} says` }])
  t.deepEqual(undefinedIds, [{ id: missing, path }])
})

test('an id that is defined twice is found', (t) => {
  const path = 'spec/wire/README.md'
  const { twice } = traceRules([...files, { path, text: `**${c}** Again.\n` }])
  t.deepEqual(twice, [{ id: c, paths: ['spec/acl/README.md', path] }])
})

test('every id that is named in this checkout is defined, once', (t) => {
  const { undefinedIds, twice } = ofCheckout
  t.deepEqual(
    undefinedIds.map(({ id, path }) => `${id} in ${path}`),
    [],
  )
  t.deepEqual(twice, [])
})

test("every rule in a machine's meta is defined", (t) => {
  const defined = new Set(ofCheckout.rules.map(({ id }) => id))
  for (const registered of machines) {
    const chart = chartOf(registered.machine)
    const named = [...allTransitions(chart), ...allStates(chart.root)].flatMap(({ rules }) => rules)
    for (const id of named) t.true(defined.has(id), `${id} in ${diagramName(registered)}`)
  }
  t.pass()
})
