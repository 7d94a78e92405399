/** A small election, to compare the checker with Spin: `small-election.pml` is the same. It specifies nothing of ZooKeeper. */
import type { Network, Step } from '../../src/check/model/network.js'

interface Elector {
  /** The number of the server that it votes for; 0 before it begins. */
  readonly vote: number
  /** The last vote of each server; 0 for none. */
  readonly heard: readonly number[]
}
type Event =
  | { readonly type: 'begin' }
  | { readonly type: 'hear'; readonly from: number; readonly vote: number }

/** Each server votes for itself, tells the others, and changes to any higher vote that it hears. */
export function smallElection(servers: number): Network<Elector, Event, number, null, never, null> {
  const all = Array.from({ length: servers }, (_, at) => at)

  function votes(me: number, { heard }: Elector, vote: number): Step<Elector, number, never> {
    const sends = all.filter((to) => to !== me).map((to) => ({ to, lane: 0, message: vote }))
    return { local: { vote, heard: heard.with(me, vote) }, sends, closes: [], notes: [], rules: [] }
  }

  return {
    name: 'small election',
    processes: all.map((at) => `server ${at + 1}`),
    lanes: 1,
    initial: () => ({ locals: all.map(() => ({ vote: 0, heard: all.map(() => 0) })), world: null }),
    events: (_, { vote }) => (vote === 0 ? [{ type: 'begin' }] : []),
    arrival: (from, _, vote) => ({ type: 'hear', from, vote }),
    closed: (from) => ({ type: 'hear', from, vote: 0 }),
    isBusy: (_, { vote }) => vote === 0,
    step(me, elector, event) {
      if (event.type === 'begin') return votes(me, elector, me + 1)
      const after = { ...elector, heard: elector.heard.with(event.from, event.vote) }
      return event.vote > elector.vote
        ? votes(me, after, event.vote)
        : { local: after, sends: [], closes: [], notes: [], rules: [] }
    },
    connections: () => [],
    view: () => null,
    reaches: () => true,
    worldSteps: () => [],
    recordNote: (world) => world,
    invariants: {
      world: [],
      each: [
        {
          rule: 'ELECTION',
          name: 'nobody votes for a lower server than itself',
          broken: ({ process, local: { vote } }) => (vote > 0 && vote <= process ? `${vote}` : null),
        },
      ],
      pair: [],
      known: [],
      views: [],
      all: [],
    },
    mayEnd: () => true,
    tell: (_, __, { type }) => ({ text: type, rules: [] }),
    tellMessage: (vote) => `vote ${vote}`,
    show: (_, { vote }) => `votes for ${vote}`,
    showWorld: () => ({}),
  }
}
