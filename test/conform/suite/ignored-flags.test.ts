/** The `conform` commands refuse a flag that would have no effect. */
// runner: computes
import test from 'ava'
import { parseArguments } from '../../../src/cli/arguments/syntax.js'
import * as peer from '../../../src/cli/conform-peer/conform-peer-syntax.js'
import { parseWithoutCases } from '../../../src/cli/conform/conform-arguments.js'

test('conform refuses each flag without an effect', (t) => {
  for (const [args, message] of Object.entries({
    '1 --seed 5': /^--seed needs --minutes/,
    '1 --compare 2 --class exact': /^--class can't be combined with --compare/,
    '1 --compare 2 --exec-kill stop --exec-start start': /^--exec-kill can't be combined with --compare/,
    '--launch serve --exec-kill stop --exec-start start': /^--exec-kill can't be combined with --launch/,
  }))
    t.throws(() => parseWithoutCases(args.split(' ')), { message }, args)
  t.notThrows(() => parseWithoutCases('1 --seed 5 --minutes 1 --details'.split(' ')))
})

test('conform peer refuses --seed without generated schedules', (t) => {
  const parse = (args: string) => parseArguments(peer.syntax, `--launch serve ${args}`.split(' '))
  t.throws(() => parse('--seed 5'), { message: '--seed needs --walks' })
  t.notThrows(() => parse('--seed 5 --walks 1'))
})
