/** `zoospec configuration`: what a `zoo.cfg` would do, without a server. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { main as configuration } from '../../src/cli/configuration/configuration-verb.js'
import { temporaryFolder } from '../support/folders.js'
import { secured } from '../support/secured-server.js'
import { withSlashes } from '../support/with-slashes.js'

async function check(file: string) {
  let text = ''
  const code = await configuration([file], { write: (part) => (text += part) })
  return [code, text] as const
}

test('a file is checked without starting a server: warnings, errors and unusable certificates', async (t) => {
  const place = temporaryFolder(t)
  const file = join(place, 'zoo.cfg')
  const text = (lines: readonly string[]) => ['dataDir=/nowhere', 'clientPort=2181', ...lines].join('\n')

  writeFileSync(file, text(secured))
  t.deepEqual(await check(file), [0, `${file}: 0 warnings, no error\n`])

  writeFileSync(file, text(['some.key=1', 'snapCount=1']))
  const [code, warned] = await check(file)
  t.is(code, 0)
  t.regex(
    warned,
    /zoo\.cfg:3: some\.key is an unknown key.*\n.*snapCount is 1; 2 is used\n.*: 2 warnings, no error\n$/,
  )

  const wrong = [
    [
      ['tickTime=2s'],
      /zoo\.cfg:3: tickTime is "2s"; expected .*\n.*: 0 warnings, and an error: no server starts\n$/,
    ],
    [['secureClientPort=2281'], /^ssl\.keyStore\.location is missing/],
    [['sslQuorum=true'], /^ssl\.quorum\.keyStore\.location is missing/],
    [['java.security.auth.login.config=/nowhere/jaas'], /\/nowhere\/jaas/],
  ] as const
  for (const [lines, found] of wrong) {
    writeFileSync(file, text(lines))
    const [failed, printed] = await check(file)
    t.is(failed, 1, lines[0])
    t.regex(printed, found)
  }
  t.is((await check(join(place, 'none.cfg')))[0], 1)
})

test('the check reports ignored access control lists, and reads the line of a member by its myid', async (t) => {
  const place = temporaryFolder(t)
  const file = join(place, 'zoo.cfg')
  const members = ['initLimit=5', 'syncLimit=2', 'server.1=a:1:2;2181', 'server.2=b:1:2;;2281']
  writeFileSync(file, [`dataDir=${withSlashes(place)}`, 'skipACL=yes', ...members].join('\n'))
  const [code, unnumbered] = await check(file)
  t.is(code, 0)
  t.regex(
    unnumbered,
    /^skipACL=yes: access control lists are ignored.*\n.*myid can't be read.*\n.*: 2 warnings, no error\n$/,
  )
  writeFileSync(join(place, 'myid'), '1')
  t.regex((await check(file))[1], /: 1 warning, no error\n$/)
  writeFileSync(join(place, 'myid'), '2')
  const [failed, secure] = await check(file)
  t.is(failed, 1)
  t.regex(secure, /\nssl\.keyStore\.location is missing/)
})
