/** `zoospec explain`: what is found for a rule, an error, an operation, a message and other words, and how it is told. */
// runner: computes, needs index
import test from 'ava'
import { explainFrom, readIndex } from '../../../src/cli/explain.js'
import { UsageError } from '../../../src/cli/usage.js'
import { findRules, suggestionFor } from '../../../src/base/rules/find-rules.js'
import { indexSpec } from '../../../tools/traceability/index-spec.js'
import { readCheckout } from '../../../tools/traceability/read-checkout.js'
import { explained } from '../../../tools/traceability/reasons.js'
import { traceRules } from '../../../tools/traceability/rule-forms.js'
import { kept } from '../../support/output.js'

const checkout = process.cwd()
const files = readCheckout(checkout)
const index = indexSpec(files, traceRules(files), explained())
const idsOf = (asked: string) => findRules(index, asked).rules.map(({ id }) => id)

function explain(...args: string[]) {
  const output = kept()
  const code = explainFrom(index, args, output)
  return { code, text: output.text() }
}

test('a list of rules marks a clause that is our repair', (t) => {
  t.regex(explain('outdated').text, /RECONFIGURATION-46 +\[zoospec’s repair\]/)
})

test('the build has written what there is to read', (t) => {
  t.is(readIndex().rules.length, index.rules.length)
})

test('every rule has its text, its place and its heading', (t) => {
  t.true(index.rules.length > 450)
  for (const { id, text, place, heading } of index.rules) {
    t.true(text.length > 20 && heading !== '', id)
    const { text: page } = files.find(({ path }) => path === place.path)!
    t.true(page.split('\n')[place.line - 1]!.startsWith(`**${id}**`), id)
  }
})

test('a rule is printed with its text, its transitions, and the files that name it', (t) => {
  const { code, text } = explain('session-41')
  t.is(code, 0)
  t.regex(
    text,
    /^SESSION-41 {2}Reconnection {2}spec\/session\/README\.md:\d+\n {2}If `passwd` is not the id's/,
  )
  t.regex(text, /\n {2}transitions {2}session attached: RENEW #2 -> detached\n/)
  t.regex(text, /\n {2}machine {6}(\S+\s+)*?spec\/session\/session-machine\.ts:\d+\n/)
  t.regex(text, /\n {2}cases {8}spec\/session\/cases\/handshakes\.txt:\d+\n/)
})

test('a rule says what it does without, and shows its deviation once', (t) => {
  t.regex(explain('SESSION-13').text, /\n {2}no machine {3}the machines get the id of a new session/)
  t.is(explain('SESSION-31').text.match(/Deviation:/g)?.length, 1)
})

test('an error is found by its name, as Java has it, and by its number', (t) => {
  for (const asked of ['NodeExists', 'nodeexists', 'KeeperException.NodeExists', '-110']) {
    const { code, text } = explain(asked)
    t.is(code, 0, asked)
    t.regex(text, /^Errors {2}spec\/wire\/README\.md:\d+\n {2}err {10}-110\n {2}name {9}NodeExists\n/, asked)
    t.regex(text, /\nTREE-38 /, asked)
  }
})

test('an operation and a message are found by their rows, and by the rules that mention them', (t) => {
  const { text } = explain('createTTL')
  t.regex(text, /^Operations {2}.*\n {2}type {12}21\n/)
  t.regex(text, /\n\d+ rules mention it\n {2}TREE-32 /)
  t.true(idsOf('UPTODATE').includes('BROADCAST-39'))
  t.true(idsOf('PROPOSAL').includes('BROADCAST-51'))
  t.false(idsOf('PROPOSAL').includes('ELECTION-23'), 'a proposal of the election is no PROPOSAL')
})

test('a known bug is found by the number of its report', (t) => {
  for (const asked of ['ZOOKEEPER-4643', '4643'])
    t.regex(explain(asked).text, /^Known bugs [^]*A follower stores the epoch[^]*BROADCAST-47/)
})

test("a table's row shows the text of its links, without their addresses", (t) => {
  t.regex(explain('4643').text, /\n {2}variant +zookeeper-4643\n/)
})

test('a bug that only a deviation names is found by its number', (t) => {
  for (const asked of ['ZOOKEEPER-5094', '5094'])
    t.regex(explain(asked).text, /^BROADCAST-64 [^]*ZOOKEEPER-5094/)
})

test('a field of a transaction or a packet is found with its rows and rules', (t) => {
  const fields = {
    parentCVersion: ['FILES-21', /name +create, create2\n/],
    clientId: ['FILES-20', /`long clientId`\n +content +the session/],
    cxid: ['BROADCAST-94', /type +REQUEST\n/],
    configVersion: ['BROADCAST-94', /type +FOLLOWERINFO, OBSERVERINFO\n/],
    protocolVersion: ['BROADCAST-93', /type +LEADERINFO\n/],
    identities: ['BROADCAST-90', /`vector<Id> identities`\n/],
    peerEpoch: ['ELECTION-12', /field +peerEpoch\n/],
  } as const
  for (const [field, [rule, row]] of Object.entries(fields)) {
    t.true(idsOf(field).includes(rule), field)
    t.regex(explain(field).text, row)
  }
})

test('a packet is found with its number and its data, also in a row of several', (t) => {
  t.regex(explain('TRUNC').text, /packet +TRUNC\n +sender +leader\n +type +14\n[^]*type +DIFF, TRUNC, SNAP\n/)
})

test('a word finds every rule that has it, in prose or code, singular or plural', (t) => {
  for (const word of ['observer', 'ephemeral', 'session', 'leader', 'version', 'quorum', 'container']) {
    const having = index.rules.filter(({ text }) => new RegExp(`\\b${word}s?\\b`, 'i').test(text))
    t.true(having.length > 3, word)
    for (const found of [idsOf(word), idsOf(`${word}s`)])
      t.deepEqual(
        having.map(({ id }) => id).filter((id) => !found.includes(id)),
        [],
        word,
      )
  }
})

test('a term begins with its meaning and its own rules, and bytes come last', (t) => {
  t.regex(explain('ephemeral').text, /^Glossary [^]*rules mention it[^]*\nTransactions /)
  t.regex(explain('observers').text, /^Glossary [^]*rules mention it\n {2}ELECTION-60 /)
  t.regex(explain('watches').text, /^Glossary [^]*rules mention it\n {2}WATCHER-/)
  t.notRegex(explain('leader').text, /sender +leader/)
})

test('other words: the rules that have all of them', (t) => {
  t.deepEqual(idsOf('ephemeral closeSession'), [
    'SESSION-33',
    'SESSION-61',
    'SESSION-62',
    'WIRE-50',
    'SERVICE-57',
    'FILES-21',
  ])
})

test('where there is nothing, it says so, and what may have been meant', (t) => {
  const { code, text } = explain('UPTODAT')
  t.is(code, 1)
  t.is(text, 'The spec has nothing about UPTODAT; did you mean UPTODATE?\n')
  t.is(suggestionFor(index, 'SESION-41'), 'SESSION-41')
  t.throws(() => explain(), { instanceOf: UsageError })
})

test('--json has it for programs', (t) => {
  const { rules } = JSON.parse(explain('TREE-38', '--json').text) as ReturnType<typeof findRules>
  t.is(rules[0]?.subsystem, 'tree')
  t.true(rules[0]!.transitions.length > 0)
})

test('a clause leads to its rule, which shows each level and class, and its notes', (t) => {
  const { text } = explain('wire-53b')
  t.regex(
    text,
    /^WIRE-53 [^]*\n {2}requires +\(a\) SHOULD, Exact: .*\n +\(b\) MUST, Client: .*\n {2}note +Deviation: \(a\) Apache/,
  )
})

test('a list of rules shows the clause that has the word', (t) => {
  t.regex(explain('initLimit').text, /BROADCAST-20 +\(b\) /)
})
