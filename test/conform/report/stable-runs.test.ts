/** Baselines on servers that crash, are late or fail at times. */
// runner: large
import anyTest, { type ExecutionContext } from 'ava'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { type Faults, startFaultyServer } from '../../support/faulty-server.js'
import { temporaryFile } from '../../support/folders.js'
import { runConform } from '../suite/run-conform.js'

const test = anyTest.serial

interface JsonReport {
  readonly behaviours: unknown
  readonly intermittent: readonly { readonly code: string }[]
  readonly results: readonly { readonly name: string; readonly outcome: string; readonly code?: string }[]
}

/** Runs the suite on a new server. `saved` makes its report the baseline of another run. */
async function conform(t: ExecutionContext, faults: Faults, ...args: string[]) {
  t.timeout(120_000)
  const server = await startFaultyServer(faults)
  const { code, text } = await runConform(`${server.port}`, ...args).finally(() => server.stop())
  const json = () => JSON.parse(text) as JsonReport
  return { code, text, json, saved: ['--baseline', temporaryFile(t, 'baseline.json', text)] }
}

const ownCases = (t: ExecutionContext, ...bodies: string[]) => [
  '--case',
  temporaryFile(t, 'own.txt', bodies.map((body, at) => `# TREE-41: case ${at}\n${body}\n`).join('')),
]

test('a fatal case comes with the command that skips it, and runs last once the baseline knows it', async (t) => {
  const args = [...ownCases(t, 'a: create /x', 'a: create /fatal', 'a: create /y'), '--reply-timeout', '3']
  const faults: Faults = { endsAt: (_, record) => record.includes('fatal') }
  const before = await conform(t, faults, ...args, '--json')
  const outcomes = ({ json }: typeof before) => json().results.map(({ outcome }) => outcome)
  t.deepEqual(outcomes(before), ['kept', 'broken', 'skipped'])
  const again = await conform(t, faults, ...args, ...before.saved, '--json')
  t.deepEqual([again.code, ...outcomes(again)], [0, 'kept', 'broken', 'kept'])
  t.regex((await conform(t, faults, ...args)).text, / --except (['"])TREE-41: case 1\1\n/)
})

test('--repeat records a failure that comes and goes', async (t) => {
  const cases = ownCases(t, 'a: create /one', 'a: create /two')
  const failingOnce = (path: string, left = 1): Faults => ({
    alter: (frame, op) =>
      void (
        op === 'create' &&
        frame.includes(path) &&
        left-- > 0 &&
        frame.writeInt32BE(ErrorCode.NoNode, 12)
      ),
  })
  const before = await conform(t, failingOnce('/one'), ...cases, '--repeat', '2', '--json')
  t.like(before.json(), { intermittent: [{ code: 'wrong-error create NoNode Ok' }] })
  t.is((await conform(t, failingOnce('/two'), ...cases, ...before.saved)).code, 0)
})

test('a late notification has one code however late it is, and a lost one is a regression', async (t) => {
  const cases = ownCases(t, 'a: create /x\na: getData /x watch\nb: delete /x\nb: exists /x')
  const before = await conform(t, { late: { notification: 500 } }, ...cases, '--json')
  t.like(before.json().results, [{ code: 'notification-late', isDetail: true }])
  t.is((await conform(t, { late: { notification: 5 } }, ...cases, ...before.saved)).code, 0)
  const losing: Faults = { drops: (frame, op) => op === 'notification' && frame.includes('/x') }
  t.is((await conform(t, losing, ...cases, ...before.saved)).code, 1)
})

test('each wrong outcome of a multi has its own code, and a failure in the header is not called a wrong failure', async (t) => {
  const cases = ownCases(t, 'a: create /x\na: multi check /x version=1', 'a: multi create /x acl=nosuch:id:r')
  const isFailed = (frame: Buffer, op: string) => op === 'multi' && frame.readInt32BE(16) === -1
  // The result of a successful `check`, and the end of the results.
  const succeeded = Buffer.from('0000000d0000000000ffffffff01ffffffff', 'hex')
  const accepting: Faults = {
    alter: (frame, op) => (isFailed(frame, op) ? Buffer.concat([frame.subarray(0, 16), succeeded]) : frame),
  }
  const { results } = (await conform(t, accepting, ...cases, '--json')).json()
  t.deepEqual(
    results.map(({ code }) => code!.split(' ').slice(-3).join(' ')),
    ['Ok BadVersion check', 'Ok InvalidACL create'],
  )
  const inHeader: Faults = {
    alter(frame, op) {
      if (!isFailed(frame, op)) return frame
      frame.writeInt32BE(ErrorCode.APIError, 12)
      return frame.subarray(0, 16)
    },
  }
  t.regex(
    (await conform(t, inHeader, ...cases)).text,
    /^.*: a failed multi returns APIError instead of the results/,
  )
})

test('the detected behaviours do not depend on the selected cases', async (t) => {
  const faults: Faults = { drops: (_, op) => op === 'checkWatches' || op === 'removeWatches' }
  const detect = async (...bodies: string[]) =>
    (await conform(t, faults, ...ownCases(t, ...bodies), '--reply-timeout', '3', '--json')).json().behaviours
  t.deepEqual(await detect('a: create2 /x'), await detect('a: create2 /x', 'a: removeWatches /x'))
})

test('the clean-up does not wait until the server closes a connection', async (t) => {
  const args = [...ownCases(t, 'a: create /x'), '--reply-timeout', '9999']
  t.is((await conform(t, { closeDelay: 9_999_000 }, ...args)).code, 0)
})
