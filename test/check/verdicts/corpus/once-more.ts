/** Changes that cost a request or a moment, and nothing else. */
import type { LeaderContext, LeaderEvent } from '../../../../spec/broadcast/leader-context.js'
import { mayReconfigure } from '../../../../spec/broadcast/leader-members.js'
import { named } from '../../../../spec/notation/named.js'
import { asks } from '../../../../spec/recipes/request.js'
import { add, chain, patch, provide } from '../../../../spec/variants/index.js'
import type { Case } from './case.js'

const { when } = named<LeaderContext, LeaderEvent>()

export const onceMore: readonly Case[] = [
  {
    change: 'a client of a value reads twice after each change',
    why: 'the second answer is as new as the first',
    model: 'value',
    bounds: { clients: 1 },
    machines: {
      value: chain(
        add({
          states: {
            watching: {
              states: {
                glancing: { meta: asks({ getData: '/config' }), on: { ZNODE: { target: 'reading' } } },
              },
            },
          },
        }),
        patch({ states: { watching: { states: { waiting: { on: { CHANGED: { target: 'glancing' } } } } } } }),
      ),
    },
    verdict: 'holds',
  },
  {
    change: 'a client of a group reads its name twice before it joins',
    why: 'a name that is taken meanwhile is refused',
    model: 'membership',
    bounds: { clients: 1 },
    machines: {
      membership: chain(
        add({
          states: {
            joining: {
              states: {
                glancing: { meta: asks({ getData: '/members/a' }), on: { ZNODE: { target: 'creating' } } },
              },
            },
          },
        }),
        patch({
          states: { joining: { states: { looking: { on: { ZNODE: { '#2': { target: 'glancing' } } } } } } },
        }),
      ),
    },
    verdict: 'holds',
  },
  {
    change: 'a leader refuses other members while a write is outstanding',
    why: 'the client asks again, and the write is committed by then',
    model: 'reconfiguration',
    bounds: { servers: 2, joining: 1, leaving: 0, transactions: 1, crashes: 0 },
    machines: {
      leader: provide({
        guards: {
          mayReconfigure: when<'RECONFIG'>(
            (leader, event) => mayReconfigure(leader, event) && leader.outstanding.length === 0,
          ),
        },
      }),
    },
    verdict: 'holds',
  },
  {
    change: 'setACL takes any version, and means it',
    why: 'the variant replaces the only rule about it',
    model: 'tree',
    bounds: { requests: 3 },
    machines: { tree: provide({ guards: { aversionMatches: () => true } }) },
    replaces: ['TREE-64'],
    verdict: 'holds',
  },
  {
    change: 'deletions need no permission, and nobody expects one',
    why: 'the variant replaces the only rule about it',
    model: 'tree',
    bounds: { requests: 3 },
    machines: { tree: provide({ guards: { mayDelete: () => true } }) },
    replaces: ['TREE-47'],
    verdict: 'holds',
  },
  {
    change: 'conditional writes take any version, and mean it',
    why: 'the variant replaces the only rules about it',
    model: 'tree',
    bounds: { requests: 2 },
    machines: { tree: provide({ guards: { versionMatches: () => true } }) },
    replaces: ['TREE-49', 'TREE-58', 'TREE-69'],
    verdict: 'holds',
  },
  {
    change: 'creations need no permission, and nobody expects one',
    why: 'the variant replaces the only rule about it',
    model: 'tree',
    bounds: { requests: 3 },
    machines: { tree: provide({ guards: { mayCreate: () => true } }) },
    replaces: ['TREE-36'],
    verdict: 'holds',
  },
  {
    change: 'a follower notes twice that a write is applied',
    why: 'the second note changes nothing',
    model: 'answers',
    bounds: { requests: 1, crashes: 0 },
    machines: {
      answers: patch({
        states: { following: { on: { WRITTEN: { actions: ['finishWrite', 'finishWrite'] } } } },
      }),
    },
    verdict: 'not exercised',
  },
]
