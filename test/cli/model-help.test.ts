/** The help of `check` and `traces` lists bounds by model. */
// runner: computes
import test from 'ava'
import { parseArguments, type Syntax } from '../../src/cli/arguments/syntax.js'
import { syntax as check } from '../../src/cli/check/check-command.js'
import { syntax as traces } from '../../src/cli/traces/traces-command.js'
import { helpOf, wholeHelpOf } from '../support/help.js'

for (const [verb, syntax] of Object.entries<Syntax>({ check, traces })) {
  test(`${verb} --help lists only the bounds of the named model, with its defaults`, async (t) => {
    t.notRegex(await helpOf(verb), /^ {2}--(servers|sessions)/m)
    const help = await helpOf(`${verb} --model composed`)
    t.regex(help, /^ {2}--variant FILE[^]*^ {2}--servers N .*\(default 2\)$/m)
    t.notRegex(help, /--sessions/)
    t.is(await helpOf(`${verb} --model=composed`), help)
    t.is(await helpOf(`${verb} --model`), await helpOf(verb))
    t.regex(await helpOf(`${verb} --model sesion`), /no model sesion; did you mean session\?/)
  })

  test(`every flag of ${verb} is in the help of some model`, async (t) => {
    const help = await wholeHelpOf(verb)
    t.deepEqual(
      Object.keys(syntax.flags).filter((name) => !help.includes(`\n  --${name} `)),
      [],
    )
  })

  test(`${verb} names the flag that a file or a model lacks`, (t) => {
    for (const meant of ['--variant mine.ts', '--variant docs', '--model session', '--model steps.txt'])
      t.throws(() => parseArguments(syntax, meant.split(' ').slice(1)), {
        message: new RegExp(`did you mean ${meant}`),
      })
  })
}
