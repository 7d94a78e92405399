/** One declaration gives a command its typed values, its refusals and its help. */
import test from 'ava'
import * as flag from '../../src/cli/arguments/flag.js'
import { defineSyntax, formatHelp, parseArguments } from '../../src/cli/arguments/syntax.js'
import { UsageError } from '../../src/cli/usage.js'

const syntax = defineSyntax({
  usage: 'send FILE',
  about: 'Sends a file.',
  positional: { min: 1, max: 1, missing: 'send needs a FILE' },
  flags: {
    to: flag.required(flag.text('NAME', 'the receiver'), 'send needs --to'),
    tries: flag.whole('N', 'attempts, {range}', { max: 9, default: 3 }),
    form: flag.choice('FORM', '{default}, unless hex', ['text', 'hex'], { default: 'text' }),
    tag: flag.repeated('TAG', 'a tag'),
    json: flag.toggle('print JSON'),
    dry: flag.toggle('send nothing'),
  },
  constraints: [
    { flag: 'dry', allowsOnly: ['to'], message: '{other} is for real runs' },
    { flag: 'tag', needs: ['json', 'form'] },
    { flag: 'json', excludes: ['form'] },
  ],
})

const parse = (line: string) => parseArguments(syntax, line.split(' '))

test('flags are read as --flag value and --flag=value, and the last one counts', (t) => {
  const { positional, flags } = parse('--to=a=b --tries x --tries=9 file --json --tag 1 --tag 2')
  t.deepEqual(positional, ['file'])
  t.like(flags, { to: 'a=b', tries: 9, json: true, tag: ['1', '2'] })
})

test('a flag that is not given has its default, and violates no constraint', (t) => {
  const { given, ...values } = parse('file --to a --dry').flags
  t.deepEqual(values, { to: 'a', tries: 3, form: 'text', tag: [], json: false, dry: true })
  t.deepEqual([...given.keys()], ['to', 'dry'])
})

for (const [line, message] of Object.entries({
  '--to a': 'send needs a FILE',
  'file other': 'unexpected argument "other"',
  'file --tag 1': 'send needs --to',
  'file --to --json': '--to needs a value: NAME',
  'file --json=1': '--json takes no value',
  'file --to a --tries 0': '--tries is "0"; expected a whole number of 1 to 9',
  'file --to a --tries 10': '--tries is "10"; expected a whole number of 1 to 9',
  'file --to a --tag 1 --form x': '--form is "x"; expected text or hex',
  'file --to a --tag 1': '--tag needs --json',
  'file --to a --json --form x': "--form can't be combined with --json",
  'file --to a --dry --tag 1': '--tag is for real runs',
}))
  test(`send ${line}: ${message}`, (t) => {
    t.throws(() => parse(line), { instanceOf: UsageError, message })
  })

test('the help has the declared ranges and defaults', (t) => {
  t.regex(formatHelp(syntax), /^ {2}--tries N +attempts, 1 to 9 \(default 3\)$/m)
  t.regex(formatHelp(syntax), /^ {2}--form FORM +text, unless hex$/m)
})

test('a second file to check is refused, lists add up, and otherwise the last value counts', (t) => {
  const flags = {
    variant: flag.checkedFile('FILE', 'a change'),
    model: flag.inputFile('NAME', 'a model'),
    faults: flag.adding(flag.text('NAMES', 'faults')),
  }
  const read = (line: string) => parseArguments({ usage: '', about: '', flags }, line.split(' ')).flags
  t.like(read('--faults a,b --variant x --faults c --variant x'), { variant: 'x', faults: 'a,b,c' })
  t.like(read('--model a --model b'), { model: 'b' })
  t.throws(() => read('--variant x --variant y'), {
    instanceOf: UsageError,
    message: '--variant is given twice, as "x" and "y"; expected one, and a run for each',
  })
})

test('a long description of a flag continues in its own column', (t) => {
  const about = 'word '.repeat(40).trim()
  const long = defineSyntax({ usage: 'long', about: '', flags: { wordy: flag.toggle(about) } })
  const [, first = '', more = ''] = /^ {2}--wordy {2}(.*)\n {11}(\S.*)$/m.exec(formatHelp(long)) ?? []
  t.is(`${first} ${more}`, about)
})
