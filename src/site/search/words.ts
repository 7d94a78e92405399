/** The tokenizer of the site's search, for pages and queries alike: splitting, stemming and stop words. */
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

/** Forms of a word that the stemmer doesn't know. */
const irregular = new Map(
  Object.entries({
    watcher: 'watch',
    config: 'configuration',
    expiry: 'expire',
    failure: 'fail',
    lost: 'lose',
    loss: 'lose',
    chosen: 'choose',
    children: 'child',
    maximum: 'max',
    dies: 'die',
    died: 'die',
    written: 'write',
    sent: 'send',
    took: 'take',
    recovery: 'recover',
    notification: 'notify',
    minimum: 'min',
    zk: 'ZooKeeper',
    2: 'two',
    3: 'three',
    4: 'four',
    5: 'five',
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
    term = irregular.get(stem) ?? stem
    terms.set(word, term)
  }
  return term
}

/** Words of a question that don't help to find its answer. */
const fillers = new Set(
  splitWords(`a about an and are as at be between by can difference do does for from happen happens how i if in is it its many me mean
means my of on or should that the there to versus vs what what's when where which who why will with without work works you
actually am any anyone because been behavior behaviour being best but could did doing explain explained explaining had has have help into issue issues just
mechanism much our please possible problem problems purpose question really so someone than their them then these they this understand
understanding use used using want was way we were would your`),
)

/** Leaves out fillers, and "ZooKeeper", which every page is about, unless nothing would remain. */
export function significantWords(text: string): readonly string[] {
  const all = splitWords(text.replaceAll(/apache (?=zookeeper)/gi, ''))
  const telling = all.filter((word) => !fillers.has(word.toLowerCase()))
  return (
    [telling.filter((word) => termOf(word) !== termOf('ZooKeeper')), telling].find(
      ({ length }) => length > 0,
    ) ?? all
  )
}
