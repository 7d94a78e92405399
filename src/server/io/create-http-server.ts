/** Node's HTTP server, loaded when it is needed. From Node 22 on, `import` would also load `fetch`: a quarter of a server's start. */
import type { RequestListener, Server, ServerOptions } from 'node:http'

export const createHttpServer = (options: ServerOptions, listener: RequestListener): Server =>
  process.getBuiltinModule('node:http').createServer(options, listener)
