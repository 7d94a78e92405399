/** What `zoospec backup` and `zoospec restore` work on: a running server's admin address, or a stopped server's folder. */
import { realpathSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import type { ConnectionOptions } from 'node:tls'
import { TlsError } from '../../base/tls/tls-settings.js'
import { InputError } from '../../check/model/input-error.js'
import type { AdminAddress } from '../../server/io/admin-client/admin-client.js'
import { adminTls } from '../../server/io/admin-client/admin-tls.js'
import type { StoppedData } from '../../server/io/disk/stopped-data.js'
import { isVersionFolder } from '../../server/storage/named-folder.js'
import * as flag from '../arguments/flag.js'
import type { Values } from '../arguments/syntax.js'
import { UsageError } from '../usage.js'

export const targetFlags = {
  auth: flag.text(
    'USER:PASSWORD',
    "authenticate as this user, who needs permission on every znode, or is the super user (default: $ZOOSPEC_AUTH, or else authenticate by this machine's IP address)",
  ),
  cacert: flag.text('FILE', "for https: the CA that signed the admin server's certificate"),
  cert: flag.text('FILE', 'for https: the client certificate, in PEM, PKCS12 or JKS'),
  key: flag.text('FILE', "the certificate's private key, if --cert doesn't contain it"),
  pass: flag.text('PASSWORD', 'the password of the certificate and key files (default: $ZOOSPEC_PASS)'),
  'log-dir': flag.text('DIR', 'the server’s dataLogDir, if it keeps its logs outside its dataDir'),
}

type Flags = Values<typeof targetFlags>

export type BackupTarget =
  | { readonly kind: 'running'; readonly address: AdminAddress }
  | { readonly kind: 'stopped'; readonly data: StoppedData }

export async function backupTarget(named: string | undefined, flags: Flags): Promise<BackupTarget> {
  const tlsFlag = ['cacert', 'cert', 'key', 'pass'].find((name) => flags.given.has(name))
  const scheme = tlsFlag === undefined ? 'http://' : 'https://'
  const target = named ?? `${scheme}127.0.0.1:8080`
  const found = statSync(target, { throwIfNoEntry: false })
  const isAddress = /^https?:\/\/|^[^/]+:\d+\/?$/.test(target)
  if (found?.isDirectory() === true || (found === undefined && !isAddress)) {
    if (tlsFlag !== undefined)
      throw new UsageError(`--${tlsFlag} is for an admin server, and ${target} is a directory`)
    const logs = flags['log-dir']
    // Resolve symbolic links only if that changes whether the path is a `version-2`. Otherwise messages keep the operator's path.
    const real = found === undefined ? resolve(target) : realpathSync(target)
    const dataDir = isVersionFolder(real) === isVersionFolder(resolve(target)) ? resolve(target) : real
    const logger = { debug() {}, info() {}, warn: report, error: report }
    const dataLogDir = logs !== undefined ? resolve(logs) : null
    return { kind: 'stopped', data: { dataDir, dataLogDir, logger } }
  }
  const wrong = ['log-dir', 'no-log-dir', 'new', 'zxid', 'before'].find((name) => flags.given.has(name))
  if (wrong !== undefined)
    throw new UsageError(`--${wrong} is for the directory of a stopped server, and ${target} is an address`)
  const url = /^https?:\/\//.test(target) ? target : `${scheme}${target}`
  if (!isAddress || !URL.canParse(url))
    throw new InputError(
      `${target}: expected an admin server, such as http://127.0.0.1:8080, or a data directory`,
    )
  if (tlsFlag !== undefined && !url.startsWith('https:'))
    throw new UsageError(`--${tlsFlag} is for HTTPS; expected https://… instead of ${target}`)
  return {
    kind: 'running',
    address: { url, authorization: authorizationOf(flags), tls: await tlsOf(flags) },
  }
}

async function tlsOf({ cacert: ca, cert, key, pass }: Flags): Promise<ConnectionOptions> {
  if (key !== undefined && cert === undefined) throw new UsageError('--key needs --cert')
  try {
    return await adminTls({ ca, cert, key, password: pass ?? process.env['ZOOSPEC_PASS'] })
  } catch (error) {
    if (error instanceof TlsError) throw new InputError(error.message)
    throw error
  }
}

function authorizationOf(flags: Flags): string {
  const given = flags.auth ?? process.env['ZOOSPEC_AUTH']
  if (given === undefined) return 'ip'
  if (!/^[^:\s]+:\S+$/.test(given)) throw new UsageError('--auth needs USER:PASSWORD')
  return `digest ${given}`
}

const report = (_: object, message: string): void => void process.stderr.write(`${message}\n`)
