/** `zoospec serve`: runs a server from `zoo.cfg` and flags until SIGTERM or SIGINT. */
import { resolve } from 'node:path'
import type { Logger } from '../../base/platform/logger.js'
import { TlsError } from '../../base/tls/tls-settings.js'
import { hasAdmin, type ServerConfig } from '../../server/config/config.js'
import type { EnsembleConfig } from '../../server/config/ensemble-config.js'
import { ConfigError } from '../../server/config/read-config.js'
import { abandonLookups } from '../../server/io/abandon-lookups.js'
import type { OwnServer } from '../../server/io/admin/own-server.js'
import type { HttpPort } from '../../server/io/admin/http-port.js'
import { outliveReaders } from '../../server/io/log-stream.js'
import { consoleLogger } from '../../server/io/logger.js'
import { checkStandalone } from '../../server/io/disk/check-standalone.js'
import { readSid, startMember } from '../../server/io/member.js'
import { auditStop, startAudited } from '../../server/io/server-audit.js'
import { startServer } from '../../server/io/server.js'
import { hideSecrets } from '../../server/io/hide-secrets.js'
import { openTrace } from '../../server/io/trace-file.js'
import { boundYoungGeneration, keepYoungGeneration } from '../../server/io/young-generation.js'
import { isForbidden, permissionAdvice, StorageError } from '../../server/storage/errors.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, parseArguments, type Arguments } from '../arguments/syntax.js'
import { readText, writeMyid, writeZooCfg } from './container-files.js'
import { settingFlags } from './setting-flags.js'
import { findStartSettings, type StartSettings, takeOwnLine } from './start-settings.js'
import { withFileValues } from './variable-files.js'

const levels = ['debug', 'info', 'warn', 'error', 'silent'] as const

export const syntax = defineSyntax({
  usage: 'serve [zoo.cfg] [--client-port N] [--data-dir D] [--admin-port N] [--trace FILE]',
  about:
    'Runs a ZooKeeper server until you stop it with Ctrl-C or SIGTERM. By default it runs alone, and listens on 127.0.0.1:2181.\nTo change its settings, pass a zoo.cfg, whose keys zoospec configuration lists. If that file has server.N lines, the server joins that ensemble. Without a file, it reads the environment variables of the official container image, such as ZOO_SERVERS.',
  positional: { max: 1 },
  flags: {
    ...settingFlags,
    trace: flag.text('FILE', 'write a trace of all steps to FILE, for zoospec trace check'),
    'log-level': flag.choice(
      'LEVEL',
      'log messages of this level and above: debug, info, warn, error or silent',
      levels,
      { default: 'info' },
    ),
  },
})

type ServeArguments = Arguments<typeof syntax.flags>

export async function main(args: readonly string[]): Promise<number> {
  const given = parseArguments(syntax, args)
  keepYoungGeneration()
  outliveReaders()
  const logger = await consoleLogger(given.flags['log-level'])
  const places = new Map<string, string>()
  try {
    return await run(given, logger, places)
  } catch (error) {
    const explained = explain(error, places)
    if (explained === undefined) throw error
    logger.error({}, explained)
    return 1
  }
}

async function run(args: ServeArguments, logger: Logger, places: Map<string, string>): Promise<number> {
  const settings = withStoredFile(findStartSettings(args.positional[0], args.flags, process.env))
  const { config, ensemble, file, warnings } = settings
  for (const [key, place] of settings.places) places.set(key, place)
  for (const warning of warnings) logger.warn({}, warning)
  const member = ensemble && { ensemble, sid: findOwnSid(settings, ensemble, logger) }
  if (member === undefined) checkStandalone(config.dataDir, settings.alone, file ?? 'the environment', logger)
  const traceFile = args.flags.trace
  const traceFailed = (message: string) => logger.error({}, message)
  const name = member && `server.${member.sid}`
  const trace = traceFile !== undefined ? openTrace(traceFile, name, traceFailed) : undefined
  const common = {
    config,
    logger,
    ...(trace && { tracer: hideSecrets(trace.tracer, config.digestAlgorithm) }),
  }
  const dataDir = resolve(config.dataDir)
  if (member === undefined) logger.info({ data: dataDir }, 'server starts')
  else if (trace !== undefined && config.localSessionsEnabled)
    logger.warn(
      {},
      'localSessionsEnabled: the trace has this server’s part in the ensemble, but not its clients',
    )
  // While the data are read, a signal ends the process at once. From the log's `serving` on, it stops the server.
  let signal: Promise<NodeJS.Signals> | undefined
  const onServing = (): void => void (signal = nextSignal())
  let onStarted: (server: OwnServer) => void = () => {}
  let admin: HttpPort | undefined
  try {
    // The port comes first, so that a server which can't have it never serves or votes.
    if (hasAdmin(config)) {
      const { openAdmin } = await import('../../server/io/admin/open-admin.js')
      const started = new Promise<OwnServer>((resolve) => (onStarted = resolve))
      admin = await openAdmin(started, config, logger, file === undefined ? null : readText(file))
    }
    const server = await startAudited<StoppableServer>(config, logger, () =>
      member === undefined
        ? startServer({ ...common, dataDir, onServing })
        : startMember({ ...common, ...member, configFile: file }),
    )
    onStarted(server)
    return await untilStopped(server, signal ?? nextSignal(), config, logger)
  } finally {
    await admin?.close()
    trace?.close()
    abandonLookups()
  }
}

type StoppableServer = OwnServer & { stop(): Promise<void>; readonly stopped: Promise<void> }

const nextSignal = (): Promise<NodeJS.Signals> =>
  new Promise((resolve) => process.once('SIGTERM', resolve).once('SIGINT', resolve))

/** Runs a server until a signal or a failure stops it. */
async function untilStopped(
  server: StoppableServer,
  signalled: Promise<NodeJS.Signals>,
  config: ServerConfig,
  logger: Logger,
): Promise<number> {
  boundYoungGeneration()
  void signalled.then((signal) => {
    logger.info({ signal }, 'signal received')
    auditStop(config, logger)
    void server.stop()
  })
  try {
    await server.stopped
    return 0
  } catch (error) {
    // The server has logged the reason.
    if (error instanceof StorageError) return 1
    throw error
  }
}

/** Finds the member's id (`myid`), and takes the client ports of its `server.N` line. @returns the id */
function findOwnSid(settings: StartSettings, ensemble: EnsembleConfig, logger: Logger): bigint {
  const { config, membersFile, file, defaultSid } = settings
  const dataDir = resolve(config.dataDir)
  writeMyid(withFileValues(process.env), dataDir, ensemble, logger, defaultSid)
  const sid = readSid(dataDir, ensemble, membersFile, file)
  for (const warning of takeOwnLine(settings, ensemble, sid)) logger.warn({}, warning)
  return sid
}

/** With `reconfigEnabled`, the settings of variables become a `zoo.cfg`, as in the official image. */
function withStoredFile(settings: StartSettings): StartSettings {
  const { text, ensemble, config } = settings
  if (text === undefined || ensemble === undefined || !config.reconfigEnabled) return settings
  const warnings = [...settings.warnings]
  return { ...settings, warnings, file: writeZooCfg(process.env, text, warnings) }
}

/** The message for an error that an operator can fix. `places`: where each key is in the file. */
function explain(error: unknown, places: ReadonlyMap<string, string>): string | undefined {
  if (error instanceof ConfigError || error instanceof StorageError || error instanceof TlsError)
    return error.message
  if (!(error instanceof Error) || !('code' in error)) return undefined
  if (error.code === 'EADDRINUSE')
    return `${error.message}; the port is in use: stop the other server, or choose another --client-port`
  if (isForbidden(error))
    return error.path === undefined
      ? `${error.message}; choose another port`
      : `${error.message}. ${permissionAdvice}`
  if (error.code === 'EADDRNOTAVAIL' || error.code === 'ENOTFOUND' || error.code === 'EAI_AGAIN') {
    const place = places.get('clientPortAddress')
    const where = place === undefined ? '' : `${place}: `
    return `${where}clientPortAddress must be an address of this machine, or a name of one (${error.message})`
  }
  return 'syscall' in error ? error.message : undefined
}
