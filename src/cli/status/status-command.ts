/** `zoospec status`: asks a server whether it serves clients, for probes. */
import { existsSync, readFileSync } from 'node:fs'
import type { ConnectionOptions } from 'node:tls'
import { ConfigError } from '../../server/config/config-error.js'
import { type Environment, isConfigured } from '../../server/config/environment/environment.js'
import type { Finding } from '../../server/io/probe/finding.js'
import { probePort } from '../../server/io/probe/probe-port.js'
import { addressOf } from '../arguments/address-argument.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'
import { mountedFile } from '../serve/container-files.js'
import { UsageError } from '../usage.js'
import type { ConfiguredServer } from './configured-server.js'

export const syntax = defineSyntax({
  usage: 'status [SERVER] [--alive] [--details] [--cert FILE --key FILE] [--timeout SECONDS]',
  about: `Prints the mode of a server: standalone, leader, follower, observer or read-only. SERVER is one of these:
  PORT, HOST:PORT          its port for clients, with or without TLS
  zoo.cfg                  the file that it was started with; with TLS, status then presents the server's own certificate
  http://127.0.0.1:8080    its admin server
Without SERVER it queries the local server of zoospec serve, on the port that a container image's environment variables set, or else on 2181.
If the server's current voters differ from those in its zoo.cfg, as they do after a reconfig, both lists are printed to standard error.
Exit codes: 0: it serves clients; 1: it is alive, but has no quorum, can't commit, or doesn't report its mode; 2: it does not respond, or the arguments are wrong.`,
  positional: { max: 1 },
  flags: {
    alive: flag.toggle(
      'exit with 0 if the server responds, even if it has no quorum; this needs no certificate',
    ),
    details: flag.toggle('print the full reply: the last zxid, the number of znodes and more'),
    cert: flag.text('FILE', 'the client certificate, in PEM, for ports that require one'),
    key: flag.text('FILE', "the certificate's private key, if --cert doesn't contain it"),
    timeout: flag.whole('SECONDS', 'the time to wait for the reply', { max: 3600, default: 10 }),
  },
  constraints: [{ flag: 'key', needs: 'cert' }],
})

interface Output {
  write(text: string): unknown
}

export async function main(
  args: readonly string[],
  output: Output = process.stdout,
  errors: Output = process.stderr,
  environment: Environment = process.env,
): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  const { cert, key, timeout } = flags
  const tls = cert === undefined ? undefined : { cert: readFileSync(cert), key: readFileSync(key ?? cert) }
  const finding = await find(positional[0], environment, tls, 1000 * timeout).catch(unreadable)
  if (finding.kind === 'silent') {
    errors.write(`${finding.reason}\n`)
    return 2
  }
  const text =
    finding.kind === 'alive' ? finding.reason : flags.details ? finding.answer.trimEnd() : finding.mode
  output.write(`${text}\n`)
  if (flags.details && 'details' in finding) output.write(`${finding.details}\n`)
  // Scripts compare the output with a mode.
  if (!flags.details && finding.kind === 'mode' && finding.voters !== undefined)
    errors.write(`Voters: ${finding.voters}\n`)
  // A read-only server has no quorum either.
  const serves = finding.kind === 'mode' && finding.mode !== 'read-only'
  return serves || flags.alive ? 0 : 1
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

/** Probes the client port, and falls back to the admin server: a certificate or a connection limit may keep the probe out. */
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
  if (finding.kind === 'mode' || 'details' in finding || admin === undefined || left <= 0) return finding
  const { probeAdmin, dataDirBehind } = await import('../../server/io/probe/probe-admin.js')
  // Another server on this machine may own the admin port, so compare the dataDir first.
  if ((await dataDirBehind(admin.commands, admin.tls, left)) !== dataDir) return finding
  return probeAdmin(admin.commands, admin.tls, left)
}

function portOf(named: string): { readonly host: string; readonly port: number } {
  if (/^\d+$/.test(named) && !(Number(named) >= 1 && Number(named) <= 65_535))
    throw new UsageError(`"${named}" is not a port; expected a number from 1 to 65535`)
  if (!/^([^,/]+:)?\d+$/.test(named))
    throw new UsageError(`there is no file ${named}; expected a zoo.cfg, PORT or HOST:PORT`)
  return addressOf(named)
}

function commandsAt(url: string): string {
  if (!URL.canParse(url)) throw new UsageError(`"${url}" is not an address; expected http://127.0.0.1:8080`)
  const { origin, pathname } = new URL(url)
  return `${origin}${pathname === '/' ? '/commands' : pathname.replace(/\/$/, '')}`
}
