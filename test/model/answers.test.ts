/** The server's requests beside the spec's machine: the same steps must answer the same requests at the same moment. */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import {
  type AnswersEvent,
  answersMachine,
  type Kind,
  newAnswers,
} from '../../spec/answers/answers-machine.js'
import type { Request } from '../../spec/vocabulary/index.js'
import { compilePure } from '../../src/core/machine/compile-pure.js'
import { Replicas } from '../support/replicas.js'

const requests: Readonly<Record<Kind, Request>> = {
  write: { op: 'setData', path: '/', data: null, version: -1 },
  read: { op: 'exists', path: '/', watch: false },
  sync: { op: 'sync', path: '/' },
}

const machine = compilePure(answersMachine)

/** A server by the spec, which answers as soon as it may. */
class Member {
  private state
  readonly answered = new Map<number, number>()

  constructor(readonly sid: number) {
    const begun = machine.step('away', newAnswers(sid), { type: sid === 1 ? 'LEAD' : 'FOLLOW' })
    this.state = begun!
  }

  /** @returns the servers that get a SYNC */
  take(event: AnswersEvent): readonly number[] {
    const taken = machine.step(this.state.value, this.state.context, event)
    if (taken === null) return []
    const { answers, syncsTo } = taken.context
    for (const { client } of answers) this.answered.set(client, (this.answered.get(client) ?? 0) + 1)
    this.state = { ...taken, context: { ...taken.context, answers: [], syncsTo: [] } }
    return syncsTo
  }

  answerAll(): void {
    for (const { client } of this.state.context.waiting) this.take({ type: 'ANSWER', client, tree: 0 })
  }
}

/** A leader and a learner by the spec, with the steps of {@link Replicas}. */
class Members {
  readonly all = [new Member(1), new Member(2)] as const
  private readonly forwarded: { readonly kind: Kind; readonly request: number }[] = []
  private readonly proposed: { readonly zxid: number; readonly request: number }[] = []
  private requests = 0
  private zxid = 0

  ask(sid: number, client: number, kind: Kind): void {
    const request = ++this.requests
    const { proposed } = this
    const isLeader = sid === 1
    const last = isLeader ? (proposed.at(-1)?.zxid ?? 0) : 0
    this.all[sid - 1]!.take({ type: 'ASK', client, request, kind, leader: 1, proposed: last, tree: 0 })
    if (!isLeader && kind !== 'read') this.forwarded.push({ kind, request })
    if (isLeader && kind === 'write') this.propose(request)
  }

  deliver(): void {
    for (const { kind, request } of this.forwarded.splice(0)) {
      if (kind === 'write') this.propose(request)
      else this.synced(this.all[0].take({ type: 'SYNC', from: 2, proposed: this.proposed.at(-1)?.zxid ?? 0 }))
    }
  }

  commit(count: number): void {
    for (const txn of this.proposed.splice(0, count)) {
      const event = { type: 'WRITTEN', stage: 'applied', ...txn } as const
      const syncsTo = this.all[0].take(event)
      this.all[1].take(event)
      this.synced(syncsTo)
    }
  }

  private propose(request: number): void {
    this.proposed.push({ zxid: ++this.zxid, request })
  }

  private synced(syncsTo: readonly number[]): void {
    for (const sid of syncsTo) this.all[sid - 1]!.take({ type: 'SYNC', from: 1, proposed: 0 })
  }
}

const step = fc.oneof(
  fc.record({
    does: fc.constant('ask' as const),
    sid: fc.integer({ min: 1, max: 2 }),
    client: fc.integer({ min: 1, max: 2 }),
    kind: fc.constantFrom<Kind>('write', 'read', 'sync'),
  }),
  fc.record({ does: fc.constant('deliver' as const) }),
  fc.record({ does: fc.constant('commit' as const), count: fc.integer({ min: 1, max: 2 }) }),
)

test('ANSWERS-11, ANSWERS-12, ANSWERS-13, ANSWERS-20, ANSWERS-21: a leader and a learner answer the same requests as the machine, step by step', async (t) => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 30 }), (steps) => {
      const replicas = new Replicas(1)
      const members = new Members()
      const asked = new Map<string, number>()
      for (const sid of [1, 2]) for (const client of [1, 2]) replicas.connect(sid, client)
      for (const each of steps) {
        if (each.does === 'deliver') {
          replicas.deliver()
          members.deliver()
        } else if (each.does === 'commit') {
          replicas.commit(each.count)
          members.commit(each.count)
        } else {
          const { sid, client, kind } = each
          const xid = (asked.get(`${sid} ${client}`) ?? 0) + 1
          asked.set(`${sid} ${client}`, xid)
          replicas.server(sid).send(client, xid, requests[kind])
          members.ask(sid, client, kind)
        }
        for (const member of members.all) {
          member.answerAll()
          for (const client of [1, 2])
            t.is(
              replicas.server(member.sid).xids(client).length,
              member.answered.get(client) ?? 0,
              `client ${client} of server ${member.sid} after ${JSON.stringify(each)}`,
            )
        }
      }
    }),
    { numRuns: 60 },
  )
})
