/** Users' files behind a symbolic link, as in the temporary folders of macOS. */
import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { requestFrom } from '../../../src/check/io/counterexample-files.js'
import { importFile } from '../../../src/check/io/source-file.js'
import { temporaryFolder } from '../../support/folders.js'

function linkedFolder(t: ExecutionContext) {
  const top = temporaryFolder(t)
  const [real, link] = [join(top, 'private', 'real'), join(top, 'link')]
  mkdirSync(real, { recursive: true })
  symlinkSync(real, link, 'junction')
  return { top, real: realpathSync(real), link }
}

test('an error in a file behind a link names its line', async (t) => {
  const file = join(linkedFolder(t).link, 'broken.mjs')
  writeFileSync(file, '\n\nnull.x\n')
  await t.throwsAsync(importFile(file, 'variant'), { message: /link.broken\.mjs:3:6: TypeError/ })
})

test('a counterexample behind a link finds its variant by either path of its folder', (t) => {
  const { top, real, link } = linkedFolder(t)
  const saved = (variant: string) =>
    requestFrom({ model: 'acl', bounds: {}, variant }, join(link, 'out')).variant!
  const outside = join(top, 'variant.ts')
  for (const folder of [link, real]) t.is(resolve(folder, 'out', saved(outside)), outside)
  t.is(saved(join(link, 'variant.ts')), '../variant.ts')
})
