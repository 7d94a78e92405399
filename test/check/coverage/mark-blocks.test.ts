/** A source with marked blocks computes what it did before, and reports the first line of each part that was skipped. */
import test from 'ava'
import { markBlocks } from '../../../src/check/coverage/mark-blocks.js'
import { restartRecording } from '../../../src/check/io/recorded-blocks.js'

const recorder = new URL('../../../src/check/io/recorded-blocks.js', import.meta.url).href

const load = async (source: string) =>
  (await import(`data:text/javascript,${encodeURIComponent(source)}`)) as { run: (value: number) => unknown }

/** The body of a function, whose lines are numbered from 1, and the lines that the argument 1 skips. */
const bodies: Readonly<Record<string, readonly [string, readonly number[]]>> = {
  'a conditional expression': ['return x > 5\n? "large"\n: "small"', [2]],
  'an if without braces': ['if (x > 5)\nx = 0\nelse\nx++\nreturn x', [2]],
  'an else if': ['if (x === 1) x = 7\nelse if (x === 2) {\nx = 8\n}\nreturn x', [2]],
  'the rest after a return': ['if (x < 5) return 0\nx++\nif (x > 9) return 1\nreturn 2', [2]],
  'the right side of an operator': ['return (x\n?? 2) + (x\n&& 3) + (x\n|| 4)', [2, 4]],
  'a default value': ['const { a = 5, b =\n6 } = { b: x }\nreturn [a, b]', [2]],
  'a logical assignment': ['let y = null\ny ??= 2\nx ||=\n3\nreturn x + y', [4]],
  'an optional call': [
    'const o = { y: 4, f(z) { return this.y + z } }\nreturn [o.f?.((x)), o.g\n?.(), o?.y, o.h\n?.["y"], o.h\n?.y.z]',
    [3, 4, 5],
  ],
  'a case': ['switch (x) {\ncase 1: return "a"\ncase 2:\nreturn "b"\n}', [4]],
  'a loop': ['for (const each of [])\nx += each\nwhile (x > 1) {\nx--\n}\nreturn x', [2, 4]],
  'a callback': ['return [[].map((each) =>\n({ each })), [x].map((each) => ({ each }))]', [2]],
  'a catch': ['try {\nx++\n} catch {\nx--\n}\nreturn x', [4]],
  'a hoisted function': ['return twice(x)\nfunction twice(y) { return `${y ? y + y : 0}` }', [2]],
  'a loop with a label': [
    'outer: for (;;) for (;;) if (++x > 3) break outer; else continue outer\nreturn x',
    [],
  ],
}

for (const [kind, [body, lines]] of Object.entries(bodies))
  test.serial(`marking keeps the result of ${kind}, and finds what it skips`, async (t) => {
    const source = `export function run(x) {${body}\n}`
    const [plain, marked] = [await load(source), await load(markBlocks(source, 'mine.js', recorder))]
    const blocks = restartRecording()
    t.deepEqual(marked.run(1), plain.run(1))
    const skipped = [...blocks].filter(([, hasRun]) => !hasRun).map(([place]) => Number(place.split(':')[1]))
    t.deepEqual(
      skipped.toSorted((a, b) => a - b),
      [...lines],
    )
    for (const value of [0, 2, 9]) t.deepEqual(marked.run(value), plain.run(value))
  })
