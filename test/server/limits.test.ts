// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import { defaultConfig } from '../../src/server/config/config.js'
import { deriveLimits, type Limits } from '../../src/server/limits.js'
import '../support/runs.js'

const anyLimits = fc
  .tuple(
    fc.integer({ min: 1, max: 31 }).chain((bits) => fc.integer({ min: 1, max: 2 ** bits - 1 })),
    fc.integer({ min: 11, max: 20 }),
    fc.integer({ min: 1, max: 60_000 }),
  )
  .map(([juteMaxBuffer, bits, tickTime]) =>
    deriveLimits({ juteMaxBuffer, tickTime }, { unit: 2 ** bits, clientSliceMs: 1 }),
  )

const relations: Record<string, (limits: Limits) => boolean> = {
  'WIRE-84: every limit is a positive whole number': (limits) =>
    Object.values(limits).every((limit) => Number.isSafeInteger(limit) && limit > 0),
  'WIRE-84: reading ahead leaves room for the longest frame': ({ frame, input }) => frame < input / 2,
  'WIRE-84: replies wait before notifications, and both before a connection is closed': (limits) =>
    limits.replies < limits.notifications && limits.notifications < limits.output,
  'WIRE-84: the output of one connection leaves room for others': ({ connectionOutput, frame, replies }) =>
    connectionOutput + frame < replies / 2,
  'WIRE-85: a turn and a piece take less than 50 ms together': ({ clientSliceMs, timeSliceMs }) =>
    clientSliceMs + timeSliceMs < 50,
  'WIRE-87: a frame fits the requests in progress, and a transaction': ({ frame, requests, transaction }) =>
    frame < requests && frame + 1024 <= transaction,
  'WIRE-87: a transaction and the identities fit a packet': ({ transaction, identities, packet }) =>
    transaction < packet && identities < packet,
  "WIRE-87: all proposals fit the log's queue, and a learner's backlog": (limits) =>
    limits.proposals + limits.transaction <= Math.min(limits.unlogged, limits.learnerBacklog),
  "WIRE-87: the committed log and all proposals fit a new learner's backlog": (limits) =>
    limits.committedLog + limits.proposals + 2 * limits.transaction <= limits.learnerBacklog,
  'WIRE-87: a PING fits a frame, or Apache’s smallest packet': ({ sessionsPerPing, frame }) =>
    12 * sessionsPerPing <= Math.max(frame, 1024),
  "WIRE-87: a learner's requests in progress fit at its leader": ({
    requests,
    forwardedAhead,
    frame,
    identities,
    learnerBacklog,
  }) => 2 * requests + frame + identities <= forwardedAhead && forwardedAhead < learnerBacklog,
  'WIRE-87: writes wait for a learner long before it is dropped': ({
    learnerLag,
    proposals,
    transaction,
    learnerBacklog,
  }) => learnerLag + proposals + 2 * transaction < learnerBacklog,
}

for (const [title, holds] of Object.entries(relations))
  test(`${title}, for any jute.maxbuffer`, async (t) => {
    await t.notThrowsAsync(() => fc.assert(fc.property(anyLimits, holds), { numRuns: 1000 }))
  })

test('WIRE-87: by default, a transaction has the limit with which Apache reads it', (t) => {
  t.is(deriveLimits(defaultConfig()).transaction, 2 * 0xfffff)
})
