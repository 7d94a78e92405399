/** The tokenizer of the site's search, for pages and queries alike: splitting, stemming, synonyms and stop words. */
import { stemmer } from 'stemmer'
import { ruleOfClause } from '../../base/rules/rule-clauses.js'

/** An id such as SESSION-12 or SESSION-12a is one word, and so are -101 and "can't". */
export const wordPattern = /[a-z]+-\d+[a-z]?\b|(?<!\w)-\d+\b|[\p{L}\p{N}]+(?:['’][a-z]+)?/giu

export const splitWords = (text: string): string[] => text.match(wordPattern) ?? []

const isClauseId = (word: string): boolean => /-\d+[a-z]$/i.test(word)

/** The words within a name: `ConnectedReadOnly` has three, `ZOOKEEPER-4643` its number, and a clause its rule. */
export function innerWords(word: string): readonly string[] {
  if (isClauseId(word)) return [ruleOfClause(word)]
  const parts = word.split(/(?<=[a-z])(?=[A-Z][a-zA-Z])/)
  return parts.length > 1 && !word.startsWith('ZooKeeper') ? parts : (word.match(/(?<=-)\d{3,}$/) ?? [])
}

/** Other names for one thing, and forms that the stemmer doesn't know. */
const synonyms = new Map(
  Object.entries({
    node: 'znode',
    watcher: 'watch',
    cluster: 'ensemble',
    temporary: 'ephemeral',
    config: 'configuration',
    trigger: 'fire',
    performance: 'speed',
    pub: 'publish',
    sub: 'subscribe',
    ssl: 'tls',
    expiry: 'expire',
    failure: 'fail',
    dies: 'fail',
    lost: 'lose',
    loss: 'lose',
    chosen: 'choose',
    children: 'child',
    maximum: 'max',
    center: 'centre',
  }).map(([word, usual]) => [stemmer(word), stemmer(usual)]),
)

const terms = new Map<string, string>()

export function termOf(word: string): string {
  let term = terms.get(word)
  if (term === undefined) {
    // The stemmer would turn "one" into "on", and drop the letter of a clause (e).
    const stem =
      /^one$/i.test(word) || isClauseId(word) ? word.toLowerCase() : stemmer(word.replace(/['’]s$|['’]/, ''))
    term = synonyms.get(stem) ?? stem
    terms.set(word, term)
  }
  return term
}

/** Words of a question that don't help to find its answer. */
const fillers = new Set(
  splitWords(`a about an and are as at be between by can difference do does for from happen happens how i if in is it its many me mean
means my of on or should that the there to versus vs what what's when where which who why will with without work works you`),
)

/** Leaves out fillers, and "ZooKeeper", which every page is about, unless nothing would remain. */
export function significantWords(text: string): readonly string[] {
  const all = splitWords(text)
  const telling = all.filter((word) => !fillers.has(word.toLowerCase()))
  return (
    [telling.filter((word) => termOf(word) !== termOf('ZooKeeper')), telling].find(
      ({ length }) => length > 0,
    ) ?? all
  )
}

/** Errors whose text in Java isn't their name. */
const inJava = new Map(
  Object.entries({
    'directory not empty': 'notempty',
    'not a read-only call': 'notreadonly',
    'ephemeral node on local session': 'ephemeralonlocalsession',
    'no such watcher': 'nowatcher',
    'reconfig is disabled': 'reconfigdisabled',
    'quota has exceeded': 'quotaexceeded',
    'op throttled due to high load': 'throttledop',
    'session closed because client failed to authenticate': 'sessionclosedrequiresaslauth',
  }),
)

/** The error in what Java's clients print: `KeeperErrorCode = Session expired for /a`, or `KeeperException.NoNodeException`. Other texts stay as they are. */
export function nameOfError(typed: string): string {
  const [, printed] = /keepererrorcode\s*=\s*(.*?)(?: for .*)?$/.exec(typed.toLowerCase()) ?? []
  if (printed !== undefined) return inJava.get(printed) ?? printed.replaceAll(' ', '')
  return /KeeperException[.$](\w+?)(?:Exception)?\b/.exec(typed)?.[1] ?? typed
}
