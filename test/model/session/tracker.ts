/**
 * Runs a leader's tracker of sessions beside the spec's machines. Commands for entire servers happen at one phase of a tick,
 * while these happen at any millisecond, and also delay the learners' reports.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { TrackedSession } from '../../../spec/session/ensemble/tracked-session.js'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { SessionIds } from '../../../src/core/session/session-ids.js'
import { SessionTracker } from '../../../src/core/session/session-tracker.js'
import { settings, voters } from './commands.js'

type TrackerCommand =
  | {
      readonly type: 'open' | 'learn' | 'touch' | 'claim' | 'close' | 'end'
      readonly id: bigint
      readonly sid: number
      readonly timeOut: number
    }
  /** Time passes, and the leader looks for overdue sessions. */
  | { readonly type: 'wait'; readonly ms: number }
  /** The reports of a learner stop arriving, or arrive again. */
  | { readonly type: 'delay' | 'report'; readonly sid: number }

const ids = [1n, 2n, 3n]
const sid = fc.constantFrom(...voters)

export const trackerPrograms: fc.Arbitrary<readonly TrackerCommand[]> = fc.array(
  fc.oneof(
    {
      weight: 5,
      arbitrary: fc.record({
        type: fc.constantFrom('open', 'open', 'learn', 'touch', 'touch', 'claim', 'close', 'end'),
        id: fc.constantFrom(...ids),
        sid,
        timeOut: fc.constantFrom(4000, 5999, 10_000),
      }),
    },
    {
      weight: 4,
      arbitrary: fc.record({ type: fc.constant('wait'), ms: fc.constantFrom(1, 1999, 2000, 4000) }),
    },
    { weight: 2, arbitrary: fc.record({ type: fc.constantFrom('delay', 'delay', 'report'), sid }) },
  ),
  { minLength: 20, maxLength: 40 },
)

/** Throws at the first difference. The outcomes of overdue sessions are added to `reached`. */
export function compareTracker(commands: readonly TrackerCommand[], reached: Set<string>): void {
  const pair = new TrackerPair(reached)
  for (const command of commands) {
    pair.perform(command)
    pair.compare()
  }
}

class TrackerPair {
  private now = 0
  private readonly tracker = new SessionTracker(settings.tickTime, new SessionIds(1, 0))
  private readonly sessions = new Map<bigint, TrackedSession>()
  private readonly delayedSince = new Map<bigint, number>()
  private readonly kept = new Set<TrackedSession>()

  constructor(private readonly reached: Set<string>) {
    this.tracker.delayedReports = this.delayedSince
  }

  perform(command: TrackerCommand): void {
    if (command.type === 'wait') return this.wait(command.ms)
    if ('id' in command) return this.change(command)
    this.delayedSince.delete(BigInt(command.sid))
    if (command.type === 'delay') this.delayedSince.set(BigInt(command.sid), this.now)
  }

  compare(): void {
    const { tracker, sessions } = this
    const open = [...sessions.values()].filter(({ state }) => state !== 'closing')
    const deadlines = tracker.byExpiry()
    assert.deepEqual(
      {
        count: tracker.count,
        entries: tracker.entries(),
        deadlines: deadlines.flatMap(([due, listed]) =>
          listed
            .filter((id) => tracker.isOpen(id))
            .sort()
            .map((id) => [due, id]),
        ),
        hasNeedlessTick: deadlines.some(([, listed]) => !listed.some((id) => sessions.has(id))),
        sessions: ids.map((id) => [
          tracker.has(id),
          tracker.isOpen(id) && tracker.timeoutOf(id),
          voters.map((through) => tracker.check(id, BigInt(through))),
        ]),
      },
      {
        count: sessions.size,
        entries: [...sessions].map(([id, { created }]) => [id, created]),
        deadlines: open
          .sort((a, b) => a.expiresAt - b.expiresAt || Number(a.id - b.id))
          .map(({ expiresAt, id }) => [expiresAt, id]),
        hasNeedlessTick: false,
        sessions: ids.map((id) => {
          const session = sessions.get(id)
          const errors = voters.map((through) => session?.check(through) ?? ErrorCode.SessionExpired)
          return [session !== undefined, open.includes(session!) && session!.timeOut, errors]
        }),
      },
    )
  }

  private change({ type, id, sid, timeOut }: Extract<TrackerCommand, { id: bigint }>): void {
    const { tracker, sessions, now } = this
    const session = sessions.get(id)
    switch (type) {
      case 'open':
        tracker.admit(id, timeOut, now)
        if (session !== undefined) return
        tracker.add(id, timeOut, now)
        this.open(id, timeOut)
        return this.change({ type: 'claim', id, sid, timeOut })
      case 'learn':
        tracker.learn(id, timeOut, now)
        return session === undefined ? this.open(id, timeOut) : undefined
      case 'touch':
        assert.equal(tracker.touch(id, timeOut, now), session !== undefined && session.state !== 'closing')
        return session?.touch(timeOut, now)
      case 'claim':
        tracker.claim(id, BigInt(sid))
        return void session?.stepServer({ type: 'CREATE', from: sid })
      case 'close':
        tracker.close(id)
        return void session?.step({ type: 'CLOSE' })
      case 'end':
        tracker.remove(id)
        sessions.delete(id)
        assert.equal(tracker.timeoutOf(id), undefined)
    }
  }

  private open(id: bigint, asked: number): void {
    const input = { id, settings, asked, connection: 1, now: this.now }
    const session = new TrackedSession({ leader: { sid: 1 }, onTransition: () => {} }, input)
    session.step({ type: 'CREATED' })
    this.sessions.set(id, session)
  }

  private wait(ms: number): void {
    this.now += ms
    const expected = [...this.sessions.values()].filter((session) => {
      // SESSION-56: while a learner's reports are delayed, time stands still for its sessions.
      const now = this.delayedSince.get(BigInt(session.owner ?? 0)) ?? this.now
      const isExpired = session.step({ type: 'CHECK_EXPIRY', now }).includes('orderCloseSession')
      if (isExpired) this.reached.add(this.kept.has(session) ? 'expired late' : 'expired')
      else if (session.state !== 'closing' && session.expiresAt <= this.now) {
        this.kept.add(session)
        this.reached.add('kept')
      }
      return isExpired
    })
    assert.deepEqual(this.tracker.overdue(this.now).sort(), expected.map(({ id }) => id).sort())
  }
}
