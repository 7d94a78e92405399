/**
 * The state machine of a client connection's authentication on the server: SASL tokens, `auth` requests, and other requests. It
 * has no cryptography: each event carries the result of verifying the credentials.
 */
import { assign, setup } from 'xstate'

export interface AuthenticationSettings {
  /** Whether the server has a SASL mechanism. */
  readonly hasMechanism: boolean
  /** `allowSaslFailedClients`. */
  readonly allowsFailed: boolean
  /** The schemes of which the server demands one; none: it demands nothing. */
  readonly demanded: readonly string[]
}

export interface AuthenticationContext {
  readonly settings: AuthenticationSettings
  /** AUTHENTICATION-10: the schemes of the connection's identities. Its session has none. */
  readonly schemes: readonly string[]
  /** Whether a request other than `auth` and `sasl` was served. */
  readonly hasServed: boolean
}

export type AuthenticationEvent =
  /** A `sasl` request. `finding`: the mechanism has an answer, is convinced, or refuses. */
  | { readonly type: 'TOKEN'; readonly finding: 'continues' | 'proves' | 'fails' }
  /** An `auth` request, and the scheme that it proves; null: nothing. */
  | { readonly type: 'AUTH'; readonly proves: string | null }
  /** Any other request. */
  | { readonly type: 'REQUEST' }

const findingOf = (event: AuthenticationEvent) => (event.type === 'TOKEN' ? event.finding : undefined)
const provedBy = (event: AuthenticationEvent) => (event.type === 'AUTH' ? event.proves : null)
const nothing = (): void => {}

const failures = [
  {
    guard: 'demandsSasl',
    target: 'refused',
    actions: 'replyRequired',
    description: 'the exchange fails',
    meta: { rule: 'AUTHENTICATION-42', way: 'error' },
  },
  {
    guard: 'allowsFailed',
    target: 'ended',
    actions: 'replyNoToken',
    description: 'the exchange fails, and failed clients are allowed',
    meta: { rule: 'AUTHENTICATION-41' },
  },
  {
    target: 'refused',
    actions: 'replyFailed',
    description: 'the exchange fails',
    meta: { rule: 'AUTHENTICATION-40', way: 'error' },
  },
] as const
const tokens = [
  { guard: 'lacksMechanism', actions: 'replyNoToken', meta: { rule: 'AUTHENTICATION-21' } },
  {
    guard: 'continues',
    target: 'exchanging',
    actions: 'replyToken',
    description: 'a token that needs another',
    meta: { rule: 'AUTHENTICATION-20', way: 'normal' },
  },
  {
    guard: 'provesUser',
    target: 'ended',
    actions: ['addUser', 'replyToken'],
    description: 'the token proves a user',
    meta: { rule: 'AUTHENTICATION-23', way: 'normal' },
  },
  ...failures,
] as const

/** Everything but tokens, in each state. */
const others = {
  AUTH: [
    { guard: 'provesScheme', actions: ['addScheme', 'replyAuth'], meta: { rule: ['ACL-30', 'ACL-32'] } },
    {
      target: 'refused',
      actions: 'replyFailed',
      description: 'an auth request proves nothing',
      meta: { rule: ['ACL-33', 'SERVICE-37'], way: 'error' },
    },
  ],
  REQUEST: [
    {
      guard: 'lacksProof',
      target: 'refused',
      actions: 'replyRequired',
      description: 'a request without a demanded identity',
      meta: { rule: 'WIRE-58', way: 'error' },
    },
    { actions: 'serve', meta: { rule: 'AUTHENTICATION-50' } },
  ],
} as const

export const authenticationMachine = setup({
  types: {
    context: {} as AuthenticationContext,
    events: {} as AuthenticationEvent,
    input: {} as AuthenticationSettings,
  },
  guards: {
    lacksMechanism: ({ context }) => !context.settings.hasMechanism,
    continues: ({ event }) => findingOf(event) === 'continues',
    provesUser: ({ event }) => findingOf(event) === 'proves',
    demandsSasl: ({ context }) => context.settings.demanded.includes('sasl'),
    allowsFailed: ({ context }) => context.settings.allowsFailed,
    provesScheme: ({ event }) => provedBy(event) !== null,
    lacksProof: ({ context: { settings, schemes } }) =>
      settings.demanded.length > 0 && !settings.demanded.some((scheme) => schemes.includes(scheme)),
  },
  actions: {
    addUser: assign({ schemes: ({ context }) => [...new Set([...context.schemes, 'sasl'])] }),
    addScheme: assign({
      schemes: ({ context, event }) => [...new Set([...context.schemes, provedBy(event) ?? 'ip'])],
    }),
    serve: assign({ hasServed: true }),
    replyToken: nothing,
    replyNoToken: nothing,
    replyFailed: nothing,
    replyRequired: nothing,
    replyAuth: nothing,
  },
}).createMachine({
  id: 'authentication',
  description: 'A client proves who it is, with SASL',
  context: ({ input }) => ({ settings: input, schemes: ['ip'], hasServed: false }),
  initial: 'silent',
  states: {
    silent: { description: 'no exchange has begun', on: { ...others, TOKEN: tokens } },
    exchanging: { description: 'tokens go back and forth', on: { ...others, TOKEN: tokens } },
    // AUTHENTICATION-24: another exchange fails, whatever its token.
    ended: {
      description: 'a connection has one exchange; another one fails',
      on: { ...others, TOKEN: failures },
    },
    // The connection is closed behind the reply. Its session continues.
    refused: { description: 'the connection closes; the session continues', type: 'final' },
  },
})
