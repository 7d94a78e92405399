/** The folders that an operator names, in the notations of POSIX and of Windows. */
// runner: computes
import test from 'ava'
import type { Disk } from '../../../src/server/storage/disk.js'
import { parentOf } from '../../../src/server/storage/named-folder.js'
import { foldersToBackUp } from '../../../src/server/storage/stopped-folders.js'

test('a folder version-2 leads to its dataDir, with slashes or backslashes', (t) => {
  const parents = {
    '/zk//version-2/': '/zk',
    '/version-2': '/',
    'version-2': '.',
    'D:\\zk\\version-2\\': 'D:\\zk',
    'D:\\zk/version-2': 'D:\\zk',
    'D:\\version-2': 'D:\\',
    '\\\\host\\share\\version-2': '\\\\host\\share',
    'D:\\old-version-2': undefined,
    'D:\\version-2\\zk': undefined,
  }
  for (const [path, parent] of Object.entries(parents)) t.is(parentOf(path), parent, path)
})

test('a mistyped folder of Windows gets a suggestion', (t) => {
  const list = (folder: string): readonly string[] => {
    if (folder !== 'D:\\zk') throw new Error('ENOENT')
    return ['data']
  }
  t.throws(() => foldersToBackUp({ list } as Disk, { dataDir: 'D:\\zk\\dtaa', dataLogDir: null }, false), {
    message: /Did you mean D:\\zk\\data\?/,
  })
})

test('a message continues a path with the separator that the operator used', (t) => {
  const contents: Record<string, string[]> = { zk: ['data'], 'zk/data/version-2': ['snapshot.0'] }
  for (const root of ['D:\\', 'D:/', '\\\\host\\share\\', '.\\', '/', '/a\\b/']) {
    const list = (folder: string): readonly string[] => contents[folder.slice(root.length)] ?? []
    const backUp = (dataDir: string) => () =>
      foldersToBackUp({ list } as Disk, { dataDir, dataLogDir: null }, false)
    const path = (...names: readonly string[]) => root + names.join(root.at(-1))
    t.throws(backUp(path('zk')), {
      message: `${path('zk')}: there is no snapshot.ZXID here or in ${path('zk', 'version-2')}. Did you mean ${path('zk', 'data')}?`,
    })
    t.throws(backUp(`${root}zk/data`), {
      message: (text) => text.startsWith(`${path('zk', 'data', 'version-2')}: `),
    })
  }
})
