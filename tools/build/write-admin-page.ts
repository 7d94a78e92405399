/** Writes the page of a running server into `dist/admin/`, from where the admin server sends it. */
import { copyFileSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'esbuild'
import { root } from '../checkout.js'

const from = join(root, 'src/site/browser/admin')
const out = join(root, 'dist/admin')
mkdirSync(out, { recursive: true })
copyFileSync(join(from, 'index.html'), join(out, 'index.html'))
await build({
  entryPoints: [join(from, 'page.tsx'), join(from, 'page.css')],
  tsconfig: join(root, 'src/site/browser/tsconfig.json'),
  bundle: true,
  minify: true,
  format: 'esm',
  target: 'es2022',
  outdir: out,
})
