/** Flags and help of `zoospec merge`. */
import { type Flag, formatHelp } from '../usage.js'

export const mergeFlags = {
  out: { value: 'FILE', about: 'the merged report, for simulate --after (default DIR/merged.json)' },
  json: { about: 'print the merged report as JSON' },
} satisfies Record<string, Flag>

export const mergeHelp = formatHelp(
  'merge DIR [--out FILE] [--json]',
  `Merges the reports of a sharded run (--shard I/N, --report DIR) into one verdict. It reads DIR and its subfolders.
Exit codes: 0: every part ran and found nothing; 1: a part found a failure; 2: the reports can't be merged;
3: nothing was found, but parts are missing or unfinished.`,
  mergeFlags,
)
