/** The suite on unfinished servers and on ones with unreadable replies: it ends, and the headline names the cause. */
// runner: large
import anyTest, { type ExecutionContext } from 'ava'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { type Faults, mistakes, startFaultyServer } from '../../support/faulty-server.js'
import { runConform } from './run-conform.js'
import { inGate } from '../../support/skips.js'

// Suites and servers share one event loop, so concurrent tests would use up each other's short timeouts.
const test = anyTest.serial

/** The exit code, the report and its headline without the verdict, for a server with these faults. */
async function validated(t: ExecutionContext, faults: Faults, ...flags: string[]) {
  const server = await startFaultyServer(faults)
  t.teardown(() => server.stop())
  const { code, text } = await runConform(String(server.port), ...flags)
  return { code, text, first: text.split('\n')[0]!.replace(/^not conformant: /, '') }
}

/** The operation in the names of the rules TREE-30 to TREE-39, and so on. */
const tens = (digit: number): string => `TREE-${digit}`

inGate(test)(
  'a server with only create and getData: the missing operations are reported, the others tested',
  async (t) => {
    const { code, text, first } = await validated(t, { operations: ['create', 'getData'] }, '--only', tens(3))
    t.is(code, 1)
    t.regex(first, /^operations are missing: ping, .*\bexists\b.*\bsetACL\b/)
    t.regex(text, /\n {2}not reached:\n/)
    t.regex(text, /: not conformant\. [1-9]\d* cases passed, \d+ failed, \d+ not reached/)
  },
)

inGate(test)('a field that every Stat lacks is reported, and cases without a Stat are played', async (t) => {
  const { code, text, first } = await validated(t, { alter: mistakes.shortStat }, '--only', tens(4))
  t.is(code, 1)
  t.regex(first, /^a Stat is truncated before pzxid \(WIRE-51\)/)
  t.regex(text, /: not conformant\. [1-9]\d* cases passed/)
})

test('an operation that always fails is reported once, and cases that need it are skipped', async (t) => {
  const alter = (frame: Buffer, op: string) => {
    if (op === 'auth') frame.writeInt32BE(ErrorCode.APIError, 12)
  }
  const { text, first } = await validated(t, { alter }, '--only', 'ACL-23')
  t.regex(first, /^valid requests fail with APIError: auth \(WIRE-50\)/)
  t.regex(text, /: not conformant\. \d+ cases? passed, 1 failed, [1-9]\d* not reached/)
})

test('an operation in --without is not reported', async (t) => {
  const operations = ['ping', 'create', 'delete', 'exists', 'getData', 'getChildren', 'closeSession'] as const
  const { code, text } = await validated(
    t,
    { operations },
    '--only',
    'TREE-49',
    '--without',
    'setData,setACL,multi',
  )
  t.is(code, 0, text)
})

test('an operation that ends the server is found by trying it alone', async (t) => {
  const { first } = await validated(
    t,
    { endsAt: (op) => op === 'getACL' },
    '--only',
    'getACL',
    '--reply-timeout',
    '8',
  )
  t.regex(first, /^the server went down while getACL was tried alone \(WIRE-44\)/)
})
