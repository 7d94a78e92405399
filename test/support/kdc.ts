/** A Kerberos realm for a test: Debian's KDC on 127.0.0.1, with its files in a scratch folder. */
import { execFileSync, spawn } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { freePort } from '../../src/base/io/free-ports.js'
import { ScratchFolder } from '../../src/base/io/scratch-folder.js'
import { isReached } from './sockets.js'

export const isKdcInstalled = ['/usr/sbin/krb5kdc', '/usr/sbin/kadmin.local', '/usr/bin/kinit'].every(
  (path) => existsSync(path),
)

const realm = 'ZOOSPEC.TEST'

interface Kdc {
  /** The path of `krb5.conf`, for `KRB5_CONFIG`. */
  readonly config: string
  /** The path of another `krb5.conf`, with this default realm. */
  configFor(defaultRealm: string): string
  /** The options of Krb5LoginModule for a principal, whose key it writes to a keytab. */
  login(principal: string): string
  /** A file with a ticket for a principal, for `KRB5CCNAME`. */
  ticket(principal: string): string
}

export async function startKdc(t: { teardown(clean: () => void): void }): Promise<Kdc> {
  const folder = new ScratchFolder('kdc')
  const at = (name: string) => join(folder.path, name)
  const port = await freePort()
  const options = ['dns_lookup_kdc', 'dns_lookup_realm', 'dns_canonicalize_hostname', 'rdns'].map(
    (name) => `${name} = false\n`,
  )
  const configFor = (defaultRealm: string): string => {
    const file = at(`krb5-${defaultRealm}.conf`)
    writeFileSync(
      file,
      `[libdefaults]\ndefault_realm = ${defaultRealm}\nudp_preference_limit = 1\n${options.join('')}[realms]\n${realm} = {\n kdc = 127.0.0.1:${port}\n}\n`,
    )
    return file
  }
  const config = configFor(realm)
  const files = `database_name = ${at('principal')}\n key_stash_file = ${at('stash')}\n acl_file = ${at('acl')}`
  writeFileSync(
    at('kdc.conf'),
    `[kdcdefaults]\nkdc_listen = 127.0.0.1:${port}\nkdc_tcp_listen = 127.0.0.1:${port}\n[realms]\n${realm} = {\n ${files}\n}\n`,
  )
  const env = { ...process.env, KRB5_CONFIG: config, KRB5_KDC_PROFILE: at('kdc.conf') }
  const run = (command: string, ...args: string[]) => execFileSync(command, args, { env, stdio: 'pipe' })
  run('/usr/sbin/kdb5_util', 'create', '-s', '-r', realm, '-P', 'master')
  const kdc = spawn('/usr/sbin/krb5kdc', ['-n'], { env, stdio: 'ignore' })
  t.teardown(() => {
    kdc.kill()
    folder.remove()
  })
  while (!(await isReached(port))) await sleep(20)
  const keytab = (principal: string): string => {
    const file = at(`${principal.replace('/', '-')}.keytab`)
    if (existsSync(file)) return file
    run('/usr/sbin/kadmin.local', '-q', `addprinc -randkey ${principal}`)
    run('/usr/sbin/kadmin.local', '-q', `ktadd -k ${file} ${principal}`)
    return file
  }
  return {
    config,
    configFor,
    login: (principal) =>
      `com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true keyTab="${keytab(principal)}" principal="${principal}@${realm}"`,
    ticket(principal) {
      const cache = at(`${principal}.cache`)
      run('/usr/bin/kinit', '-c', cache, '-k', '-t', keytab(principal), principal)
      return cache
    },
  }
}
