/** Redacts session passwords and credentials from decoded client messages, for `zoospec proxy`. */
import type { Bytes } from '../../../spec/vocabulary/index.js'
import type { ProxiedMessage } from '../../server/trace/client-input.js'

const none: Bytes = new Uint8Array(0)

export function withoutSecrets(message: ProxiedMessage): ProxiedMessage {
  if (message.type === 'connect') return { ...message, request: { ...message.request, passwd: none } }
  if (message.type === 'connected') return { ...message, response: { ...message.response, passwd: none } }
  if (message.type !== 'request') return message
  const { request } = message
  if (request?.op === 'sasl') return { ...message, request: { ...request, token: none } }
  if (request?.op === 'auth')
    return {
      ...message,
      request: { ...request, auth: request.scheme === 'digest' ? stripPassword(request.auth) : none },
    }
  return message
}

/** `user:password` without the password. Without a colon, all of it may be secret. */
function stripPassword(auth: Bytes | null): Bytes {
  const end = auth?.indexOf(':'.charCodeAt(0)) ?? -1
  return auth === null || end === -1 ? none : auth.subarray(0, end + 1)
}
