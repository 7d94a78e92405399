// runner: computes
import { mkdirSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { pathToFileURL } from 'node:url'
import test from 'ava'
import { loginFrom, pathOf } from '../../../src/server/io/jaas-file.js'
import { ScratchFolder } from '../../../src/base/io/scratch-folder.js'
import { digestModule } from '../../support/sasl-login.js'

test('the JAAS file has a path or a URL, as Java accepts them', (t) => {
  const folder = new ScratchFolder('jaas paths')
  t.teardown(() => folder.remove())
  const text = `Server { ${digestModule} user_ann="\${secret}"; };`
  const write = (name: string) => {
    const path = join(folder.path, name)
    mkdirSync(join(path, '..'), { recursive: true })
    writeFileSync(path, text)
    return path
  }
  const [path, encoded] = [write('a b/jaas.conf'), write('c%20d+e.conf')]
  const url = pathToFileURL(path).href
  const names = [
    ...[path, relative('', path), url, `file:${path}`, `FILE:${path}`, `file:${relative('', path)}`],
    ...[url.replace('file://', 'file:'), url.replace('file://', 'file://localhost'), `${url}#x`],
    ...[url.replace('file:///', 'file://'), '${folder}/a b/jaas.conf', 'file:${folder}${/}a%20b/jaas.conf'],
    ...[encoded, `file:${encoded}`],
  ]
  const javaProperties = { folder: folder.path, secret: 'annsecret' }
  for (const name of names)
    for (const named of [name, `=${name}`])
      t.is(loginFrom(named, 'Server', { javaProperties })?.users.get('ann'), 'annsecret', named)
})

test('an unreadable JAAS file is refused by its name', (t) => {
  const none = () => undefined
  t.throws(() => pathOf('https://host/jaas.conf', none), { message: /"https:.*; expected a path, or a URL/ })
  t.throws(() => pathOf('${x}/jaas.conf', none), { message: /system property x is not set/ })
  for (const named of ['/none/jaas.conf', '=file:/none/jaas.conf', 'file:///none/jaas.conf'])
    t.throws(() => loginFrom(named, 'Server', { javaProperties: {} }), {
      message: /^\/+none\/jaas\.conf: can't be read/,
    })
})
