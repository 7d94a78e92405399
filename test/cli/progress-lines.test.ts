/** The progress of a long run if the output is not a terminal. */
// runner: computes
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { withProgressLines } from '../../src/cli/terminal/progress-lines.js'
import { noPaint } from '../../src/base/text/colors.js'

const said = async (isTTY: boolean): Promise<string> => {
  let text = ''
  const aside = { isTTY, write: (more: string) => (text += more) }
  const output = { write: () => {}, aside, look: { width: 100, paint: noPaint } }
  await withProgressLines(
    output,
    () => '3 of 9 cases',
    () => sleep(100),
    20,
  )
  return text
}

test('a run whose output is kept says every now and then how far it is, and no terminal gets these lines', async (t) => {
  t.regex(await said(false), /^(3 of 9 cases\n)+$/)
  t.is(await said(true), '')
})
