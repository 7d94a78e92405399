/**
 * Writes all modules of `zoospec serve` into one file, which Node loads in a third of the time. `src/cli/serve/load-serve.ts` says
 * when it is used. It isn't minified: a frame of a stack leads to its source by the comment that names each module.
 * Also writes `zoospec/server` and `zoospec/client` in CommonJS, because Jest doesn't load ES modules by default.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { build, type Plugin } from 'esbuild'
import { bundle } from '../../src/cli/serve/load-serve.js'
import { root } from '../checkout.js'
import { commonJs } from './common-js.js'

const built = join(root, 'dist/src')
const out = dirname(bundle)
/** Packages that every server loads. The others are found at run time, if they are installed. */
const alwaysUsed = ['pino', 'xstate', 'picocolors', '@exodus/bytes/encoding-lite.js']

const pathFrom = (folder: string, file: string): string => {
  const path = relative(folder, file).replaceAll('\\', '/')
  return path.startsWith('.') ? path : `./${path}`
}

/** Modules find their files from where they were compiled. */
const places: Plugin = {
  name: 'places of modules',
  setup({ onLoad }) {
    onLoad({ filter: /\.js$/ }, ({ path }) => {
      if (!path.startsWith(built)) return undefined
      const place = `new URL(${JSON.stringify(pathFrom(out, path))}, import.meta.url).href`
      return { contents: readFileSync(path, 'utf8').replaceAll('import.meta.url', place) }
    })
  },
}

/** Leaves some modules, and most packages, outside. */
const outside = (isOutside: (path: string, isLater: boolean) => boolean): Plugin => ({
  name: 'outside',
  setup({ onResolve }) {
    onResolve({ filter: /./ }, ({ path, kind, importer, resolveDir }) => {
      if (kind === 'entry-point' || path.startsWith('node:') || importer.includes('node_modules'))
        return undefined
      if (!path.startsWith('.')) return alwaysUsed.includes(path) ? undefined : { path, external: true }
      const file = join(resolveDir, path)
      return isOutside(file, kind === 'dynamic-import')
        ? { path: pathFrom(out, file), external: true }
        : undefined
    })
  },
})

const common = {
  absWorkingDir: root,
  bundle: true,
  platform: 'node',
  format: 'esm',
  write: false,
  logLevel: 'error',
} as const
const { metafile } = await build({
  ...common,
  entryPoints: [join(built, 'cli/main.js')],
  plugins: [outside((_, isLater) => isLater)],
  metafile: true,
})
// A second one of these modules would have error classes of its own.
const loaded = new Set(Object.keys(metafile.inputs).map((file) => join(root, file)))
const { outputFiles } = await build({
  ...common,
  entryPoints: [join(built, 'cli/serve/serve-command.js')],
  plugins: [outside((file) => loaded.has(file)), places],
  banner: {
    js: [
      "import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url);",
      // The global of this name is a getter, which optimized code calls at each use.
      "import { Buffer } from 'node:buffer';",
    ].join('\n'),
  },
})
writeFileSync(bundle, outputFiles[0]!.contents)

await build({
  ...commonJs,
  entryPoints: ['server/io/embedded-server.js', 'client/io/connect.js'].map((name) => join(built, name)),
  outdir: built,
  outExtension: { '.js': '.cjs' },
})
