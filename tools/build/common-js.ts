/**
 * esbuild's options for a CommonJS bundle that Jest can load with its defaults. Most packages stay outside. Bundlers and Node's own
 * `require` get the ES modules instead, by the conditions `module` and `module-sync`.
 */
import type { BuildOptions, Plugin } from 'esbuild'

/** `@exodus/bytes` exists only as an ES module, which Jest can't load, so it goes into the bundle. */
const packagesOutside: Plugin = {
  name: 'packages outside',
  setup({ onResolve }) {
    onResolve({ filter: /^[^.]/ }, ({ path, kind }) =>
      kind === 'entry-point' || path.startsWith('@exodus/bytes/') ? undefined : { path, external: true },
    )
  },
}

export const commonJs = {
  bundle: true,
  platform: 'node',
  format: 'cjs',
  target: 'node26',
  plugins: [packagesOutside],
  // Jest rejects `import()` too.
  supported: { 'dynamic-import': false },
  // The modules pass their URL only to `createRequire`, which also accepts a path.
  define: { 'import.meta.url': '__filename' },
  // Jest's environment for browsers lacks these two globals.
  banner: { js: "'use strict'\nconst { TextDecoder, TextEncoder } = require('node:util')" },
  logLevel: 'warning',
} satisfies BuildOptions
