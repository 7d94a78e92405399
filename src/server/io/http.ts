/** Node's HTTP, loaded when it is needed. `import` would also load `fetch`: a quarter of a server's start. */
import type { ClientRequest, IncomingMessage, RequestListener, Server, ServerOptions } from 'node:http'
import type { RequestOptions } from 'node:https'
import type { Readable } from 'node:stream'

export const createHttpServer = (options: ServerOptions, listener: RequestListener): Server =>
  process.getBuiltinModule('node:http').createServer(options, listener)

/** Creates a request by HTTP or HTTPS, as the URL says. {@link sendRequest} sends it. */
export function createRequest(url: URL, options: RequestOptions): ClientRequest {
  const { request } =
    url.protocol === 'https:' ? process.getBuiltinModule('node:https') : process.getBuiltinModule('node:http')
  return request(url, options)
}

/** Resolves when the head of the answer has arrived. */
export function sendRequest(request: ClientRequest, body?: Readable): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    request.on('response', resolve).on('error', reject)
    if (body === undefined) return void request.end()
    body.on('error', (error) => request.destroy(error))
    body.pipe(request)
  })
}
