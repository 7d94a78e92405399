/** HISTORY-41: the format of the file `history`, which has the terms of a server's data, and the lists of its last leaders. */
import { decodeText } from '../../base/text/decode-text.js'
import { shellWord } from '../../base/text/shell-word.js'
import type { Term } from '../../core/history/history.js'
import { StorageError } from './errors.js'

/** Terms that describe a server's data as long as its current epoch is at most `epoch`. */
export interface EpochTerms {
  readonly epoch: number
  readonly terms: readonly Term[]
}

export interface HistoryFile {
  readonly own: EpochTerms
  /** The terms of the leader whose epoch the server has accepted last. */
  readonly offered: EpochTerms | undefined
  /** HISTORY-30: the members of its last leaders, each list in one line. */
  readonly lists: readonly string[]
  /** Whether the server has not been in an ensemble since it ran standalone. */
  readonly isStandalone: boolean
}

export function formatHistoryFile({ own, offered, lists, isStandalone }: HistoryFile): string {
  const lines = [
    `own ${formatTerms(own)}`,
    ...(offered === undefined ? [] : [`offered ${formatTerms(offered)}`]),
    ...lists.map((list) => `list ${list}`),
    `end ${isStandalone ? 'standalone' : 'member'}`,
  ]
  return `${lines.join('\n')}\n`
}

const formatTerms = ({ epoch, terms }: EpochTerms): string =>
  [epoch, ...terms.map(({ id, first, after }) => [id, first, after].map(toHex).join(':'))].join(' ')

const toHex = (value: bigint): string => value.toString(16)

const termsLine = String.raw`(\d{1,10}(?: [\da-f]{1,16}(?::[\da-f]{1,16}){2})*)\n`
const format = new RegExp(
  `^own ${termsLine}(?:offered ${termsLine})?((?:list .+\n)*)end (standalone|member)\n?$`,
)

/** Throws a {@link StorageError} for a damaged file. */
export function parseHistoryFile(bytes: Buffer, path: string): HistoryFile {
  const [, own, offered, lists, end] = format.exec(decodeText(bytes).replaceAll('\r\n', '\n')) ?? []
  if (own === undefined)
    throw new StorageError(
      path,
      "it is damaged, so this server can't tell which history its data belongs to",
      `Restore all files of the directory from one backup. Or run \`rm ${shellWord(path)}\`, after which the server compares its data with others by zxid only`,
    )
  return {
    own: parseTerms(own),
    offered: offered === undefined ? undefined : parseTerms(offered),
    lists: [...lists!.matchAll(/^list (.+)/gm)].map(([, list]) => list!),
    isStandalone: end === 'standalone',
  }
}

function parseTerms(line: string): EpochTerms {
  const [epoch, ...words] = line.split(' ')
  const terms = words.map((word) => {
    const [id, first, after] = word.split(':').map((digits) => BigInt(`0x${digits}`))
    return { id: id!, first: first!, after: after! }
  })
  return { epoch: Number(epoch), terms }
}
