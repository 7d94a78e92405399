/** The state machine of a client connection's TLS detection and handshake on the server. `wire-machine.ts` continues from there. */
import { assign, setup } from 'xstate'

/** What a port accepts. */
type PortKind = 'plain' | 'secure' | 'both'

export interface TlsContext {
  readonly port: PortKind
  readonly clientAuth: 'need' | 'want' | 'none'
  /** Whether the client speaks TLS. */
  readonly isEncrypted: boolean
  /** The client's certificate; `none` also if the server hasn't asked for it. */
  readonly certificate: Certificate
  /** Whether the certificate's subject is an identity of the client. */
  readonly isIdentified: boolean
}

/** A client's certificate, and the server's verdict on it (TLS-21). */
export type Certificate = 'none' | 'accepted' | 'unaccepted'

export type TlsEvents =
  /** The first byte has arrived: 0x16, or another one. */
  | { readonly type: 'FIRST_BYTE'; readonly isTls: boolean }
  /** The client has done its part of the TLS handshake. */
  | { readonly type: 'HANDSHAKE'; readonly certificate: Certificate }
  /** The client's greeting is no TLS, or no version and cipher suit both. */
  | { readonly type: 'FAILED' }
  | { readonly type: 'LATE' }
  | { readonly type: 'LOST' }

const isTls = (event: TlsEvents): boolean => event.type === 'FIRST_BYTE' && event.isTls
const certificateOf = (event: TlsEvents): Certificate =>
  event.type === 'HANDSHAKE' ? event.certificate : 'none'

export const tlsMachine = setup({
  types: {
    context: {} as TlsContext,
    events: {} as TlsEvents,
    input: {} as Pick<TlsContext, 'port' | 'clientAuth'>,
  },
  guards: {
    isPlainOnSecure: ({ context, event }) => context.port === 'secure' && !isTls(event),
    isTlsOnPlain: ({ context, event }) => context.port === 'plain' && isTls(event),
    isTls: ({ event }) => isTls(event),
    isNotAsked: ({ context }) => context.clientAuth === 'none',
    isUnaccepted: ({ event }) => certificateOf(event) === 'unaccepted',
    isAccepted: ({ event }) => certificateOf(event) === 'accepted',
    isMissing: ({ context }) => context.clientAuth === 'need',
  },
  actions: {
    encrypt: assign({ isEncrypted: true }),
    identify: assign({ certificate: 'accepted', isIdentified: true }),
  },
}).createMachine({
  id: 'tls',
  description: 'A connection with TLS',
  context: ({ input }) => ({ ...input, isEncrypted: false, certificate: 'none', isIdentified: false }),
  initial: 'silent',
  states: {
    silent: {
      description: 'nothing has come yet',
      on: {
        FIRST_BYTE: [
          {
            guard: 'isPlainOnSecure',
            target: 'closed',
            description: 'the wrong port',
            meta: { rule: 'TLS-10', way: 'error' },
          },
          {
            guard: 'isTlsOnPlain',
            target: 'closed',
            description: 'the wrong port',
            meta: { rule: 'TLS-11', way: 'error' },
          },
          {
            guard: 'isTls',
            target: 'greeting',
            actions: 'encrypt',
            description: 'the first byte is of TLS',
            meta: { rule: 'TLS-12', way: 'normal' },
          },
          { target: 'served', description: 'plain text, where it is allowed', meta: { rule: 'TLS-12' } },
        ],
        LATE: { target: 'closed', description: 'too late', meta: { rule: 'TLS-13', way: 'error' } },
        LOST: {
          target: 'closed',
          description: 'the connection ends',
          meta: { rule: 'WIRE-71', way: 'error' },
        },
      },
    },
    // The server has taken nothing of the client protocol yet (TLS-22).
    greeting: {
      description: 'both sides agree on keys',
      on: {
        HANDSHAKE: [
          {
            guard: 'isNotAsked',
            target: 'served',
            description: 'the keys are agreed, and no certificate is needed',
            meta: { rule: 'TLS-20' },
          },
          {
            guard: 'isUnaccepted',
            target: 'closed',
            description: 'the certificate is not accepted',
            meta: { rule: ['TLS-20', 'TLS-21', 'TLS-22'], way: 'error' },
          },
          {
            guard: 'isAccepted',
            target: 'served',
            actions: 'identify',
            description: 'the keys are agreed, and the certificate is accepted',
            meta: { rule: ['TLS-30', 'TLS-31'], way: 'normal' },
          },
          {
            guard: 'isMissing',
            target: 'closed',
            description: 'a needed certificate is missing',
            meta: { rule: ['TLS-20', 'TLS-22'], way: 'error' },
          },
          {
            target: 'served',
            description: 'the keys are agreed, and no certificate is needed',
            meta: { rule: 'TLS-20' },
          },
        ],
        FAILED: {
          target: 'closed',
          description: 'the handshake fails',
          meta: { rule: 'TLS-10', way: 'error' },
        },
        LATE: { target: 'closed', description: 'too late', meta: { rule: 'TLS-13', way: 'error' } },
        LOST: {
          target: 'closed',
          description: 'the connection ends',
          meta: { rule: 'WIRE-71', way: 'error' },
        },
      },
    },
    // Counts against the limits of connections from now on (TLS-40).
    served: {
      description: 'the protocol of ZooKeeper begins',
      on: {
        LOST: {
          target: 'closed',
          description: 'the connection ends',
          meta: { rule: 'WIRE-71', way: 'error' },
        },
      },
    },
    closed: { type: 'final' },
  },
})
