/** Follows each kind of hint that `zoospec check` prints about a variant, and tests which models it runs by default. */
// runner: computes, alone
import test, { type ExecutionContext } from 'ava'
import { engine } from '../../src/check/io/engine.js'
import type { Engine } from '../../src/check/run/context.js'
import { exploreSpace } from '../../src/check/io/explore-space.js'
import { spaceOf } from '../../src/check/io/requested-space.js'
import type { ModelRequest } from '../../src/check/model/counterexample.js'
import { checkWith } from '../../src/cli/check/check-command.js'
import { temporaryFile, temporaryFolder } from '../support/folders.js'
import { kept } from '../support/output.js'

const fileWith = (t: ExecutionContext, fields: string): string =>
  temporaryFile(
    t,
    'change.ts',
    `import { patch, provide } from 'zoospec/variant'
export const variant = { id: 'change', title: 'a change', forbidden: [], ${fields} }`,
  )

/** @param isDry whether each model holds after its first state, for hints that depend only on the plan */
async function run(file: string, flags: string, isDry = false) {
  const asked: ModelRequest[] = []
  const runCheck: Engine['runCheck'] = async (request, options, ...rest) => {
    asked.push(request)
    if (options.walk) return engine.runCheck(request, { ...options, workers: 1 }, ...rest)
    const result = await exploreSpace(await spaceOf(request), {
      request,
      maxStates: isDry ? 1 : options.states,
      ...(isDry && { maxDepth: 0 }),
    })
    return isDry ? { ...result, verdict: 'holds', exhausted: true } : result
  }
  const output = kept()
  const args = ['--variant', file, '--verbose', ...flags.split(' ').filter(Boolean)]
  const code = await checkWith({ ...engine, runCheck }, args, output, new AbortController().signal)
  return { code, asked, text: output.text().replace(/\s+/g, ' ') }
}
const plan = (file: string, flags = '') => run(file, `${flags} --no-beyond`, true)
const refusalOf = (file: string, flags = '') =>
  plan(file, flags).then(
    () => '',
    ({ message }: Error) => message,
  )

const changing = (t: ExecutionContext, bounds: string, ...machines: string[]): string =>
  fileWith(t, `bounds: { ${bounds} }, machines: { ${machines.map((id) => `${id}: patch({})`).join()} }`)

for (const [bounds, machines, models] of [
  ['', ['session'], 'session,service,lease'],
  ["model: 'service'", ['session'], 'service,session,lease'],
  ["model: 'service'", ['session', 'service'], 'service,lease'],
  ['', ['acl'], 'acl,service,tree'],
  ['', ['watcher'], 'watcher,service'],
  ['', ['lock'], 'lock,shared-lock'],
] as const)
  test.serial(
    `a change of ${machines.join(' and ')} with bounds { ${bounds} } runs in ${models}`,
    async (t) => {
      const { asked } = await plan(changing(t, bounds, ...machines))
      t.is(asked.map(({ model }) => model).join(), models)
    },
  )

for (const [flags, machines] of [
  [
    'session --sessions 1',
    "session: patch({ states: { closing: { on: { DISCONNECT: { actions: ['detach', 'closeConnection'] } } } } })",
  ],
  ['tree --requests 2 --no-further-samples', 'tree: provide({ guards: { mayWrite: () => true } })'],
  ['acl --connections 1', 'acl: provide({ guards: { schemeIsIp: () => false } })'],
  ['watcher --connections 1 --paths 1', 'watches: provide({ guards: { succeedsOrNoNode: () => false } })'],
  ['wire', 'wire: patch({ states: { awaitingHandshake: { on: { IDLE: null } } } })'],
  ['service --sessions 1 --requests 1', 'service: provide({ guards: { isClientAhead: () => false } })'],
])
  test.serial(`replaces: the hints of --model ${flags} lead to holds`, async (t) => {
    const replaces: string[] = []
    for (;;) {
      const file = fileWith(t, `bounds: {}, replaces: ${JSON.stringify(replaces)}, machines: { ${machines} }`)
      const { code, text } = await run(file, `--model ${flags} --no-beyond --out ${temporaryFolder(t)}`)
      const rule = /add replaces: \['(.*?)'\]/.exec(text)?.[1]
      if (rule === undefined || replaces.includes(rule))
        return void t.deepEqual([code, replaces.length > 0], [0, true], text)
      replaces.push(rule)
    }
  })

test.serial(
  "replaces: a variant's own rules and all of the spec's are accepted, and excuse no other",
  async (t) => {
    const machines = 'machines: { session: provide({ guards: { passwordIsRight: () => true } }) }'
    const file = fileWith(t, `bounds: { sessions: 1 }, replaces: ['LIMIT-1', 'SESSION-26'], ${machines}`)
    t.regex((await run(file, `--out ${temporaryFolder(t)}`)).text, /add replaces: \['SESSION-41'\]/)
  },
)

test.serial('not run: its model accepts the bounds and all machines of the variant', async (t) => {
  for (const file of [
    changing(t, "model: 'reconfiguration', joining: 1", 'leader'),
    changing(t, "model: 'answers', clients: 1", 'follower'),
  ]) {
    const [, model] = /machines too: --model (\S+)/.exec((await plan(file)).text)!
    t.is((await plan(file, `--model ${model}`)).asked[0]!.model, model!)
  }
  const { text } = await plan(changing(t, "model: 'answers'", 'answers', 'leader'))
  t.regex(text, /not run ensemble.*machines too(?!:)/)
})

test.serial('elsewhere, and a refused --model: the named model runs the whole variant', async (t) => {
  const file = changing(t, 'connections: 1', 'session', 'tree')
  for (const hint of [
    /--model (\S+) runs all of the variant/.exec((await plan(file)).text),
    /; use (\S+)$/.exec(await refusalOf(file, '--model tree')),
  ])
    t.notRegex((await plan(file, `--model ${hint![1]}`)).text, /elsewhere/)
})

test.serial('next: its flags raise a bound of their model, also in the final pass', async (t) => {
  const file = changing(t, '', 'session')
  const { text, asked } = await plan(file)
  const hints = [...text.matchAll(/ next (--.*?):/g)]
  t.is(hints.length, 2)
  for (const [at, [, flags]] of hints.entries()) {
    const { model, bounds } = asked[at]!
    t.notDeepEqual((await plan(file, flags)).asked.find((each) => each.model === model)!.bounds, bounds)
  }
})

const withoutRequests = (t: ExecutionContext, action: string): string =>
  fileWith(t, `bounds: { requests: 0 }, machines: { client: provide({ actions: { ${action}: () => {} } }) }`)

test.serial('try: its flags exercise the variant', async (t) => {
  const file = withoutRequests(t, 'withdraw')
  const [, flags] = / try (--.*?):/.exec((await run(file, '')).text)!
  t.is((await run(file, `${flags} --no-beyond`)).code, 0)
})

test.serial('repeat, and the last line: their flags show the violation again', async (t) => {
  const file = withoutRequests(t, 'failAll')
  const { text } = await run(file, '')
  for (const hint of [/ repeat add (.*?) to the command/, /npx zoospec check --variant \S+ (--model .*)$/])
    t.is((await run(file, `${hint.exec(text)![1]} --no-beyond`)).code, 1)
})

test.serial('--no-symmetry, or symmetry: false, reaches every model', async (t) => {
  const fields = 'machines: {}, quorums: { mayLead: (sid) => sid !== 1 }'
  const file = fileWith(t, `bounds: {}, ${fields}`)
  t.regex(await refusalOf(file), /--no-symmetry, or symmetry: false/)
  t.is(await refusalOf(file, '--no-symmetry'), '')
  t.is(await refusalOf(fileWith(t, `bounds: { symmetry: false }, ${fields}`)), '')
})

test.serial('did you mean: the name is accepted', async (t) => {
  for (const [typo, attempt] of Object.entries({
    sesion: (name: string) => refusalOf(changing(t, '', name)),
    conections: (name: string) => refusalOf(changing(t, `${name}: 1`, 'session')),
    leese: (name: string) => refusalOf(changing(t, '', 'session'), `--model ${name}`),
  }))
    t.is(await attempt(/did you mean (\w+)\?/.exec(await attempt(typo))![1]!), '')
})

const smallTree = '--model tree --requests 2 --no-further-samples --no-beyond'
const withGuards = (t: ExecutionContext, guards: string, replaces = '[]'): string =>
  fileWith(t, `bounds: {}, replaces: ${replaces}, machines: { tree: provide({ guards: { ${guards} } }) }`)

test('one run lists every entry that replaces lacks, and the variant holds with that list', async (t) => {
  const guards = 'mayWrite: () => true, mayDelete: () => false'
  const { code, text } = await run(withGuards(t, guards), smallTree)
  t.is(code, 1)
  const [, list = ''] = /add replaces: (\[[^\]]*,[^\]]*\])/.exec(text) ?? []
  t.deepEqual(list.match(/TREE-\d+/g)?.toSorted(), ['TREE-47', 'TREE-57'])
  t.is((await run(withGuards(t, guards, list), smallTree)).code, 0)
})

test('the list of missing entries comes with a violation that they would not excuse', async (t) => {
  const { text } = await run(withGuards(t, 'hasNoChildren: () => true'), smallTree)
  t.regex(text, /still violates TREE-12/)
})

test('the list of missing entries has the rule of each notification that the variant withholds', async (t) => {
  const file = temporaryFile(
    t,
    'silent.mjs',
    `import { named } from 'zoospec/spec/notation/named'
      import { serveWrite } from 'zoospec/spec/service/serve-requests'
      import { standardSubmodels } from 'zoospec/spec/service/standard-service'
      import { provide } from 'zoospec/variant'
      const quietly = named().does((before, event) => {
        const after = serveWrite(before, event, standardSubmodels)
        const others = after.outputs.filter(({ type }) => type !== 'notification')
        return after.outputs.length - others.length > 1 ? { ...after, outputs: others } : after
      })
      const machines = { service: provide({ actions: { serveWrite: quietly } }) }
      export const variant = { id: 'silent', title: 'no step notifies twice', forbidden: [], bounds: {}, machines }`,
  )
  const flags = '--model service --requests 1 --no-beyond'
  const { text } = await run(file, flags)
  const [, list = ''] = /add replaces: (\[[^\]]*,[^\]]*\])/.exec(text) ?? []
  t.regex(list, /'WATCHER-30', .*'WATCHER-32', 'WATCHER-33'/)
  t.notRegex(text, /still violates (WATCHER-30|WATCHER-31|WATCHER-32|WATCHER-33)/)
})
