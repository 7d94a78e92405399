/** Compares the recorded transitions of a server's machines with the spec's. */
// runner: computes
import test from 'ava'
import type { TraceEvent } from '../../../src/server/trace/trace-event.js'
import { checkTransition } from '../../../src/compare/traces/member-validator.js'
import { wireMachine } from '../../../spec/wire/wire-machine.js'
import { connectionMachine } from '../../../src/server/connection/connection-machine.js'

const turn = (
  type: string,
  before: string,
  after: string,
  subsystem: TraceEvent['subsystem'] = 'connection',
) =>
  checkTransition({
    seq: 1,
    time: 1,
    server: 's',
    subsystem,
    instance: '1',
    input: { type },
    before,
    after,
  } as TraceEvent)

test('SERVICE-10: the spec allows every transition of the connection machine', (t) => {
  let turns = 0
  for (const [before, state] of Object.entries(connectionMachine.root.states)) {
    for (const [type, transitions] of state.transitions) {
      for (const { target } of transitions) {
        const rejection = turn(type, before, target?.[0]?.key ?? before)
        t.is(rejection?.why, undefined)
        turns++
      }
    }
  }
  t.true(turns > 15)
  t.true(Object.keys(wireMachine.root.states).includes('establishing'))
})

test('SERVICE-10: other transitions are rejected, with the allowed ones', (t) => {
  t.is(turn('ESTABLISHED', 'awaitingHandshake', 'connected')?.rule, 'SERVICE-10')
  t.is(turn('CONNECT', 'connected', 'establishing')?.rule, 'SERVICE-10')
  t.is(turn('CONNECT', 'closed', 'connected')?.rule, 'SERVICE-10')
  const rejection = turn('WORD', 'awaitingHandshake', 'connected')
  t.true(rejection!.allowed.includes('awaitingHandshake on WORD: closing'))
})

test('events of subsystems without a machine are ignored', (t) => {
  t.is(turn('ANY', 'here', 'there', 'storage'), undefined)
})
