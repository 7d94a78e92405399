/** Flags and help of `zoospec mutate`. */
import { partFlags } from '../part/part-flags.js'
import { formatHelp, type Flag } from '../usage.js'

export const mutateFlags = {
  machine: {
    value: 'ID',
    about: 'only mutants of this machine (default: the machines of election and broadcast)',
  },
  only: { value: 'TEXT', about: 'only mutants whose id or rule contains TEXT' },
  list: { about: 'list the mutants without checking them' },
  ...partFlags,
  json: { about: 'print JSON' },
} satisfies Record<string, Flag>

export const mutateHelp = formatHelp(
  'mutate [--machine ID] [--only TEXT] [--list] [--shard I/N] [--json]',
  `Mutation testing of the invariants: applies small mutations to the spec's machines, one at a time, and reports which ones the
checker detects. Mutations are negated or missing guards, missing or swapped actions, missing transitions, and late durable writes.
Each mutant that survives needs a reason in src/check/mutate/survivors.ts.
Exit codes: 0: every mutant is killed or has a reason; 1: a survivor has no reason, or a reason is out of date; 3: stopped early.`,
  mutateFlags,
)
