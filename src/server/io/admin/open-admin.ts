/** Opens the admin server of a server in this process. */
import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { AdminResponse } from '../../admin/admin-message.js'
import { AdminServer } from '../../admin/admin-server.js'
import { History } from '../../admin/history.js'
import { collectOverview, type MemberQuery, type SrvrReply } from '../../admin/collect-overview.js'
import { addressText } from '../../../base/platform/connect-first.js'
import type { Logger } from '../../../base/platform/logger.js'
import { adminPortOf, type ServerConfig } from '../../config/config.js'
import { ConfigError } from '../../config/config-error.js'
import { deriveLimits } from '../../limits.js'
import { kindOf, RepeatLimit } from '../../repeat-limit.js'
import { reasonOf } from '../../storage/errors.js'
import { defaultTls } from '../../../base/tls/tls-settings.js'
import { TlsContext } from '../tls/tls-context.js'
import { statusOf } from '../../../base/io/four-letter-words.js'
import { listenerFor } from './http-messages.js'
import { type HttpOptions, type HttpPort, openHttpPort } from './http-port.js'
import { LongAnswers } from './long-answers.js'
import { oneAtATime, type ExcessListener } from './one-at-a-time.js'
import { administered, namesOf, type OwnServer } from './own-server.js'

/**
 * Throws {@link ConfigError} if the port can't be had, because the address would then lead to another server's data.
 * @param starting a server that is still starting; requests wait for it
 * @param configurationText the text of `zoo.cfg`; null without one
 */
export async function openAdmin(
  starting: OwnServer | Promise<OwnServer>,
  config: ServerConfig,
  logger: Logger,
  configurationText: string | null,
): Promise<HttpPort> {
  const { adminAddress: host, adminForceHttps: isSecure } = config
  const started = Promise.resolve(starting)
  const history = new History()
  const refusals = new RepeatLimit((fields, message) => logger.warn(fields, message))
  const onExcess: ExcessListener = (peer, reason) =>
    refusals.write(kindOf(reason), performance.now(), { peer }, `admin server: connection closed: ${reason}`)
  const answer = started.then((server) => answers(server, config, logger, configurationText, history))
  const listener = listenerFor(
    async (request) => (await answer)(request),
    config.x509SuperUser,
    (error) => logger.error({ err: error }, 'admin server: a request failed'),
    new LongAnswers(deriveLimits(config).maxWaitMs, onExcess),
  )
  const tls = await loadAdminTls(config, logger)
  const refused: Required<HttpOptions>['refused'] = (client, reason) =>
    refusals.write(
      kindOf(reason),
      performance.now(),
      { ...client },
      `admin server: connection refused: ${reason}`,
    )
  const opened = await openHttpPort(
    {
      port: adminPortOf(config),
      host,
      idleTimeout: config.adminIdleTimeoutMs,
      tls,
      isUnified: !isSecure,
      onPlain: () => void started.then(({ metrics }) => metrics.admin.plainConnections.value++),
      refused,
    },
    oneAtATime(listener, onExcess),
  ).catch((error: unknown) => {
    throw adminPortError(error, config)
  })
  let timer: NodeJS.Timeout | undefined
  void started.then((server) => {
    timer = setInterval(() => {
      history.take(server.core, Date.now())
      refusals.tick(performance.now())
    }, 1000).unref()
    const address = addressText({ host, port: opened.port })
    logger.info({ page: `${isSecure ? 'https' : 'http'}://${address}/` }, 'admin server listens')
  })
  return {
    port: opened.port,
    close() {
      clearInterval(timer)
      return opened.close()
    },
  }
}

function answers(
  server: OwnServer,
  config: ServerConfig,
  logger: Logger,
  configurationText: string | null,
  history: History,
): AdminServer['answer'] {
  const own = administered(server, config, configurationText)
  const askMembers = memberSurvey()
  const admin = new AdminServer({
    server: own,
    logger,
    elapsed: () => performance.now(),
    names: () => namesOf(server, config),
    async page(path, parameters): Promise<AdminResponse | undefined> {
      if (path !== '/overview') return pageFile(path)
      const overview = await collectOverview(own, history, askMembers, Number(parameters.get('since') ?? 0))
      return { status: 200, type: 'application/json', body: JSON.stringify(overview) }
    },
  })
  return (request) => admin.answer(request)
}

/** HTTPS uses `ssl.quorum.keyStore` and `ssl.quorum.trustStore`. As in Apache, the stores for one direction don't apply. */
export async function loadAdminTls(config: ServerConfig, logger: Logger): Promise<TlsContext | undefined> {
  const { quorumTls, adminForceHttps, adminPortUnification, adminNeedClientAuth } = config
  if (!adminForceHttps && !adminPortUnification) return undefined
  const { clientKeyStore, serverTrustStore } = defaultTls('ssl.quorum.')
  const clientAuth = adminNeedClientAuth ? 'need' : 'none'
  return TlsContext.load({ ...quorumTls, clientKeyStore, serverTrustStore, clientAuth }, logger)
}

/** The refusal for an error of listening on the admin server's port. */
export function adminPortError(error: unknown, config: ServerConfig): ConfigError {
  const [port, host] = [adminPortOf(config), config.adminAddress]
  const noAddress = `admin.serverAddress is ${host}, which is no address of this machine; correct it`
  const problems: Readonly<Record<string, string>> = {
    EADDRINUSE: `port ${port} is in use; set admin.serverPort to a free port`,
    EACCES: `port ${port} is not permitted; set admin.serverPort to 1024 or more`,
    EADDRNOTAVAIL: noAddress,
    ENOTFOUND: noAddress,
  }
  const problem = problems[(error as NodeJS.ErrnoException).code ?? ''] ?? `${reasonOf(error)}; correct that`
  return new ConfigError(`the admin server can't listen: ${problem}, or set admin.enableServer=false`)
}

const period = 1000

/**
 * Asks the other members of an ensemble for their modes and zxids, at most once a second.
 * By the four-letter word `srvr`, which every server allows.
 */
function memberSurvey(): MemberQuery {
  let asked: { readonly at: number; readonly answers: Promise<ReadonlyMap<bigint, SrvrReply>> } | undefined
  return (members) => {
    if (asked === undefined || performance.now() - asked.at > period)
      asked = { at: performance.now(), answers: ask(members) }
    return asked.answers
  }
}

async function ask(members: Parameters<MemberQuery>[0]): Promise<ReadonlyMap<bigint, SrvrReply>> {
  const answers = new Map<bigint, SrvrReply>()
  await Promise.all(
    members.map(async ([sid, { host, port }]) => {
      const status = await statusOf(port, host)
      if (status !== undefined) answers.set(sid, status)
    }),
  )
  return answers
}

const types: Readonly<Record<string, string>> = {
  'index.html': 'text/html; charset=utf-8',
  'page.js': 'text/javascript; charset=utf-8',
  'page.css': 'text/css; charset=utf-8',
}

/**
 * The files of the page for people, as the build writes them.
 * Undefined where the page has no such file, or isn't built.
 */
function pageFile(path: string): AdminResponse | undefined {
  const name = path === '/' ? 'index.html' : path.slice(1)
  const type = Object.hasOwn(types, name) ? types[name] : undefined
  if (type === undefined) return undefined
  const file = fileURLToPath(new URL(`../../../../admin/${name}`, import.meta.url))
  return existsSync(file) ? { status: 200, type, body: { file } } : undefined
}
