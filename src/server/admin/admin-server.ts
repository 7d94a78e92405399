/** Answers HTTP requests: Apache's commands, and the status page. */
import type { Logger } from '../../base/platform/logger.js'
import type { Administered } from './administered.js'
import { type AdminRequest, type AdminResponse, plainText } from './admin-message.js'
import { authorize } from './authorize.js'
import { backupCommands } from './backup-commands.js'
import { refusalOf } from './browser-guard.js'
import { type Command, type Parameters, result } from './command.js'
import { ensembleCommands } from './ensemble-commands.js'
import { serverCommands } from './server-commands.js'

const notServing = 'This ZooKeeper instance is not currently serving requests'

export interface AdminOptions {
  readonly server: Administered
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
  private readonly primary: readonly string[]

  constructor(private readonly options: AdminOptions) {
    const { server, elapsed, logger } = options
    const all = [...serverCommands, ...ensembleCommands, ...backupCommands(server.config, elapsed, logger)]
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

  private async run(command: Command, request: AdminRequest, parameters: Parameters): Promise<AdminResponse> {
    const { server } = this.options
    const [name] = command.names
    const method = command.kind === 'guarded' ? command.method : 'GET'
    if (request.method !== method && !(request.method === 'HEAD' && command.changes !== true))
      return plainText(405, `The command ${name} is requested by ${method}`)
    if (command.kind === 'anyTime') return result(name, command.run(server))
    const { core } = server
    if (core === undefined) return result(name, { error: notServing })
    if (command.kind === 'served')
      return result(name, command.run(core.context.parts.inspection, server, parameters))
    const refused = authorize(request, core)
    if (refused !== undefined) return result(name, { error: refused.error }, refused.status)
    return command.run(server, parameters, request.body)
  }

  /** Links to all commands, as Apache's. */
  private list(commandUrl: string): AdminResponse {
    const links = this.primary.map((name) => `<a href="${commandUrl}/${name}">${name}</a>\n<br/>\n`)
    return { status: 200, type: 'text/html; charset=utf-8', body: links.join('') }
  }

  private async page(request: AdminRequest, path: string, parameters: Parameters): Promise<AdminResponse> {
    if (request.method !== 'GET' && request.method !== 'HEAD') return plainText(405, 'Use GET')
    const page = await this.options.page(path, parameters)
    return page ?? plainText(404, `Page not found. The commands are at ${this.commandUrl}`)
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
