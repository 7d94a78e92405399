/** The packed README links to the repository that package.json names. */
import { execFileSync } from 'node:child_process'
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { marked } from 'marked'
import { findWebAddress, withAbsoluteLinks } from '../../../tools/build/absolute-links.js'
import { packWithoutScripts } from '../../../tools/build/pack-staged.js'
import { temporaryFolder } from '../../support/folders.js'
import { inGate } from '../../support/skips.js'

const repository = 'https://example.org/owner/name'

test('each way to write a repository yields its web address, without a password', (t) => {
  for (const url of [
    `${repository}/`,
    `git+${repository}.git`,
    'https://user:secret@example.org/owner/name',
    'git@example.org:owner/name.git',
    'git+ssh://git@example.org:22/owner/name.git',
  ])
    t.is(findWebAddress({ url }), repository, url)
  t.is(findWebAddress('github:owner/name'), 'https://github.com/owner/name')
  for (const none of [undefined, {}, 'file:///owner/name', 'https://']) t.is(findWebAddress(none), undefined)
})

test('code, anchors and addresses of other sites stay as they are', (t) => {
  const page = '[a](#b) [c](https://example.com) `f[0](x)`\n```js\nf[0](x)\n```\n'
  t.is(withAbsoluteLinks(page, repository, 'HEAD'), page)
})

inGate(test)('every link and picture of the packed README names a file of the repository', async (t) => {
  const folder = temporaryFolder(t)
  for (const name of ['README.md', 'LICENSE']) cpSync(name, join(folder, name))
  writeFileSync(
    join(folder, 'package.json'),
    JSON.stringify({ name: 'a', version: '1.0.0', files: [], repository }),
  )
  await packWithoutScripts(folder, ['--silent', '--pack-destination', folder])
  const packed = execFileSync('tar', ['-xzOf', join(folder, 'a-1.0.0.tgz'), 'package/README.md']).toString()
  const links = (page: string) => [...marked(page, { async: false }).matchAll(/(href|src)="(.*?)"/g)]
  const expected = links(readFileSync('README.md', 'utf8')).map(([, kind, path = '']) => {
    if (/^(https:|#)/.test(path)) return path
    t.true(existsSync(path.split('#')[0]!), path)
    return `${repository}/${kind === 'src' ? 'raw' : 'blob'}/HEAD/${path}`
  })
  t.deepEqual(
    links(packed).map((link) => link[2]),
    expected,
  )
})
