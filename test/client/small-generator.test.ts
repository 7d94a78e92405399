/** Generators by hand beside those of the language: the same calls get the same answers, in the same order. */
// runner: computes
import test from 'ava'
import { SmallGenerator } from '../../src/client/watches/small-generator.js'
import { Waits } from '../../src/client/waits.js'

type Script = (values: AsyncGenerator<number, void>, note: (text: string) => void) => Promise<unknown>

/** Yields 1, 2 and 3, a moment after each call, then ends or fails. */
class Numbers extends SmallGenerator<number> {
  protected readonly waits = new Waits((promise) => promise)
  protected isOver = false
  private last = 0

  constructor(
    private readonly note: (text: string) => void,
    private readonly error: Error | undefined,
  ) {
    super()
  }

  protected resume(): void {
    setImmediate(() => {
      if (this.last < 3) this.answer({ value: ++this.last, done: false })
      else if (this.error === undefined) this.end()
      else this.fail(this.error)
    })
  }

  protected finish(): void {
    this.isOver = true
    if (this.last > 0) this.note('finally')
  }
}

async function* numbers(
  note: (text: string) => void,
  failure: Error | undefined,
): AsyncGenerator<number, void> {
  try {
    for (let last = 1; ; last++) {
      await new Promise(setImmediate)
      if (last <= 3) yield last
      else if (failure === undefined) return
      else throw failure
    }
  } finally {
    note('finally')
  }
}

/** Notes how a call ends, when it does. */
const outcome = (name: string, note: (text: string) => void, call: Promise<unknown>): Promise<void> =>
  call.then(
    (answer) => note(`${name}: ${JSON.stringify(answer)}`),
    (error: unknown) => note(`${name} fails: ${(error as Error).message}`),
  )

const scripts: Readonly<Record<string, Script>> = {
  'a loop to the end': async (values, note) => {
    for await (const value of values) note(String(value))
  },
  'a loop that is left': async (values, note) => {
    for await (const value of values) if (value === 2) break
    await outcome('next', note, values.next())
  },
  'a loop whose body fails': async (values) => {
    for await (const value of values) if (value === 2) throw new Error('body')
  },
  'many calls at once': (values, note) =>
    Promise.all([1, 2, 3, 4, 5, 6].map((at) => outcome(`next ${at}`, note, values.next()))),
  'return behind calls that wait': (values, note) =>
    Promise.all([
      outcome('next 1', note, values.next()),
      outcome('next 2', note, values.next()),
      outcome('return', note, values.return()),
      outcome('next 3', note, values.next()),
    ]),
  'throw behind a call that waits': (values, note) =>
    Promise.all([
      outcome('next 1', note, values.next()),
      outcome('throw', note, values.throw(new Error('thrown'))),
      outcome('next 2', note, values.next()),
    ]),
  'return before the start': async (values, note) => {
    await outcome('return', note, values.return())
    await outcome('next', note, values.next())
  },
  'throw before the start': async (values, note) => {
    await outcome('throw', note, values.throw(new Error('thrown')))
    await outcome('next', note, values.next())
  },
  'calls after the end': async (values, note) => {
    for await (const value of values) note(String(value))
    await outcome('return', note, values.return())
    await outcome('throw', note, values.throw(new Error('thrown')))
    await outcome('next', note, values.next())
  },
  'return with a promise': async (values, note) => {
    await outcome('next', note, values.next())
    const late = new Promise<void>((resolve) => setImmediate(resolve))
    await Promise.all([
      outcome('return', note, values.return(late)),
      outcome('next', note, values.next()),
      outcome('return', note, values.return(Promise.reject(new Error('refused')))),
    ])
  },
}

for (const [name, script] of Object.entries(scripts))
  for (const failure of [undefined, new Error('broken')])
    test(`${name}, ${failure === undefined ? 'of a generator that ends' : 'of one that fails'}`, async (t) => {
      const play = async (make: (note: (text: string) => void) => AsyncGenerator<number, void>) => {
        const notes: string[] = []
        const note = (text: string): void => void notes.push(text)
        await outcome('all', note, script(make(note), note))
        return notes
      }
      const expected = await play((note) => numbers(note, failure))
      t.deepEqual(await play((note) => new Numbers(note, failure)), expected)
    })

test('100,000 calls at once end, and look like those of a generator', async (t) => {
  const values = new Numbers(() => {}, undefined)
  const calls = Array.from({ length: 100_000 }, () => values.next())
  t.deepEqual(await calls.at(-1), { value: undefined, done: true })
  t.is(Object.prototype.toString.call(values), '[object AsyncGenerator]')
  t.is(values[Symbol.asyncIterator](), values)
})
