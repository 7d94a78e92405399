/** `zoospec status`: asks a server whether it serves clients, for probes. */
import { existsSync, readFileSync } from 'node:fs'
import type { ConnectionOptions } from 'node:tls'
import type { Finding } from '../../server/io/probe/finding.js'
import { probePort } from '../../server/io/probe/probe-port.js'
import { ConfigError } from '../../server/config/config-error.js'
import { type Environment, isConfigured } from '../../server/config/environment/environment.js'
import { addressOf } from '../arguments/address-argument.js'
import { wholeNumber } from '../arguments/whole-number.js'
import { mountedFile } from '../serve/container-files.js'
import { type Flags, parseArguments, UsageError } from '../usage.js'
import type { ConfiguredServer } from './configured-server.js'
import { statusFlags, statusHelp } from './status-help.js'

interface Output {
  write(text: string): unknown
}

export async function status(
  args: readonly string[],
  output: Output = process.stdout,
  errors: Output = process.stderr,
  environment: Environment = process.env,
): Promise<number> {
  const { positional, flags } = parseArguments(args, statusFlags, 1, statusHelp)
  const timeout = 1000 * wholeNumber(flags, 'timeout', statusHelp, { usual: 10, most: 3600 })
  const finding = await find(positional[0], environment, certificateOf(flags), timeout).catch(unreadable)
  if (finding.kind === 'silent') {
    errors.write(`${finding.reason}\n`)
    return 2
  }
  const text =
    finding.kind === 'alive' ? finding.reason : flags.has('details') ? finding.answer.trimEnd() : finding.mode
  output.write(`${text}\n`)
  // A read-only server has no quorum either.
  const serves = finding.kind === 'mode' && finding.mode !== 'read-only'
  return serves || flags.has('alive') ? 0 : 1
}

/** A wrong `zoo.cfg` is reported like a server that does not answer. */
function unreadable(error: unknown): Finding {
  if (error instanceof ConfigError) return { kind: 'silent', reason: error.message }
  throw error
}

async function find(
  named: string | undefined,
  environment: Environment,
  tls: ConnectionOptions | undefined,
  timeout: number,
): Promise<Finding> {
  if (named !== undefined && /^https?:\/\//.test(named)) {
    const { probeAdmin } = await import('../../server/io/probe/probe-admin.js')
    return probeAdmin(commandsAt(named), tls ?? {}, timeout)
  }
  const file = named === undefined ? mountedFile(environment) : existsSync(named) ? named : undefined
  if (file !== undefined || (named === undefined && isConfigured(environment))) {
    const { configuredServer } = await import('./configured-server.js')
    return findConfigured(await configuredServer(file, environment), tls, timeout)
  }
  return probePort({ ...portOf(named ?? '2181'), kind: 'plain', tls: tls ?? {} }, timeout)
}

/** Its admin server answers, too, where the port for clients is closed to a probe: by certificates, or a limit of connections. */
async function findConfigured(
  { port, admin, dataDir }: ConfiguredServer,
  tls: ConnectionOptions | undefined,
  timeout: number,
): Promise<Finding> {
  const end = performance.now() + timeout
  const finding: Finding =
    'unknown' in port
      ? { kind: 'silent', reason: port.unknown }
      : await probePort(tls === undefined ? port : { ...port, tls }, timeout)
  const left = Math.floor(end - performance.now())
  if (finding.kind === 'mode' || admin === undefined || left <= 0) return finding
  const { probeAdmin, dataDirBehind } = await import('../../server/io/probe/probe-admin.js')
  // Another server may have the admin port.
  if ((await dataDirBehind(admin.commands, admin.tls, left)) !== dataDir) return finding
  return probeAdmin(admin.commands, admin.tls, left)
}

function portOf(named: string): { readonly host: string; readonly port: number } {
  if (/^\d+$/.test(named) && !(Number(named) >= 1 && Number(named) <= 65_535))
    throw new UsageError(`"${named}" is no port; expected a number from 1 to 65535`, statusHelp)
  if (!/^([^,/]+:)?\d+$/.test(named))
    throw new UsageError(`there is no file ${named}; expected a zoo.cfg, PORT or HOST:PORT`, statusHelp)
  return addressOf(named, statusHelp)
}

function commandsAt(url: string): string {
  if (!URL.canParse(url))
    throw new UsageError(`"${url}" is no address; expected http://127.0.0.1:8080`, statusHelp)
  const { origin, pathname } = new URL(url)
  return `${origin}${pathname === '/' ? '/commands' : pathname.replace(/\/$/, '')}`
}

function certificateOf(flags: Flags): ConnectionOptions | undefined {
  const [cert, key] = [flags.get('cert'), flags.get('key')]
  if (cert === undefined && key !== undefined) throw new UsageError('--key needs --cert', statusHelp)
  if (cert === undefined) return undefined
  return { cert: readFileSync(String(cert)), key: readFileSync(String(key ?? cert)) }
}
