/** `zoospec check` searches a change where it acts, and says early what it knows. */
// runner: alone
import { fileURLToPath } from 'node:url'
import test, { type ExecutionContext } from 'ava'
import { engine } from '../../src/check/io/engine.js'
import { checkWith } from '../../src/cli/check/check-command.js'
import { kept } from '../support/output.js'
import { atNight } from '../support/skips.js'

async function check(t: ExecutionContext, change: string, flags = '') {
  t.timeout(600_000)
  const file = fileURLToPath(new URL(`../check/changes/${change}.js`, import.meta.url))
  const args = ['--variant', file, ...`--workers 1 ${flags}`.trim().split(' ')]
  const output = kept()
  return { code: await checkWith(engine, args, output, new AbortController().signal), ...output }
}

const lastLines =
  /\nverdict on \S+: violated, ([A-Z]+-\d+): .*\n {2}npx zoospec check --variant .* (--model .*)\n$/

test.serial(
  'each changed model is searched, and the last lines have the command for its violation',
  async (t) => {
    const { code, text } = await check(t, 'sync-at-once')
    t.is(code, 1)
    t.regex(text(), /^so far: no [^]* of ensemble with [^]*larger\s+bounds\s+follow\n[^]*violated: answers/)
    const [, rule, flags] = lastLines.exec(text()) ?? []
    t.deepEqual([rule, flags], ['SERVICE-33', '--model answers --clients 2'])
    t.is((await check(t, 'sync-at-once', `${flags} --no-beyond`)).code, 1)
  },
)

test.serial('--guided takes a guided walk', async (t) => {
  const flags = '--model ensemble --epochs 3 --crashes 3 --no-symmetry --walk --states 60000'
  const { code, text } = await check(t, 'far-behind', `${flags} --guided`)
  t.is(code, 1)
  t.regex(text(), /\nverdict on far-behind: violated, BROADCAST-74.*\n.* --guided\n$/)
})

atNight(test.serial)(
  'the default search reaches a change that needs three epochs of three servers',
  async (t) => {
    const { code, text } = await check(t, 'far-behind', '--model ensemble')
    t.is(code, 1)
    t.is((await check(t, 'far-behind', `${lastLines.exec(text())![2]} --no-beyond`)).code, 1)
  },
)
