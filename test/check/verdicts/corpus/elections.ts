/** Changes of the election. */
import { adopt, beginRound } from '../../../../spec/election/election-actions.js'
import { hasQuorum } from '../../../../spec/election/election-guards.js'
import type { ElectionContext, ElectionEvent } from '../../../../spec/election/election-types.js'
import { compareVotes } from '../../../../spec/election/vote.js'
import { named } from '../../../../spec/notation/named.js'
import { orderVotes, patch, provide } from '../../../../spec/variants/index.js'
import { exampleVariant } from '../../../support/example-variant.js'
import { variant as zxidFirst } from '../../changes/zxid-first.js'
import type { Case } from './case.js'

const { does, when } = named<ElectionContext, ElectionEvent>()
const nothing = does(() => ({}))
const leaderHeard = await exampleVariant('leader-heard')
const leaderPriority = await exampleVariant('leader-priority')

export const elections: readonly Case[] = [
  {
    change: 'a quorum counted anew',
    why: 'it comes to the same',
    model: 'election',
    bounds: { servers: 2 },
    machines: { election: provide({ guards: { hasQuorum: when((context) => hasQuorum(context)) } }) },
    verdict: 'not exercised',
  },
  {
    change: 'a server tells nobody its vote',
    why: 'no vote has a quorum',
    model: 'election',
    bounds: { servers: 2 },
    machines: {
      election: provide({
        actions: {
          tellAll: nothing,
          beginRound: does<'START' | 'LOOK'>((context, event) => ({
            ...beginRound(context, event),
            outbox: [],
          })),
        },
      }),
    },
    verdict: 'violated',
    rule: 'ELECTION-87',
  },
  {
    change: 'a server never takes a better vote over',
    why: 'each votes for itself for ever',
    model: 'election',
    bounds: { servers: 2 },
    machines: { election: provide({ actions: { adopt: nothing } }) },
    verdict: 'violated',
    rule: 'ELECTION-87',
  },
  {
    change: 'a server settles on its vote without a quorum',
    why: 'each may lead alone',
    model: 'election',
    bounds: { servers: 2 },
    machines: { election: provide({ guards: { hasQuorum: when(() => true) } }) },
    verdict: 'violated',
  },
  {
    change: 'the later zxid before the later epoch, where all have the same',
    why: 'nothing is there to be ordered',
    model: 'election',
    bounds: { servers: 2 },
    machines: zxidFirst.machines,
    verdict: 'not exercised',
  },
  {
    change: 'the later zxid before the later epoch, where they differ',
    why: 'who led last may have lost what an earlier leader had left uncommitted, and must win all the same',
    model: 'election',
    bounds: { servers: 2, unequal: true },
    machines: zxidFirst.machines,
    verdict: 'violated',
    rule: 'ELECTION-80',
  },
  {
    change: 'a vote that is taken over is told twice',
    why: 'the second word takes the place of the first, and says the same',
    model: 'election',
    bounds: { servers: 2 },
    machines: {
      election: provide({
        actions: {
          adopt: does<'NOTIFICATION'>((context, event) => {
            const { outbox = [], ...others } = adopt(context, event)
            return { ...others, outbox: [...outbox, ...outbox] }
          }),
        },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'a server settles only on one that it has heard',
    why: 'all are up, and heard sooner or later',
    model: 'election',
    bounds: { servers: 3 },
    machines: leaderHeard.machines,
    verdict: 'holds',
    isLong: true,
  },
  {
    change: 'a server tells its vote once',
    why: 'nothing is lost here: it is told again for those that crash',
    model: 'election',
    bounds: { servers: 2 },
    machines: {
      election: patch({ states: { looking: { states: { collecting: { on: { RESEND: null } } } } } }),
    },
    verdict: 'holds',
  },
  ...['election', 'composed'].map((model): Case => ({
    change: `a priority breaks ties in the model ${model}`,
    why: 'a later history still wins',
    model,
    bounds: { servers: 2, crashes: 0 },
    machines: leaderPriority.machines,
    verdict: 'holds',
  })),
  {
    change: 'a priority breaks ties, and the histories differ',
    why: 'there is no tie to break',
    model: 'election',
    bounds: { servers: 2, unequal: true },
    machines: leaderPriority.machines,
    verdict: 'not exercised',
  },
  {
    change: 'a priority comes before the history',
    why: 'the preferred server may lack writes, although it lacks none within these bounds',
    model: 'election',
    bounds: { servers: 2 },
    machines: { election: orderVotes((a, b) => b.leader - a.leader || compareVotes(a, b)) },
    replaces: ['ELECTION-13', 'ELECTION-83'],
    verdict: 'violated',
    rule: 'ELECTION-89',
  },
  {
    change: 'the order of votes returns a boolean',
    why: 'no vote would be worse than another',
    model: 'election',
    bounds: { servers: 2 },
    machines: { election: orderVotes((a, b) => (compareVotes(a, b) > 0) as never) },
    verdict: 'failed',
  },
  {
    change: 'the later zxid before the later epoch, with the rules about the order replaced',
    why: 'histories are still compared',
    model: 'election',
    bounds: { servers: 2, unequal: true },
    machines: zxidFirst.machines,
    replaces: ['ELECTION-49', 'ELECTION-80', 'ELECTION-83'],
    verdict: 'violated',
    rule: 'ELECTION-89',
  },
]
