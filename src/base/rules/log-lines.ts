/** Recognizes text that was pasted from a log of Apache ZooKeeper: its known messages, and its error. */
import { ErrorCode } from '../../../spec/vocabulary/errors.js'
import { type LogWordings, logWordings } from './log-wordings.js'
import { cleanPasted } from './pasted-text.js'

/** Leaves only words, numbers and `<`, because shells, JSON and mail change quotes, spaces and line breaks. */
const normalize = (text: string): string =>
  ` ${
    cleanPasted(text)
      .toLowerCase()
      .match(/\p{L}+|\d+|</gu)
      ?.join(' ') ?? ''
  } `

/** A terminal wraps lines in the middle of words, so a space may stand between any two letters. */
const wrappable = (fragment: string): string =>
  normalize(fragment)
    .trim()
    .replaceAll(/\S(?=\S)/g, '$& ?')

/** A part that varies can be long: a host name with an IPv6 address and a port has dozens of words and numbers. */
const varyingPart = ' (?:\\S+ ){0,64}'

const toPattern = (wordings: readonly string[]): RegExp =>
  new RegExp(` (?:${wordings.map((each) => each.split('…').map(wrappable).join(varyingPart)).join('|')}) `)

const messages = Object.values<LogWordings>(logWordings).map(({ current, earlier = [] }) => {
  const wordings = [...current, ...earlier]
  return { heading: current[0], wordings: wordings.map(normalize), pattern: toPattern(wordings) }
})

const inOrderOfMatches = <Item extends { readonly pattern: RegExp }>(
  items: readonly Item[],
  words: string,
): readonly Item[] =>
  items
    .map((item) => ({ item, at: words.search(item.pattern) }))
    .filter(({ at }) => at >= 0)
    .sort((a, b) => a.at - b.at)
    .map(({ item }) => item)

/** A short piece of a wording, such as "the last zxid", is a topic and no quotation. */
function quotes(words: string, wording: string): boolean {
  const count = (text: string) => text.trim().split(' ').length
  return wording.includes(words) && count(words) >= (count(wording) > 5 ? 4 : 3)
}

/** The headings of the messages that a text contains, in its order. Without any, those that it quotes in part. */
export function findMessages(text: string): readonly string[] {
  const words = normalize(text)
  const contained = inOrderOfMatches(messages, words)
  const quoted = messages.filter(({ wordings }) => wordings.some((each) => quotes(words, each)))
  return (contained.length > 0 ? contained : quoted).map(({ heading }) => heading)
}

/** Whether a text has a time, a level or a Java class, as log lines and stack traces do. */
export const isLogLine = (text: string): boolean =>
  /\d:\d\d:\d\d|\b(?:DEBUG|INFO|WARN|ERROR)\b\W+\w|\b(?:javax?|org\.apache)\.\w+\.[\w.$]{1,200}(?:[:(]|Exception|Error)/.test(
    cleanPasted(text),
  )

/** Errors whose text in Java isn't their name. */
const inJava = Object.entries({
  'session expired': 'sessionexpired',
  'session moved': 'sessionmoved',
  'invalid callback': 'invalidcallback',
  'directory not empty': 'notempty',
  'not a read-only call': 'notreadonly',
  'ephemeral node on local session': 'ephemeralonlocalsession',
  'no such watcher': 'nowatcher',
  'reconfig is disabled': 'reconfigdisabled',
  'quota has exceeded': 'quotaexceeded',
  'op throttled due to high load': 'throttledop',
  'session closed because client failed to authenticate': 'sessionclosedrequiresaslauth',
})

const errors = [...inJava, ...Object.keys(ErrorCode).map((name) => [name, name.toLowerCase()] as const)].map(
  ([printed, name]) => ({ name, pattern: toPattern([`KeeperErrorCode = ${printed}`]) }),
)

/** The error in what Java's clients print: `KeeperErrorCode = Session expired for /a`, or `KeeperException$NoNodeException`. */
export function findErrorName(text: string): string | undefined {
  const words = normalize(text)
  const [first] = inOrderOfMatches(errors, words)
  return first?.name ?? /KeeperException[.$]([A-Z]\w+?)(?:Exception)?\b/.exec(cleanPasted(text))?.[1]
}
