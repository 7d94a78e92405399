/** The default realm as the system's library finds it. A process of its own asks, because the variables are those of a process. */
// runner: alone
import { execFile } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
import test from 'ava'
import { GssLibrary } from '../../../../src/base/io/kerberos/gss-library.js'
import { temporaryFolder } from '../../../support/folders.js'
import { skipMissing } from '../../../support/skips.js'

/** The value of `KRB5_CONFIG`, and Java's options. */
type Setting = readonly [krb5: string, javaProperties?: Readonly<Record<string, string>>]

const program = `const { GssLibrary } = await import(${JSON.stringify(resolve('dist/src/base/io/kerberos/gss-library.js'))})
  const realms = []
  for (const [krb5, javaProperties] of JSON.parse(process.argv[1])) {
    process.env.KRB5_CONFIG = krb5
    const library = await GssLibrary.load(javaProperties).catch(({ message }) => ({ defaultRealm: () => message }))
    realms.push(library.defaultRealm() ?? 'none')
  }
  console.log(JSON.stringify(realms))`

async function defaultRealms(settings: readonly Setting[]): Promise<string[]> {
  const args = ['--input-type=module', '-e', program, JSON.stringify(settings)]
  const { stdout } = await promisify(execFile)(process.execPath, args)
  return JSON.parse(stdout) as string[]
}

const isInstalled = await GssLibrary.load().then(
  () => true,
  () => false,
)

if (!isInstalled) skipMissing('default realm', 'libgssapi-krb5-2')
else
  test('AUTHENTICATION-32: the default realm is that of krb5.conf, in each form of it', async (t) => {
    const folder = temporaryFolder(t)
    const write = (name: string, text: string): string => {
      const path = join(folder, name)
      writeFileSync(path, `${text}\n`)
      return path
    }
    mkdirSync(join(folder, 'parts'))
    const corp = write('parts/corp', '[libdefaults]\ndefault_realm = CORP.TEST')
    const other = write('other', '[libdefaults]\n default_realm = OTHER.TEST')
    const without = write('without', '[libdefaults]\n rdns = false\n dns_lookup_realm = false')
    const cases: [Setting, string][] = [
      [[corp], 'CORP.TEST'],
      [[`${corp}:${other}`], 'CORP.TEST'],
      [[`${without}:${other}`], 'OTHER.TEST'],
      [[write('include', `include ${corp}`)], 'CORP.TEST'],
      [[write('includedir', `includedir ${folder}/parts`)], 'CORP.TEST'],
      [[without], 'none'],
      [['/none'], 'none'],
      [[corp, { 'java.security.krb5.conf': other }], 'OTHER.TEST'],
      [[corp, { 'java.security.krb5.realm': 'JAVA.TEST' }], 'JAVA.TEST'],
      [
        [corp, { 'java.security.krb5.conf': '/none' }],
        'java.security.krb5.conf is "/none", which doesn\'t exist',
      ],
    ]
    t.deepEqual(
      await defaultRealms(cases.map(([setting]) => setting)),
      cases.map(([, realm]) => realm),
    )
  })
