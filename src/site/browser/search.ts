/** Finds terms, guides, films, rules, errors, operations and messages: by name first, then by words of their text. */
import type { SearchRow } from '../search-rows.js'

const most = 20
const few = 3
/** The rank of a row whose name and heading don't have the words. */
const inText = 4
/** Tables whose rows are looked up by name. */
const named = new Set(['Errors', 'Operations'])

/** Errors whose text in Java isn't their name. */
const inJava: Readonly<Record<string, string>> = {
  'directory not empty': 'notempty',
  'not a read-only call': 'notreadonly',
  'ephemeral node on local session': 'ephemeralonlocalsession',
  'no such watcher': 'nowatcher',
  'reconfig is disabled': 'reconfigdisabled',
  'quota has exceeded': 'quotaexceeded',
  'op throttled due to high load': 'throttledop',
  'session closed because client failed to authenticate': 'sessionclosedrequiresaslauth',
}

/** The error in a line that Java's clients print: `KeeperErrorCode = Session expired for /a`. Other texts stay as they are. */
function nameOfError(typed: string): string {
  const [, printed] = /keepererrorcode\s*=\s*(.*?)(?: for .*)?$/.exec(typed) ?? []
  return printed === undefined ? typed : (inJava[printed] ?? printed.replaceAll(' ', ''))
}

/** The rows that contain all words, in the order of their kinds; if there are none, the nearest rows. */
function findRows(rows: readonly SearchRow[], typed: string): readonly SearchRow[] {
  const asked = nameOfError(typed.trim().toLowerCase())
  if (asked === '') return []
  const words = asked.split(/\s+/)
  const rank = ({ name, about, text }: SearchRow): number => {
    const lower = name.toLowerCase()
    if (lower === asked) return 0
    if (lower.startsWith(asked)) return 1
    return lower.includes(asked) ? 2 : about.toLowerCase().includes(asked) ? 3 : rankOfText(text, asked)
  }
  const found = rows
    .filter((row) => words.every((word) => allOf(row).includes(word)))
    .map((row, at) => ({ row, group: groupOf(row, rank(row), asked), rank: rank(row), at }))
    .sort((a, b) => a.group - b.group || a.rank - b.rank || a.at - b.at)
    .slice(0, most)
    .map(({ row }) => row)
  // A question may contain words that no rule has.
  if (found.length >= few || (found.length > 0 && words.length < few)) return found
  return [...new Set([...found, ...nearestRows(rows, words)])].slice(0, most)
}

/** Definitions first, then what is looked up by its whole name, chapters and guides, rules, and at last all other mentions. */
function groupOf({ kind, name, about }: SearchRow, rank: number, asked: string): number {
  if (kind === 'term' && rank === 0) return 0
  const isNamed = kind === 'rule' || (kind === 'table' && (named.has(about) || /^[A-Z]{3}/.test(name)))
  if (isNamed && name.toLowerCase().split(/[ ,]/)[0] === asked) return 1
  if (kind === 'chapter' || (kind === 'guide' && rank < inText)) return 2
  return kind === 'rule' ? 3 : 4
}

const allOf = ({ name, about, text }: SearchRow): string => `${name} ${about} ${text}`.toLowerCase()

/** The length of a long rule. In longer texts, a word has less weight. */
const usualLength = 300

/** Question words, which don't help to find the answer. */
const ofQuestions = new Set(['does', 'happen', 'happens', 'should', 'what', 'when', 'where', 'which'])

/** The rows that contain most of the words. Rare words have more weight. */
function nearestRows(rows: readonly SearchRow[], words: readonly string[]): readonly SearchRow[] {
  const texts = rows.map((row) => ` ${allOf(row).replaceAll(/[^a-z0-9]+/g, ' ')}`)
  const stems = words
    .filter((word) => word.length > 3 && !ofQuestions.has(word))
    .map((word) => ` ${word.replace(/(e?s|e?d|ing)$/, '')}`)
  const shares = texts.map((text) => (text.length > usualLength ? usualLength / text.length : 1) ** 0.5)
  const sums = texts.map(() => 0)
  for (const stem of stems) {
    const having = texts.flatMap((text, at) => (text.includes(stem) ? [at] : []))
    for (const at of having) sums[at]! += Math.log(rows.length / having.length) * shares[at]!
  }
  const least = Math.max(...sums) / 2
  return rows
    .map((row, at) => ({ row, score: sums[at]! }))
    .filter(({ score }) => score > least)
    .sort((a, b) => b.score - a.score)
    .slice(0, most)
    .map(({ row }) => row)
}

/** A word near a rule's beginning ranks higher. */
function rankOfText(text: string, asked: string): number {
  const at = text.toLowerCase().indexOf(asked)
  return at === -1 ? inText + 2 : at < 60 ? inText : inText + 1
}

export function search(): void {
  const input = document.querySelector<HTMLInputElement>('.search input')
  const found = document.querySelector<HTMLElement>('.search .found')
  if (input === null || found === null) return
  let rows: Promise<readonly SearchRow[]> | undefined
  const load = () =>
    (rows ??= fetch('search.json').then((answer) => answer.json() as Promise<readonly SearchRow[]>))
  const close = () => {
    found.hidden = true
  }
  const show = async () => {
    const some = findRows(await load(), input.value)
    found.replaceChildren(...some.map(linkTo))
    if (some.length === 0 && input.value.trim() !== '') found.textContent = 'No page contains these words.'
    found.hidden = input.value.trim() === ''
  }
  input.addEventListener('focus', () => void load())
  input.addEventListener('input', () => void show())
  input.form?.addEventListener('submit', (event) => {
    event.preventDefault()
    // The index may still be loading.
    void show().then(() => found.querySelector('a')?.click())
  })
  input.form?.addEventListener('keydown', (event) => {
    const links = [...found.querySelectorAll('a')]
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    if (event.key === 'Escape') close()
    if (step === undefined || links.length === 0) return
    event.preventDefault()
    const at = links.indexOf(document.activeElement as HTMLAnchorElement) + step
    ;(links[at] ?? input).focus()
  })
  found.addEventListener('click', close)
  document.addEventListener('click', (event) => {
    if (!input.form?.contains(event.target as Node)) close()
  })
  // As on other sites, a slash starts a search.
  document.addEventListener('keydown', (event) => {
    if (event.key !== '/' || event.target instanceof HTMLInputElement) return
    event.preventDefault()
    input.focus()
  })
}

function linkTo({ to, name, about, text }: SearchRow): HTMLAnchorElement {
  const link = document.createElement('a')
  link.href = to
  link.setAttribute('role', 'option')
  const [id, words] = [document.createElement('b'), document.createElement('span')]
  id.textContent = name
  words.textContent = ` ${about}: ${text.slice(0, 120)}`
  link.append(id, words)
  return link
}
