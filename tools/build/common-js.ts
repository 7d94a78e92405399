/**
 * esbuild's options for a CommonJS bundle that Jest can load with its defaults. Packages stay outside. Bundlers and Node's own
 * `require` get the ES modules instead, by the conditions `module` and `module-sync`.
 */
import type { BuildOptions } from 'esbuild'

export const commonJs = {
  bundle: true,
  platform: 'node',
  format: 'cjs',
  target: 'node20',
  packages: 'external',
  // Jest rejects `import()` too.
  supported: { 'dynamic-import': false },
  // The modules pass their URL only to `createRequire`, which also accepts a path.
  define: { 'import.meta.url': '__filename' },
  // Jest's environment for browsers lacks these two globals.
  banner: { js: "'use strict'\nconst { TextDecoder, TextEncoder } = require('node:util')" },
  logLevel: 'warning',
} as const satisfies BuildOptions
