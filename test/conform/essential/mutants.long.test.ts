/** `--class essential` finds Essential mistakes, whichever class their cases were written for. */
// runner: alone
import test from 'ava'
import { essentialMutants } from '../../../tools/mutants/list/essential.js'
import { rotate } from '../../support/skips.js'
import { mutatedServer } from '../mutated-server.js'
import { runConform } from '../suite/run-conform.js'

for (const [declare, mutant] of rotate(test.serial, essentialMutants, 3))
  declare(`${mutant.rules[0]!}: --class essential finds ${mutant.id}`, async (t) => {
    t.timeout(120_000)
    const command = await mutatedServer(t, mutant)
    const { code, text } = await runConform(
      '--launch',
      command,
      '--class',
      'essential',
      '--only',
      mutant.only,
    )
    t.is(code, 1, text)
    t.regex(text, /^Essential +not conformant/m)
  })
