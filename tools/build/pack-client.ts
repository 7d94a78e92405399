/**
 * `npm run task pack:client`: the client as a package of its own, `zoospec-client`. Its manifest, changelog and the beginning of its README
 * are in `pack-client/`. Arguments go to `npm pack`.
 */
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'esbuild'
import { root } from '../checkout.js'
import { commonJs } from './common-js.js'
import { typesInOne } from './pack-client-types.js'
import { packStaged } from './pack-staged.js'

const source = join(root, 'tools/build/pack-client')
const entry = join(root, 'dist/src/client/io/connect')

interface Manifest {
  readonly license: string
  readonly dependencies: Readonly<Record<string, string>>
  readonly optionalDependencies: Readonly<Record<string, string>>
}
const manifestIn = (folder: string) =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest

/** What only readers of the spec look up: `(CLIENT-24)`, `LOCK-20: `. */
const withoutRules = (text: string): string =>
  text.replaceAll(/ \([A-Z]+-\d+(, [A-Z]+-\d+)*\)|(?<=\* )[A-Z]+-\d+: /g, '')

/** The manual without what only the checkout has: rules, drawn machines, the checker, and links to other pages. */
function manual(): string {
  return withoutRules(readFileSync(join(root, 'docs/client.md'), 'utf8'))
    .replace(/^### Your own recipe\n[^]*?(?=^## )/m, '')
    .replace(/ `npm run task pack:client`.*| Each has \[written rules\].*/g, '')
    .replaceAll(/^`FAILOVERS=.*? simulations\. | The model checker accepts your own[^]*?\n```\n/gm, '')
    .replaceAll(/\[([^\]]+)\]\((?!https?:|#)[^)]+\)/g, '$1')
    .replaceAll('zoospec/client', 'zoospec-client')
}

/** npm checks that a package with provenance names the repository whose workflow has built it. */
function repository(): object {
  const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: name } = process.env
  return server && name ? { repository: { type: 'git', url: `git+${server}/${name}.git` } } : {}
}

const { license, dependencies, optionalDependencies } = manifestIn(root)
const { xstate } = dependencies
const { koffi } = optionalDependencies
const manifest = {
  ...manifestIn(source),
  license,
  ...repository(),
  dependencies: { xstate },
  peerDependencies: { koffi },
  peerDependenciesMeta: { koffi: { optional: true } },
}

async function fill(folder: string): Promise<void> {
  await build({
    entryPoints: [`${entry}.js`],
    outfile: join(folder, 'index.js'),
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    external: ['xstate', 'koffi'],
    logLevel: 'warning',
  })
  await build({ ...commonJs, entryPoints: [`${entry}.js`], outfile: join(folder, 'index.cjs') })
  const types = withoutRules(typesInOne(`${entry}.d.ts`)).replaceAll('zoospec/client', 'zoospec-client')
  writeFileSync(join(folder, 'index.d.cts'), types)
  // An ES module may import CommonJS declarations, but not the other way round.
  writeFileSync(join(folder, 'index.d.ts'), "export * from './index.cjs'\n")
  copyFileSync(join(root, 'LICENSE'), join(folder, 'LICENSE'))
  copyFileSync(join(source, 'CHANGELOG.md'), join(folder, 'CHANGELOG.md'))
  writeFileSync(join(folder, 'README.md'), `${readFileSync(join(source, 'README.md'), 'utf8')}\n${manual()}`)
}

await packStaged(manifest, fill, process.argv.slice(2))
