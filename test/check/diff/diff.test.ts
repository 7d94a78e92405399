/** Compares two versions of a machine: the text for each kind of difference, and the merged diagram. */
// runner: computes
import test from 'ava'
import { assign, setup, type AnyStateMachine } from 'xstate'
import {
  add,
  bring,
  chain,
  patch,
  provide,
  type Change,
  type StatePatch,
} from '../../../spec/variants/index.js'
import { capturedBy } from '../../../src/check/io/captured-values.js'
import { compareMachines } from '../../../src/check/diff/compare-machines.js'
import { mergedChart, diffFiles } from '../../../src/check/diff/diff-pictures.js'
import { compareRules } from '../../../src/check/diff/rule-diff.js'
import { sameSource, sourceOf } from '../../../src/check/diff/function-source.js'
import { formatDiff } from '../../../src/check/diff/format-diff.js'
import { differingFiles, type Version } from '../../../src/check/diff/spec-version.js'
import { loadVersion } from '../../../src/check/io/load-version.js'
import { named } from '../../../spec/notation/named.js'
import { variantFile } from '../../../tools/checkout.js'
import { knownBugs } from '../../../tools/check/known-bugs.js'
import { noPaint } from '../../../src/base/text/colors.js'
import { allStates, allTransitions } from '../../../src/diagram/chart.js'
import { formatTransition } from '../../../src/diagram/label.js'
import { inGate } from '../../support/skips.js'

const lamp = setup({
  types: {} as { context: { pushes: number }; events: { type: 'PUSH' } | { type: 'BREAK' } },
  guards: { hasPower: () => true },
  actions: { count: assign({ pushes: ({ context }) => context.pushes + 1 }), hum: () => undefined },
}).createMachine({
  id: 'lamp',
  context: { pushes: 0 },
  initial: 'off',
  states: {
    off: {
      on: {
        PUSH: [
          { guard: 'hasPower', target: 'on', actions: 'count', meta: { rule: 'LAMP-1' } },
          { actions: 'hum', meta: { rule: 'LAMP-2' } },
        ],
        BREAK: 'broken',
      },
    },
    on: { entry: 'hum', on: { PUSH: { target: 'off', meta: { rule: 'LAMP-3' } } } },
    broken: {},
  },
})

function version(
  name: string,
  machines: readonly AnyStateMachine[],
  rules: Readonly<Record<string, string>> = {},
): Version {
  return { name, about: 'a test', machines, rules: new Map(Object.entries(rules)), files: new Map() }
}

function told(change: Change): string[] {
  const [before, after] = [version('a', [lamp]), version('b', [change(lamp)])]
  const machines = compareMachines(before.machines, after.machines)
  const text = formatDiff(before, after, machines, compareRules(before, after), {
    width: 100,
    paint: noPaint,
  })
  return text.trim().split('\n').slice(3)
}

const off = (on: StatePatch['on']) => patch({ states: { off: { on: on! } } })

const differences: readonly (readonly [what: string, change: Change, lines: readonly string[]])[] = [
  ['nothing', (machine) => machine, ['nothing differs']],
  [
    'a guard dropped',
    off({ PUSH: { '#1': { guard: null } } }),
    ['machine lamp', '  ~ off: PUSH #1 / count (LAMP-1) -> on', '      guard    hasPower -> nothing'],
  ],
  [
    'a target, actions and a rule',
    off({ BREAK: { target: 'on', actions: ['hum', 'count'], meta: { rule: 'LAMP-4' } } }),
    [
      'machine lamp',
      '  ~ off: BREAK / hum, count (LAMP-4) -> on',
      '      target   broken -> on',
      '      actions  nothing -> hum, count',
      '      rules    nothing -> LAMP-4',
      '',
      'rules',
      '  + LAMP-4  now in a machine:',
    ],
  ],
  [
    'the order of two transitions',
    off({
      PUSH: [
        { actions: 'hum', meta: { rule: 'LAMP-2' } },
        { guard: 'hasPower', target: 'on', actions: 'count', meta: { rule: 'LAMP-1' } },
      ],
    }),
    [
      'machine lamp',
      '  ~ off: PUSH #1 / hum (LAMP-2)',
      '      order    #2 -> #1',
      '  ~ off: PUSH #2 [hasPower] / count (LAMP-1) -> on',
      '      order    #1 -> #2',
    ],
  ],
  [
    'a transition removed, with its rule',
    off({ PUSH: { '#2': null } }),
    [
      'machine lamp',
      '  - off: PUSH #2 [else] / hum (LAMP-2)',
      '',
      'rules',
      '  - LAMP-2  no longer in a machine:',
    ],
  ],
  [
    'a state and a transition added',
    add({ states: { broken: { on: { PUSH: 'mended' } }, mended: {} } }),
    ['machine lamp', '  + broken: PUSH -> mended', '  + state mended'],
  ],
  [
    'a state of another kind, with other entry actions',
    patch({ initial: 'on', states: { broken: { type: 'final' }, on: { entry: ['hum', 'count'] } } }),
    [
      'machine lamp',
      '  ~ state the machine',
      '      initial  off -> on',
      '  ~ state on',
      '      entry    hum -> hum, count',
      '  ~ state broken',
      '      kind     atomic -> final',
    ],
  ],
  [
    'functions behind names',
    provide<typeof lamp>({ guards: { hasPower: () => false }, actions: { count: assign({ pushes: 7 }) } }),
    [
      'machine lamp',
      '  ~ guard hasPower: implementation replaced',
      '      used by  off: PUSH #1 (LAMP-1)',
      '      - () => true',
      '      + () => false',
      '  ~ action count: implementation replaced',
      '      used by  off: PUSH #1 (LAMP-1)',
      '      - assign({ pushes: ({ context }) => context.pushes + 1 })',
      '      + assign({ pushes: 7 })',
    ],
  ],
  [
    'a function that reads the same, and may call another',
    provide<typeof lamp>({ guards: { hasPower: () => true } }),
    [
      'machine lamp',
      '  ~ guard hasPower: implementation replaced; its source is the same, functions that it calls may differ',
      '      used by  off: PUSH #1 (LAMP-1)',
      '        () => true',
    ],
  ],
  [
    'functions that are brought',
    chain(
      bring({ guards: { isDark: () => true }, actions: { wait: () => undefined } }),
      off({ BREAK: { guard: 'isDark' } }),
    ),
    [
      'machine lamp',
      '  ~ off: BREAK [isDark] -> broken',
      '      guard    nothing -> isDark',
      '  + guard isDark',
      '      used by  off: BREAK',
      '      + () => true',
      '  + action wait',
      '      used by  nothing',
      '      + () => undefined',
    ],
  ],
]
for (const [what, change, lines] of differences) {
  test(`told: ${what}`, (t) => {
    t.deepEqual(told(change), lines)
  })
}

test('a function that `named` wraps is identified by the wrapped function', (t) => {
  const { does, when } = named<{ readonly pushes: number }, { readonly type: 'PUSH' }>()
  t.is(sourceOf(when(({ pushes }) => pushes > 1)), '({ pushes }) => pushes > 1')
  t.is(sourceOf(does(() => ({ pushes: 2 }))), '() => ({ pushes: 2 })')
})

inGate(test)('every variant that is shipped differs from the spec, and says so', async (t) => {
  const shipped = knownBugs()
  t.true(shipped.length >= 20)
  const spec = await loadVersion('spec')
  for (const name of shipped) {
    const other = await loadVersion(variantFile(name))
    const machines = compareMachines(spec.machines, other.machines)
    const text = formatDiff(spec, other, machines, compareRules(spec, other), { width: 100, paint: noPaint })
    t.regex(text, /^ {2}[-+~] .*/m, name)
    t.false(text.includes('nothing differs'), name)
    for (const id of Object.keys(other.variant!.machines))
      t.true(text.includes(`machine ${id}\n`), `${name}: ${id}`)
  }
})

test('two checkouts: functions are compared by what they read, and files by all that they have', (t) => {
  const copy = provide<typeof lamp>({ guards: { hasPower: () => true } })(lamp)
  t.is(compareMachines([lamp], [copy], false)[0]?.kind, 'same')
  const [one, other] = ['1', '2'].map((text) => ({
    ...version(text, [lamp]),
    built: text,
    files: new Map([
      ['spec/a.js', 'a'],
      ['spec/b.js', text],
    ]),
  }))
  t.deepEqual(differingFiles(one!, other!), ['spec/b.js'])
  const text = formatDiff(one!, other!, [], [], { width: 100, paint: noPaint })
  t.true(text.endsWith('\nfiles\n  ~ spec/b.js\n'), text)
})

test('an anonymous function is identified by its source', (t) => {
  const guarded = (guard: () => boolean) => off({ BREAK: { guard: guard as never } })
  const [before, after] = [guarded(() => true)(lamp), guarded(() => false)(lamp)]
  const [machine] = compareMachines([before], [after])
  const fields = machine?.states.flatMap(({ transitions }) =>
    transitions.flatMap((each) => (each.kind === 'changed' ? each.fields : [])),
  )
  t.deepEqual(fields, [{ field: 'function', before: '() => true', after: '() => false' }])
})

test('machines that only one version has, and rules whose prose differs', (t) => {
  const other = setup({}).createMachine({ id: 'bell', initial: 'a', states: { a: {} } })
  const [before, after] = [
    version('a', [lamp], { 'LAMP-1': 'it MUST glow', 'LAMP-2': 'it hums' }),
    version('b', [other], { 'LAMP-1': 'it SHOULD glow', 'LAMP-5': 'it rings' }),
  ]
  t.deepEqual(
    compareMachines(before.machines, after.machines).map(({ id, kind }) => [id, kind]),
    [
      ['lamp', 'removed'],
      ['bell', 'added'],
    ],
  )
  t.deepEqual(
    compareRules(before, after)
      .slice(0, 3)
      .map(({ id, kind, text }) => `${id} ${kind}: ${text}`),
    ['LAMP-1 changed: it SHOULD glow', 'LAMP-2 removed: it hums', 'LAMP-5 added: it rings'],
  )
})

test('source text is the same when only spaces differ', (t) => {
  t.true(sameSource('(a) => { return a; }', '(a) => {\n  return a\n}'))
  t.false(sameSource('() => 1', '() => 2'))
  t.is(sourceOf(assign({ pushes: 1 })), 'assign({ pushes: 1 })')
})

const much = chain(
  off({ PUSH: { '#2': null }, BREAK: { target: 'on' } }),
  add({ states: { mended: { on: { BREAK: 'broken' } } } }),
  provide({ guards: { hasPower: () => false } }),
)

test('one chart has both: signs before what is gone, new, or the same with another function', (t) => {
  const [machine] = compareMachines([lamp], [much(lamp)])
  const chart = mergedChart(machine!)
  t.deepEqual(
    allStates(chart.root).map(({ name }) => name),
    ['lamp', 'off', 'on', 'broken', '+ mended'],
  )
  t.deepEqual(
    allTransitions(chart).map((each) => `${formatTransition(each)} -> ${each.target ?? ''}`),
    [
      '~ PUSH [hasPower] / count (LAMP-1) -> on',
      '− PUSH #2 [else] / hum (LAMP-2) -> ',
      '− BREAK -> broken',
      '+ BREAK -> on',
      'PUSH (LAMP-3) -> off',
      '+ BREAK -> broken',
    ],
  )
})

inGate(test)(
  'pictures: SVG colours what differs and dashes what is gone; Mermaid has signs and classes',
  async (t) => {
    const files = await diffFiles(compareMachines([lamp], [much(lamp)]))
    t.deepEqual(
      files.map(({ name }) => name),
      ['diff-lamp.svg', 'diff-lamp.md'],
    )
    const [svg, page] = files.map(({ text }) => text)
    t.regex(svg!, /<path class="arrow is-removed"/)
    t.regex(svg!, /<path class="arrow is-added"/)
    t.regex(svg!, /<rect class="atomic is-added"[^>]*>\n<text class="title"[^>]*>\+ mended</)
    t.regex(svg!, /<tspan class="event is-removed">− PUSH</)
    t.true(page!.includes('s_off --> s_broken : − BREAK\n'))
    t.true(page!.includes('class s_mended added\n'))
    t.deepEqual(await diffFiles(compareMachines([lamp], [lamp])), [])
  },
)

test('a function that was passed into another one is shown with it', (t) => {
  const pushedBy = (isEnough: (count: number) => boolean) => () => isEnough(1)
  const before = lamp.provide({ guards: { hasPower: pushedBy((count) => count > 1) } })
  const after = lamp.provide({ guards: { hasPower: pushedBy((count) => count > 5) } })
  const [machine] = compareMachines([before], [after], true, capturedBy)
  const [guard] = machine!.functions
  t.regex(guard!.before!, /isEnough\(1\)\nwith isEnough = \(count\) => count > 1$/)
  t.regex(guard!.after!, /isEnough\(1\)\nwith isEnough = \(count\) => count > 5$/)
})
