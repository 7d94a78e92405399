/** Baselines on servers that crash, are late or fail at times. */
// runner: large
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import anyTest, { type ExecutionContext } from 'ava'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { type Faults, startFaultyServer } from '../../support/faulty-server.js'
import { temporaryFile, temporaryFolder } from '../../support/folders.js'
import { runConform } from '../suite/run-conform.js'

const test = anyTest.serial

interface JsonReport {
  readonly behaviours: unknown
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

const newBaseline = (t: ExecutionContext) => ['--baseline', join(temporaryFolder(t), 'baseline.txt')]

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
  const file = newBaseline(t)
  t.is((await conform(t, failingOnce('/one'), ...cases, ...file, '--repeat', '2', '--update')).code, 0)
  t.regex(readFileSync(file[1]!, 'utf8'), /^server case case 0 = flaky$/m)
  t.is((await conform(t, failingOnce('/one'), ...cases, ...file)).code, 0)
  const raced = await conform(t, failingOnce('/two'), ...cases, ...file)
  t.regex(raced.text, /didn't recur.*\n +server case case 1\n[^]*: no new failure\./)
  t.is(raced.code, 0)
  t.is((await conform(t, failingOnce('/two', 6), ...cases, ...file)).code, 1)
})

test('once --update has found a race, it runs the cases five more times', async (t) => {
  const args = [...ownCases(t, 'a: create /one', 'a: create /two'), ...newBaseline(t)]
  let replies = 0
  // These are the first run of the first case, and the last run of the second.
  const alter: Faults['alter'] = (frame, op) =>
    void (
      op === 'create' &&
      /\/(one|two)$/.test(frame.toString()) &&
      [1, 14].includes(++replies) &&
      frame.writeInt32BE(ErrorCode.NoNode, 12)
    )
  await conform(t, { alter }, ...args, '--update', '--repeat', '2')
  t.regex(readFileSync(args.at(-1)!, 'utf8'), /case 0 = flaky\n.*case 1 = flaky\n/)
})

test('a late notification has one code however late it is', async (t) => {
  const cases = ownCases(t, 'a: create /x\na: getData /x watch\nb: delete /x\nb: exists /x')
  const { json } = await conform(t, { late: { notification: 500 } }, ...cases, '--json')
  t.like(json().results, [{ code: 'notification-late', isDetail: true }])
})

test('SERVICE-47: a surplus notification fails its case even if it arrives after the last reply', async (t) => {
  const cases = ownCases(t, 'a: create /x\na: getData /x\nb: setData /x data=1')
  const late: Faults = { late: { notification: 300 } }
  t.is((await conform(t, late, ...cases)).code, 0)
  const alterRequest: Faults['alterRequest'] = (frame, op) =>
    void (op === 'getData' && frame.fill(1, frame.length - 1))
  t.regex((await conform(t, { ...late, alterRequest }, ...cases)).text, /^not conformant/)
})

test('a server without a minimum timeout passes, and a lost handshake is not recorded as a minimum', async (t) => {
  const config = { tickTime: 1, minSessionTimeout: 1, maxSessionTimeout: 60_000 }
  const cases = ownCases(t, 'a: connect timeout=1\nwait 300\na: create /x')
  const granting = await conform(t, { config }, ...cases, '--json')
  t.is(granting.code, 0, granting.text)
  t.like(granting.json().behaviours, { server: { minSessionTimeout: 1 } })
  const drops: Faults['drops'] = (frame, op) => op === 'connect' && frame.readInt32BE(4) === 1
  const losing = await conform(t, { config, drops }, ...cases, '--reply-timeout', '3', '--json')
  t.like(losing.json().behaviours, { server: { minSessionTimeout: undefined, maxSessionTimeout: 60_000 } })
})

test('limits that have fallen are regressions, although no case needs them', async (t) => {
  const args = [...ownCases(t, 'a: create /x'), ...newBaseline(t)]
  await conform(t, {}, ...args, '--update')
  const { code, text } = await conform(t, { config: { 'jute.maxbuffer': 4096, maxClientCnxns: 10 } }, ...args)
  t.is(code, 1)
  t.regex(text, /maxBuffer \(WIRE-16\): 1048575 in the baseline, 4096 now/)
  t.regex(text, /maxConnections \(WIRE-18\): 48 in the baseline, 10 now/)
})

test('a probe that fails at times is flaky, and the cases that it holds back still run', async (t) => {
  const args = [...ownCases(t, 'a: create /x\na: getChildren2 /x'), ...newBaseline(t)]
  const losingOnce = (left = 1): Faults => ({
    alter: (frame, op) => (op === 'getChildren2' && left-- > 0 ? frame.subarray(0, 17) : frame),
  })
  await conform(t, losingOnce(), ...args, '--update', '--repeat', '2')
  t.regex(readFileSync(args.at(-1)!, 'utf8'), /^server feature getChildren2 = flaky$/m)
  const { code, json } = await conform(t, losingOnce(), ...args, '--json')
  t.deepEqual([code, json().results.at(-1)!.outcome], [0, 'kept'])
})

test('a probe that fails in every repeat of --update is flaky if it passes later', async (t) => {
  const args = [
    ...ownCases(t, 'a: create /x\na: getChildren2 /x'),
    ...newBaseline(t),
    '--update',
    '--repeat',
    '2',
  ]
  const losing = (left: number): Faults => ({
    alter: (frame, op) => (op === 'getChildren2' && left-- > 0 ? frame.subarray(0, 17) : frame),
  })
  const recorded = () =>
    /^server feature getChildren2 = (\w+)$/m.exec(readFileSync(args.at(-4)!, 'utf8'))?.[1]
  await conform(t, losing(Infinity), ...args)
  t.is(recorded(), 'missing')
  await conform(t, losing(4), ...args)
  t.is(recorded(), 'flaky')
})

test('a refused setWatches2 is one problem, and no lost notification', async (t) => {
  const cases = ownCases(
    t,
    'a: create /x\nb: setWatches2 exist=/x',
    'b: setWatches2 data=/x',
    'b: setWatches2 child=/x',
  )
  // The length of the first list exceeds the request.
  const alterRequest: Faults['alterRequest'] = (frame, op) =>
    void (op === 'setWatches2' && frame.includes('/x') && frame.writeInt32BE(0x7fff, 16))
  const { text } = await conform(t, { alterRequest }, ...cases)
  t.regex(text, /^not conformant: setWatches2 fails with MarshallingError.* 3 of 3 cases affected\n/)
})

test('all valid requests run before a malformed one can stop the server', async (t) => {
  const faults: Faults = { endsAt: (op, record) => op === 'getData' && record.length < 5 }
  const only = ['SERVICE-39', 'a Stat has 68 bytes', 'a path has 40 names'].flatMap((text) => [
    '--only',
    text,
  ])
  const { results } = (await conform(t, faults, ...only, '--reply-timeout', '3', '--json')).json()
  t.true(results.some(({ code }) => code?.includes('down')))
  t.like(
    results.filter(({ name }) => /68 bytes|40 names/.test(name)),
    [{ outcome: 'kept' }, { outcome: 'kept' }],
  )
})

test('the title of a problem names the request that has failed, also if it was sent with the handshake', async (t) => {
  const alter: Faults['alter'] = (frame, op) =>
    op === 'sync' && /\/[ab]$/.test(frame.toString('latin1'))
      ? void frame.writeInt32BE(ErrorCode.NoNode, 12)
      : frame
  const { text } = await conform(t, { alter }, '--only', 'requests after a handshake wait for its reply')
  t.regex(text, /^not conformant: sync fails with NoNode/)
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
