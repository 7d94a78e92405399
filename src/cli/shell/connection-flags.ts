/** The flags that say how the shell connects: TLS, SASL and the session's options. */
import { readFileSync } from 'node:fs'
import type { ConnectionOptions } from 'node:tls'
import { decodeText } from '../../base/text/decode-text.js'
import { TlsError } from '../../base/tls/tls-settings.js'
import { InputError } from '../../check/model/input-error.js'
import type { Authentication, SessionOptions } from '../../client/client-host.js'
import { parseProperties } from '../../server/config/properties.js'
import * as flag from '../arguments/flag.js'
import type { Values } from '../arguments/syntax.js'
import { UsageError } from '../usage.js'
import { defaultSessionTimeout } from './shell-client.js'

export const connectionFlags = {
  'session-timeout': flag.whole('MS', 'the timeout that the session asks for', {
    max: 2 ** 31 - 1,
    default: defaultSessionTimeout,
  }),
  'read-only': flag.toggle('also use a server that has no quorum, for reads'),
  tls: flag.toggle('connect with TLS; --cacert and --cert imply it'),
  cacert: flag.text('FILE', "the CA that signed the servers' certificates, in PEM, PKCS12 or JKS"),
  cert: flag.text('FILE', 'the client certificate, in one of those formats'),
  key: flag.text('FILE', "the certificate's private key, if --cert doesn't contain it"),
  pass: flag.text('PASSWORD', 'the password of those files (default: $ZOOSPEC_PASS)'),
  'client-configuration': flag.text('FILE', "the TLS settings and jute.maxbuffer, as zkCli.sh's properties"),
  'sasl-user': flag.text('NAME', 'authenticate by DIGEST-MD5, with the password in $ZOOSPEC_SASL_PASSWORD'),
  kerberos: flag.text(
    'PRINCIPAL',
    'authenticate with the ticket of kinit to this principal, usually zookeeper/HOST',
  ),
}

type Flags = Values<typeof connectionFlags>

interface ConnectionSettings {
  readonly tls: ConnectionOptions | undefined
  readonly session: Partial<SessionOptions>
}

export async function readConnectionFlags(flags: Flags): Promise<ConnectionSettings> {
  const file = flags['client-configuration']
  const { tls, session } =
    file === undefined ? await readTlsFlags(flags) : await readClientConfiguration(file)
  const authentication = await readSaslFlags(flags)
  return {
    tls,
    session: { ...session, authentication, timeout: flags['session-timeout'], readOnly: flags['read-only'] },
  }
}

async function readTlsFlags({ tls, cacert: ca, cert, key, pass }: Flags): Promise<ConnectionSettings> {
  const isSecure = tls || ca !== undefined || cert !== undefined
  const password = pass ?? process.env['ZOOSPEC_PASS']
  return { tls: isSecure ? await readStores({ ca, cert, key, password }) : undefined, session: {} }
}

async function readSaslFlags({
  'sasl-user': username,
  kerberos,
}: Flags): Promise<Authentication | undefined> {
  if (username === undefined && kerberos === undefined) return undefined
  const { authenticationBy } = await import('../../client/io/client-authentication.js')
  if (username === undefined)
    return authenticationBy({ serverPrincipal: kerberos! }).catch((cause: unknown) => {
      throw new InputError(`--kerberos: ${(cause as Error).message}`, { cause })
    })
  const password = process.env['ZOOSPEC_SASL_PASSWORD']
  if (password === undefined)
    throw new UsageError('--sasl-user needs the password in the variable ZOOSPEC_SASL_PASSWORD')
  return authenticationBy({ username, password })
}

/** The files' content shows their type, and Java's choice of a socket class or a version of TLS has no counterpart. */
const needlessKeys = /^zookeeper\.(clientCnxnSocket|ssl\.protocol|ssl\.(key|trust)Store\.type)$/

/** A key that it doesn't support is refused, because ignoring it could weaken the connection. */
async function readClientConfiguration(file: string): Promise<ConnectionSettings> {
  const unread = new Map(parseProperties(decodeText(readFileSync(file))).map((each) => [each.key, each]))
  const take = (key: string, pattern = /^/): string | undefined => {
    const found = unread.get(key)
    unread.delete(key)
    if (found === undefined || pattern.test(found.value.trim())) return found?.value.trim()
    throw new InputError(`${file}:${found.line}: ${key} must match ${pattern.source}`)
  }
  const isSecure = take('zookeeper.client.secure', /^(true|false)$/) === 'true'
  const checksName = take('zookeeper.ssl.hostnameVerification', /^(true|false)$/) !== 'false'
  const maxBuffer = take('jute.maxbuffer', /^(0x[\da-fA-F]+|[1-9]\d*)$/)
  take('zookeeper.sasl.client', /^false$/)
  const [own, trusted] = ['keyStore', 'trustStore'].map((store) => ({
    location: take(`zookeeper.ssl.${store}.location`),
    password: take(`zookeeper.ssl.${store}.password`),
  }))
  for (const { key, line } of unread.values())
    if (!needlessKeys.test(key))
      throw new InputError(
        `${file}:${line}: the shell doesn't support ${key}; remove it, or use the flags of --help`,
      )
  const session = maxBuffer === undefined ? {} : { maxBuffer: Number(maxBuffer) }
  if (!isSecure && (own!.location ?? trusted!.location) !== undefined)
    throw new InputError(
      `${file} names a store, but lacks zookeeper.client.secure=true, so nothing would be encrypted`,
    )
  if (!isSecure) return { tls: undefined, session }
  const none = { ca: undefined, cert: undefined, key: undefined }
  const tls = {
    ...(await readStores({ ...none, cert: own!.location, password: own!.password })),
    ...(await readStores({ ...none, ca: trusted!.location, password: trusted!.password })),
    ...(checksName ? {} : { checkServerIdentity: () => undefined }),
  }
  return { tls, session }
}

async function readStores(
  files: Record<'ca' | 'cert' | 'key' | 'password', string | undefined>,
): Promise<ConnectionOptions> {
  const { adminTls } = await import('../../server/io/admin-client/admin-tls.js')
  try {
    return await adminTls(files)
  } catch (error) {
    throw error instanceof TlsError ? new InputError(error.message) : error
  }
}
