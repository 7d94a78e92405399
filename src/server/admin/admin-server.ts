/** Answers HTTP requests: Apache's commands, the readiness check, and the status page. */
import type { Logger } from '../../base/platform/logger.js'
import { notServing, readOnlyMode } from '../four-letter/format-answer.js'
import type { AdministeredServer } from './administered.js'
import { type AdminRequest, type AdminResponse, plainText } from './admin-message.js'
import { Unauthorized, authorize } from './authorize.js'
import { backupCommands } from './backup-commands.js'
import { type Command, longResult, type Parameters, result } from './command.js'
import { ensembleCommands } from './ensemble-commands.js'
import { serverCommands } from './server-commands.js'

interface AdminOptions {
  readonly server: AdministeredServer
  readonly logger: Logger
  /** Lowercase names of this server, besides `localhost`. */
  readonly names: () => ReadonlySet<string>
  /** Milliseconds of a monotonic clock. */
  readonly elapsed: () => number
  /** Responds with the status page's files, by path. */
  readonly page: (path: string, parameters: Parameters) => Promise<AdminResponse | undefined>
}

export class AdminServer {
  private readonly commands = new Map<string, Command>()
  /** The first name of each command, without its aliases. */
  private readonly primary: readonly string[]

  constructor(private readonly options: AdminOptions) {
    const { server, elapsed, logger } = options
    const all = [...serverCommands, ...ensembleCommands, ...backupCommands(server, elapsed, logger)]
    for (const command of all) for (const name of command.names) this.commands.set(name, command)
    this.primary = all.map(({ names }) => names[0]).toSorted()
  }

  async answer(request: AdminRequest): Promise<AdminResponse> {
    const [path = '/', query = ''] = request.url.split('?', 2)
    const { adminCommandUrl: commandUrl } = this.options.server.config
    const name = path.startsWith(`${commandUrl}/`) ? decode(path.slice(commandUrl.length + 1)) : undefined
    const command = name === undefined ? undefined : this.commands.get(name)
    const refusal = refusalOf(request, command?.changes === true, this.options.names())
    if (refusal !== undefined) return plainText(403, refusal)
    const parameters = parametersIn(query)
    if (path === commandUrl || name === '') return this.list(commandUrl)
    if (name === undefined) return this.page(request, path, parameters)
    if (command === undefined) return result(name, { error: `Unknown command: ${name}` })
    return this.run(command, request, parameters)
  }

  /** An `anyTime` command always runs. A `served` one needs a serving server (`core`), and a `guarded` one authorization too. */
  private async run(command: Command, request: AdminRequest, parameters: Parameters): Promise<AdminResponse> {
    const { server } = this.options
    const [name] = command.names
    const method = command.kind === 'guarded' ? command.method : 'GET'
    if (request.method !== method && !(request.method === 'HEAD' && command.changes !== true))
      return plainText(405, `The command ${name} is requested by ${method}`)
    if (command.kind === 'anyTime') return result(name, command.run(server))
    const { core } = server
    if (core === undefined) return result(name, { error: notServing })
    if (command.kind === 'served') {
      if (command.showsFiles) await core.context.parts.inspection.measureFiles()
      const run = () => command.run(core.context.parts.inspection, server, parameters)
      return command.isLong ? longResult(name, run) : result(name, run())
    }
    const check = () => authorize(request, command.access, (server.core ?? core).state, server.config)
    try {
      check()
      return await command.run(server, parameters, request.body, check)
    } catch (error) {
      if (error instanceof Unauthorized) return result(name, { error: error.message }, error.status)
      throw error
    }
  }

  /** Links to all commands, as Apache's. */
  private list(commandUrl: string): AdminResponse {
    const links = this.primary.map((name) => `<a href="${commandUrl}/${name}">${name}</a>\n<br/>\n`)
    return { status: 200, type: 'text/html; charset=utf-8', body: links.join('') }
  }

  private async page(request: AdminRequest, path: string, parameters: Parameters): Promise<AdminResponse> {
    if (request.method !== 'GET' && request.method !== 'HEAD') return plainText(405, 'Use GET')
    if (path === '/ready') return this.readiness()
    const page = await this.options.page(path, parameters)
    return page ?? plainText(404, `Page not found. The commands are at ${this.commandUrl}`)
  }

  /** `/ready`: probes read only the HTTP status, and Apache's commands return 200 even without a quorum. */
  private readiness(): AdminResponse {
    const served = this.options.server.core?.context.parts.inspection
    if (served === undefined) return plainText(503, notServing)
    const stall = served.stall()
    if (stall !== undefined) return plainText(503, `${notServing}: ${stall}`)
    return plainText(served.mode() === readOnlyMode ? 503 : 200, served.mode())
  }

  private get commandUrl(): string {
    return this.options.server.config.adminCommandUrl
  }
}

/** The first value counts, as in Apache. */
function parametersIn(query: string): Parameters {
  const parameters = new Map<string, string>()
  for (const [name, value] of new URLSearchParams(query))
    if (!parameters.has(name)) parameters.set(name, value)
  return parameters
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

/** An IPv4 address, or an IPv6 one in brackets. */
const address = /^(\d+\.\d+\.\d+\.\d+|\[[\da-f:.]+\])$/i

/**
 * Why a request is refused; undefined if it is allowed. A page of another site could make a browser run commands, or read
 * responses through DNS rebinding.
 * @param changes whether the request would change something
 * @param names this server's host names, in lowercase
 */
export function refusalOf(
  { headers, isLocal }: Pick<AdminRequest, 'headers' | 'isLocal'>,
  changes: boolean,
  names: ReadonlySet<string>,
): string | undefined {
  const { host = '' } = headers
  const name = host.replace(/:\d+$/, '').toLowerCase()
  const isKnown = address.test(name) || name === 'localhost' || names.has(name)
  const isBrowser = comesFromBrowser(headers)
  if (!isKnown && (changes || isLocal || isBrowser))
    return `This server doesn't know the name "${name}". Use its address, such as 127.0.0.1`
  if (changes && isBrowser)
    return 'Browsers may not run commands that change something, because other sites could start them. Use curl'
  return undefined
}

/** Pages can't hide these headers when they send a request to another site. */
function comesFromBrowser(headers: AdminRequest['headers']): boolean {
  return (
    headers['origin'] !== undefined ||
    headers['sec-fetch-site'] !== undefined ||
    headers['user-agent']?.startsWith('Mozilla/') === true
  )
}
