/**
 * This machine tracks the identities of one connection. Authentication adds identities, and nothing removes them (ACL-12). A
 * "proof" is any authentication: an `auth` request, a SASL exchange or a TLS certificate. `acl-model.ts` decides which
 * identities an `auth` request establishes. A model-based test compares every transition with the server.
 *
 * In `meta`, `rule` is the id of a rule in the spec's README. `way` tells the diagrams whether a transition is on the normal
 * path or an error path. `when` turns a function of (context, event) into a guard, and `does` turns such a function into an
 * action that updates the context with its result.
 */
import { setup } from 'xstate'
import { named } from '../notation/named.js'
import type { Bytes, Id } from '../vocabulary/index.js'
import type { AclContext } from './acl-machine.js'
import { adding, authenticate, isOwnEnsemble, namesEnsemble } from './acl-model.js'

export type IdentitiesEvent =
  | { readonly type: 'AUTH'; readonly scheme: string; readonly auth: Bytes | null }
  /** A certificate or a SASL exchange has proved these identities. */
  | { readonly type: 'PROVED'; readonly identities: readonly Id[] }

/** Returns the connection's identities after an authentication, or undefined if the authentication fails. */
const after = ({ identities, settings }: AclContext, event: IdentitiesEvent): readonly Id[] | undefined =>
  event.type === 'AUTH'
    ? authenticate(event.scheme, event.auth, identities, settings)
    : event.identities.reduce(adding, identities)

const { when, does } = named<AclContext, IdentitiesEvent>()

const provesNothing = {
  guard: 'provesNothing',
  target: 'AuthFailed',
  description: 'auth proves nothing: its scheme is unknown, for example',
  meta: { rule: ['ACL-33', 'SERVICE-37'], way: 'error' },
} as const

const otherEnsemble = {
  guard: 'namesOtherEnsemble',
  target: 'closed',
  description: 'auth names another ensemble',
  meta: { rule: 'ACL-35', way: 'error' },
} as const

/**
 * Each list of transitions handles a failed authentication (`provesNothing`) before it tries this transition. So `after`
 * never returns undefined in this guard or in the action `add`.
 */
const superDigest = {
  guard: 'isSuperAfterwards',
  target: 'superUser',
  actions: 'add',
  description: 'auth matches the configured super digest',
  meta: { rule: 'ACL-31' },
} as const

const superName = {
  guard: 'isSuperAfterwards',
  target: 'superUser',
  actions: 'add',
  description: 'SASL or a certificate proves a configured super user',
  meta: { rule: ['AUTHENTICATION-23', 'TLS-31'] },
} as const

const addsMore = {
  actions: 'add',
  description: 'further proofs add identities; none is ever removed',
  meta: { rule: 'ACL-12' },
} as const

export const identitiesMachine = setup({
  types: { context: {} as AclContext, events: {} as IdentitiesEvent, input: {} as AclContext },
  guards: {
    provesNothing: when((context, event) => after(context, event) === undefined),
    isSuperAfterwards: when((context, event) =>
      after(context, event)!.some(({ scheme }) => scheme === 'super'),
    ),
    schemeIsIp: when<'AUTH'>((_, { scheme }) => scheme === 'ip'),
    namesEnsemble: when<'AUTH'>(({ settings }, { scheme }) => namesEnsemble(scheme, settings)),
    namesOtherEnsemble: when<'AUTH'>(
      ({ settings }, { scheme, auth }) => namesEnsemble(scheme, settings) && !isOwnEnsemble(auth, settings),
    ),
  },
  actions: { add: does((context, event) => ({ identities: after(context, event)! })) },
}).createMachine({
  id: 'identities',
  description: 'The identities of a client’s connection',
  context: ({ input }) => input,
  initial: 'addressOnly',
  states: {
    addressOnly: {
      description: 'before any proof, a connection has only its ip identity, also after a reconnection',
      on: {
        AUTH: [
          otherEnsemble,
          provesNothing,
          superDigest,
          {
            guard: 'schemeIsIp',
            description: 'auth with the scheme ip adds nothing',
            meta: { rule: 'ACL-32' },
          },
          {
            guard: 'namesEnsemble',
            description: 'the name of this ensemble adds nothing',
            meta: { rule: 'ACL-34', clause: ['a', 'b'] },
          },
          {
            target: 'proved',
            actions: 'add',
            description: 'auth with digest and any user:password',
            meta: { rule: 'ACL-30', clause: 'a', way: 'normal' },
          },
        ],
        PROVED: [
          superName,
          {
            target: 'proved',
            actions: 'add',
            description: 'SASL or a TLS certificate proves a user',
            meta: { rule: ['AUTHENTICATION-23', 'TLS-30'], way: 'normal' },
          },
        ],
      },
    },
    proved: {
      description:
        "it has a user's identity. A wrong digest password is no error: it proves another identity, and requests that need the right one get NoAuth",
      on: { AUTH: [otherEnsemble, provesNothing, superDigest, addsMore], PROVED: [superName, addsMore] },
    },
    superUser: {
      description: 'every request is permitted, whatever the ACL',
      on: { AUTH: [otherEnsemble, provesNothing, addsMore], PROVED: addsMore },
    },
    closed: { type: 'final', description: 'the server closes the connection without an answer' },
    AuthFailed: {
      type: 'final',
      description: 'the server answers AuthFailed and closes the connection; the session continues',
    },
  },
})
