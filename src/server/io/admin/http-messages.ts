/** Turns node:http's requests and responses into the admin server's. */
import { createReadStream } from 'node:fs'
import { stat } from 'node:fs/promises'
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http'
import { TLSSocket } from 'node:tls'
import { pipeline } from 'node:stream/promises'
import type { AdminRequest, AdminResponse } from '../../admin/admin-message.js'
import type { Id } from '../../../../spec/vocabulary/index.js'
import { certifiedIdentities } from '../../../base/tls/certified-identities.js'
import { javaAddress } from '../java-address.js'
import type { LongAnswers } from './long-answers.js'
import { showWork } from './signs-of-work.js'

type Answer = (request: AdminRequest) => Promise<AdminResponse>

/** Browsers load nothing from elsewhere, and other sites' pages can't include anything. */
const safety = {
  'cache-control': 'no-store',
  'content-security-policy':
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  'cross-origin-resource-policy': 'same-origin',
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
}

/** @param superUser the subject of the super user's certificate @param failed called for errors that are this server's own */
export function listenerFor(
  answer: Answer,
  superUser: string | null,
  failed: (error: unknown) => void,
  longAnswers: LongAnswers,
): RequestListener {
  return (request, response) => {
    respond(request, response, answer, superUser, longAnswers).catch((error: unknown) => {
      // A client that has gone is no error.
      if (!response.destroyed) failed(error)
      response.destroy()
    })
  }
}

async function respond(
  request: IncomingMessage,
  response: ServerResponse,
  answer: Answer,
  superUser: string | null,
  longAnswers: LongAnswers,
): Promise<void> {
  const endSigns = showWork(request, response)
  const { status, type, headers, body } = await answer(requestOf(request, superUser)).finally(endSigns)
  response.statusCode = status
  for (const [name, value] of Object.entries({ ...safety, ...headers, 'content-type': type }))
    response.setHeader(name, value)
  if (typeof body === 'string') response.setHeader('content-length', Buffer.byteLength(body))
  else if ('file' in body) response.setHeader('content-length', (await stat(body.file)).size)
  if (request.method === 'HEAD') response.end()
  else if (typeof body === 'string') response.end(body)
  else if ('file' in body) await pipeline(createReadStream(body.file), response)
  else await longAnswers.send(response, body.chunks)
  // The rest of a body that nobody wanted.
  request.resume()
}

function requestOf(request: IncomingMessage, superUser: string | null): AdminRequest {
  const { method = '', url = '/', socket, headers } = request
  return {
    method,
    url,
    headers: headers as AdminRequest['headers'],
    address: javaAddress(socket.remoteAddress ?? ''),
    isLocal: isLoopback(javaAddress(socket.localAddress ?? '')),
    identities: identitiesOf(request, superUser),
    // The connection stays for the answer to a body that is refused halfway.
    body: request.iterator({ destroyOnReturn: false }) as AsyncIterable<Uint8Array>,
  }
}

/** The identities of the client's certificate, which `http-port.ts` has already validated. */
function identitiesOf({ socket }: IncomingMessage, superUser: string | null): readonly Id[] {
  const certificate = socket instanceof TLSSocket ? socket.getPeerX509Certificate() : undefined
  return certificate === undefined ? [] : certifiedIdentities(certificate.raw, superUser)
}

const isLoopback = (address: string): boolean => address.startsWith('127.') || address === '0:0:0:0:0:0:0:1'
