/** Flags and help of `zoospec prove`. */
import { formatHelp, type Flag } from '../usage.js'

export const proveFlags = {
  variant: {
    value: 'FILE',
    about: "prove the abstract protocol with the changes in a variant's field proof",
  },
  solver: {
    value: 'NAME',
    about: 'z3-solver (the package), z3 or cvc5; by default the first that is installed',
  },
  out: { value: 'DIR', about: 'first write each obligation as SMT-LIB, for any solver' },
  json: { about: 'print the verdict as JSON' },
} satisfies Record<string, Flag>

export const proveHelp = formatHelp(
  'prove [--variant FILE] [--solver NAME] [--out DIR] [--json]',
  `Proves that the abstract protocol of spec/proof loses no committed write, for any number of servers, epochs and writes.
That the machines follow this protocol is checked within bounds, by zoospec check --proof.
Exit codes: 0: proved; 1: refuted, or vacuous; 2: wrong input, or no solver; 3: unknown, or interrupted.`,
  proveFlags,
)
