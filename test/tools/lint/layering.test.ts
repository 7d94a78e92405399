/** The lint rules report each forbidden import and statement, and no others. */
// The paths are compared with those in the linter's report, which have slashes on Windows too.
import { basename, dirname, join, parse } from 'node:path/posix'
import test from 'ava'
import { reports } from './reports.js'

const use = (from: string) => `import { it } from '${from}'\nexport const uses = it\n`

const forbidden: readonly (readonly [file: string, text: string, why: RegExp])[] = [
  ['spec/tree/tree-model.ts', use('fast-check'), /xstate and nothing else/],
  ['spec/tree/tree-model.ts', use('node:crypto'), /xstate and nothing else/],
  ['spec/tree/tree-model.ts', use('../../../src/core/tree/txn.js'), /never imports the implementation/],
  [
    'spec/tree/tree-model.ts',
    `export * from '../../../src/core/tree/txn.js'\n`,
    /never imports the implementation/,
  ],
  ['spec/tree/tree-model.ts', 'export const now = () => Date.now()\n', /clock is an input/],
  ['spec/tree/tree-model.ts', 'export const now = () => new Date()\n', /clock is an input/],
  ['spec/tree/tree-model.ts', 'export const any = () => Math.random()\n', /Chance is an input/],
  ['src/core/tree/tree.ts', use('../../../spec/tree/tree-model.js'), /never imports a spec machine/],
  [
    'src/core/tree/tree.ts',
    `import type { it } from '../../../spec/tree/tree-types.js'\nexport type Uses = it\n`,
    /never imports a spec machine/,
  ],
  ['src/server/a/deep.ts', use('../../../spec/service/abstract-service.js'), /never imports a spec machine/],
  [
    'src/server/io/server.ts',
    use('../../../spec/service/abstract-service.js'),
    /never imports a spec machine/,
  ],
  ...[
    'node:net',
    'node:fs',
    'node:fs/promises',
    'node:timers',
    'net',
    'fs/promises',
    'worker_threads',
    'pino',
    'pino-pretty',
  ].map((name) => ['src/server/core.ts', use(name), /only folders named io/] as const),
  ['src/server/core.ts', use('./io/server.js'), /do not know who runs them/],
  ['src/server/storage/recovery.ts', use('node:fs'), /only folders named io/],
  ['src/server/storage/recovery.ts', use('../io/disk/file-disk.js'), /do not know who runs them/],
  [
    'src/server/storage/snapshot/snapshot-file.ts',
    'export const any = () => Math.random()\n',
    /Chance is an input/,
  ],
  [
    'src/server/storage/log/log-writer.ts',
    'export const soon = () => setImmediate(() => {})\n',
    /touch the outside.*Take it as an input/,
  ],
  ['src/conform/suite/case.ts', use('node:net'), /only folders named io/],
  ['src/diagram/draw.ts', use('node:fs'), /only folders named io/],
  ['src/server/server.ts', use('node:fs'), /only folders named io/],
  ['src/check/engine/explorer.ts', use('node:worker_threads'), /only folders named io/],
  ['src/check/models/built-in-models.ts', use('node:fs'), /only folders named io/],
  ['src/check/engine/explorer.ts', use('../io/exploration.js'), /do not know who runs them/],
  ['src/check/engine/explorer.ts', use('../../../test/help.js'), /imports a test/],
  ['src/check/engine/explorer.ts', 'export const now = () => performance.now()\n', /touch the outside/],
  ['src/check/io/exploration.ts', use('../../../test/help.js'), /imports a test/],
  ['src/server/core.ts', use('../../test/help.js'), /imports a test/],
  ['src/server/core.ts', 'export const later = () => setTimeout(() => undefined, 1)\n', /touch the outside/],
  ['src/server/core.ts', 'export const home = process.env\n', /touch the outside/],
  ['src/core/session/tracker.ts', 'export const now = () => Date.now()\n', /clock is an input/],
  [
    'src/core/session/tracker.ts',
    "export const it = () => import('node:net')\n",
    /hide what a layer depends on/,
  ],
  ['src/core/session/tracker.ts', 'export default 1\n', /no-default-export/],
  ['spec/tree/tree-model.ts', 'export default 1\n', /no-default-export/],
  ['src/server/io/server.ts', 'export default 1\n', /no-default-export/],
  [
    'spec/broadcast/new.ts',
    use('../ensemble/ensemble-world.js'),
    /spec\/broadcast stands before spec\/ensemble/,
  ],
  ['spec/service/new.ts', use('../variants/variant.js'), /spec\/service stands before spec\/variants/],
  ['spec/ensemble/new.ts', `export * from '../variants/variant.js'\n`, /stands before spec\/variants/],
  ['src/core/wire/new.ts', use('../../server/stats.js'), /src\/core\/wire stands before src\/server/],
  ['src/diagram/new.ts', use('../check/model/model.js'), /src\/diagram stands before src\/check\/model/],
  [
    'src/check/engine/new.ts',
    `export type It = import('../report/format-result.js').It\n`,
    /src\/check\/engine stands before src\/check\/report/,
  ],
  [
    'src/cli/check/new.ts',
    use('../../check/run/own-bounds.js'),
    /may not import src\/check\/run\/own-bounds.ts/,
  ],
  ['src/check/print/new.ts', use('../io/engine.js'), /do not know who runs them/],
  ['src/attic/new.ts', 'export const it = 1\n', /src\/attic\/\d+-new.ts is in no layer/],
  ['spec/tree/new.ts', use('./back.js'), /circle: (spec\/tree\/\d+-new.ts) -> spec\/tree\/back.ts -> \1/],
  [
    'spec/acl/new.ts',
    `import type { it } from './back.js'\nexport type Uses = it\n`,
    /circle: spec\/acl\/\d+-new.ts -> /,
  ],
  ['src/core/tree/new.ts', 'Promise.resolve()\n', /no-floating-promises/],
  ['src/core/tree/new.ts', 'export const it = [10, 9].sort()\n', /require-array-sort-compare/],
  ['test/new.ts', '[1].forEach(async () => {})\n', /no-misused-promises/],
  ['test/new.ts', 'export const it = { a: 1, ...{ b: 2 } }\n', /write the properties in place/],
  ['src/client/new.ts', 'export const it = (a: Buffer, b: Buffer) => a.copy(b)\n', /copyRange/],
  ['src/client/new.ts', 'export const it = (a: Buffer, b: Buffer) => a.equals(b)\n', /equalBytes/],
  ['src/client/new.ts', 'export const it = Buffer.compare\n', /equalBytes/],
  ['src/client/new.ts', "const a = Buffer.alloc(4)\nexport const it = () => a.write('a')\n", /outsideHeap/],
  ['src/site/animation/new.ts', use('../browser/page.js'), /stands before src\/site\/browser/],
  ['src/site/browser/new.tsx', use('./back.js'), /circle: .*new.tsx -> .*back.tsx -> /],
  ['tools/check/new.ts', 'export const it = await 1\n', /await-thenable/],
  [
    'spec/tree/new.ts',
    'export function it(of: 1 | 2) {\n  switch (of) {\n    case 1:\n  }\n}\n',
    /switch-exhaustiveness-check/,
  ],
  ['src/server/io/server.ts', 'export const it = (of: Socket) => of.resetAndDestroy()\n', /use resetSocket/],
  [
    'src/site/browser/new.ts',
    `import { useEffect } from 'preact/hooks'\nexport const it = useEffect\n`,
    /use useLayoutEffect/,
  ],
  ['src/core/tree/tree.ts', 'export const it = (value: any) => value\n', /no-explicit-any/],
  [
    'src/core/tree/tree.ts',
    `import { it } from './it.js'\nexport type Uses = it\n`,
    /consistent-type-imports/,
  ],
]

const allowed: readonly (readonly [file: string, text: string])[] = [
  ['spec/tree/tree-machine.ts', use('xstate')],
  ['test/new.ts', 'export const it = (b: boolean) => ({ a: 1, ...(b ? { b } : {}) })\n'],
  ['spec/tree/tree-machine.ts', use('../vocabulary/index.js')],
  ['spec/service/abstract-service.ts', use('../tree/tree-model.js')],
  ['src/core/tree/tree.ts', use('../../../spec/vocabulary/index.js')],
  ['src/server/core.ts', use('../core/wire/index.js')],
  ['src/server/io/server.ts', use('node:net')],
  ['src/server/io/server.ts', 'export const now = () => Date.now()\n'],
  ['src/compare/traces/service-validator.ts', use('../../../spec/service/abstract-service.js')],
  ['src/diagram/machines.ts', use('../../../spec/service/service-machine.js')],
  ['src/cli/serve/serve-command.ts', use('../../server/io/server.js')],
  ['src/check/models/built-in-models.ts', use('../../../spec/ensemble/ensemble-network.js')],
  ['src/cli/check/new.ts', use('../../check/run/run-plan.js')],
  ['src/conform/suite/io/read-cases.ts', use('node:fs')],
  ['src/check/io/exploration.ts', use('node:fs')],
  ['src/check/io/load-version.ts', use('../../../spec/variants/variant.js')],
  ['tools/check/check-larger-bounds.ts', use('node:fs')],
  ['tools/check/check-larger-bounds.ts', use('../../src/check/io/explore-space.js')],
]

/** Each case has a file of its own, so that one run of the linter validates all. */
const cases = [...forbidden, ...allowed].map(([file, text, why], at) => ({
  path: join(dirname(file), `${at + 1}-${basename(file)}`),
  text,
  why,
}))
const files = new Map<string, string>()
for (const { path, text } of cases) {
  files.set(path, text)
  const imported = /'(\.[^']*)\.js'/.exec(text)?.[1]
  if (imported === undefined || join(dirname(path), imported).startsWith('..')) continue
  const target = imported === './back' ? use(`./${parse(path).name}.js`) : 'export const it = 1\n'
  const module = join(dirname(path), imported)
  files.set(`${module}.${module.includes('browser') ? 'tsx' : 'ts'}`, target)
}

// The first test runs the linter, because an error at the top level would also end the other files of this process.
// The promise remembers a failure too, so the other tests don't repeat it.
let reported: Promise<ReturnType<typeof reports>> | undefined
const errorsOf = async (path: string): Promise<string[]> =>
  (await (reported ??= Promise.resolve(files).then(reports)))(path)

for (const { path, text, why } of cases)
  test(`${why === undefined ? 'allowed' : 'reported'} in ${path}: ${text.split('\n')[0]}`, async (t) => {
    if (why === undefined) t.deepEqual(await errorsOf(path), [])
    else t.regex((await errorsOf(path)).join('\n'), why)
  })
