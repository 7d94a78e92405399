/** Boundary values for the pairwise tests of `dimensions.ts`: the longest frames, extreme settings, and the last writes of a session. */

/** WIRE-16: frames at the limit `jute.maxbuffer`. `option` is appended to the request, and pads its data to that length. */
export const sizes = [
  { name: 'none', option: '' },
  { name: 'longest frame', option: ' frame=max' },
  { name: 'one byte less', option: ' frame=max-1' },
]

const maxInt = 2 ** 31 - 1

/** Extreme values in zoo.cfg. A correct server gives the same replies with each. In every list here, `none` is the default. */
export const settings: readonly { readonly name: string; readonly lines: readonly string[] }[] = [
  { name: 'none', lines: [] },
  { name: 'smallest logs', lines: ['snapCount=2', 'preAllocSize=1'] },
  {
    name: 'smallest queues',
    lines: ['globalOutstandingLimit=1', 'maxBatchSize=1', 'maxResponseCacheSize=1'],
  },
  {
    name: 'largest counts',
    lines: ['snapCount', 'globalOutstandingLimit'].map((key) => `${key}=${maxInt}`),
  },
  // With 60 ms before each fsync, Apache commits nothing while pipelined requests still arrive, so they are pending together.
  { name: 'delayed fsync', lines: ['flushDelay=60'] },
]

const [persistent, ephemeral, setData, deletion] = [
  'create /z',
  'create /z mode=ephemeral',
  'setData /z data=last',
  'delete /z',
]

const closing = (name: string, committed: readonly string[], ...pending: readonly string[]) => ({
  name,
  committed,
  pending,
})

/**
 * SESSION-60: a session writes `committed` and awaits the replies. Then it pipelines `pending` with its `closeSession`. The close
 * must delete `/z` exactly if it is ephemeral after the pending writes. `delete /none` fails, and rolls its multi back.
 */
export const closings = [
  closing('none', []),
  closing('ephemeral to persistent', [ephemeral], deletion, persistent),
  closing('ephemeral to persistent in a multi', [ephemeral], setData, `multi ${deletion}; ${persistent}`),
  closing('ephemeral to ephemeral', [ephemeral], deletion, ephemeral),
  closing('persistent to ephemeral', [persistent], deletion, ephemeral),
  closing('ephemeral deleted', [ephemeral], setData, deletion),
  closing('deletion rolled back', [ephemeral], setData, `multi ${deletion}; delete /none`),
  closing('new ephemeral deleted', [], ephemeral, deletion),
  closing('new ephemeral changed', [], ephemeral, setData),
  closing('new ephemeral to persistent', [], ephemeral, deletion, persistent),
  closing('new persistent changed', [], persistent, setData),
]
