/** The way of a connection by TLS: its invariants, and what breaks them. */
// runner: computes
import test from 'ava'
import { getShortestPaths } from 'xstate/graph'
import { tlsInvariants } from '../../../spec/tls/tls-invariants.js'
import { tlsMachine, type TlsContext, type TlsEvents } from '../../../spec/tls/tls-machine.js'

const alphabet: TlsEvents[] = [
  { type: 'FIRST_BYTE', isTls: true },
  { type: 'FIRST_BYTE', isTls: false },
  ...(['none', 'accepted', 'unaccepted'] as const).map((certificate) => ({
    type: 'HANDSHAKE' as const,
    certificate,
  })),
  { type: 'FAILED' },
  { type: 'LATE' },
  { type: 'LOST' },
]

const inputs = (['plain', 'secure', 'both'] as const).flatMap((port) =>
  (['need', 'want', 'none'] as const).map((clientAuth) => ({ port, clientAuth })),
)

/** Every reachable state of a machine, on each kind of port. */
const reachable = (machine: typeof tlsMachine) =>
  inputs.flatMap((input) => getShortestPaths(machine, { events: alphabet, input }))

test('TLS-12: every state is reached', (t) => {
  const states = new Set(reachable(tlsMachine).map(({ state }) => state.value as string))
  t.deepEqual([...states].sort(), ['closed', 'greeting', 'served', 'silent'])
})

// TLS-50, TLS-51, TLS-52
for (const invariant of tlsInvariants) {
  test(`${invariant.rule}: in every state, ${invariant.name}`, (t) => {
    for (const { state } of reachable(tlsMachine))
      t.is(invariant.broken(state.value as string, state.context), null)
  })
}

const mutants: readonly [number, string, Parameters<typeof tlsMachine.provide>[0]][] = [
  [0, 'the port for TLS accepts plain text', { guards: { isPlainOnSecure: () => false } }],
  [1, 'a missing certificate is overlooked', { guards: { isMissing: () => false } }],
]

for (const [at, name, implementations] of mutants) {
  test(`${tlsInvariants[at]!.rule}: its invariant fails when ${name}`, (t) => {
    const found = reachable(tlsMachine.provide(implementations))
    t.true(
      found.some(({ state }) => tlsInvariants[at]!.broken(state.value as string, state.context) !== null),
    )
  })
}

test('TLS-52: fails for an identity without a certificate', (t) => {
  const context: TlsContext = {
    port: 'secure',
    clientAuth: 'want',
    isEncrypted: true,
    certificate: 'none',
    isIdentified: true,
  }
  t.not(tlsInvariants[2]!.broken('served', context), null)
})
