/** Fuzzing the decoders. `npm run task fuzz` does the same with a million frames. */
// runner: computes
import test from 'ava'
import { fuzz, FuzzFailure } from '../../../tools/bench/fuzz.js'
import { JuteReader } from '../../../src/core/wire/index.js'
import { inGate } from '../../support/skips.js'

// Serial, because they replace functions that all decoders share.
inGate(test.serial)(
  'WIRE-11: mutated records are decoded or throw a MarshallingError, and no other memory is read',
  (t) => {
    for (const seed of [1, 2, 3]) {
      const { decoded, refused } = fuzz(seed, 20_000)
      t.is(decoded + refused, 20_000)
      t.true(decoded > 2000 && refused > 2000, `${decoded} decoded, ${refused} refused`)
    }
  },
)

test.serial('WIRE-12: an announced length alone allocates no memory', (t) => {
  const allocate = Buffer.allocUnsafeSlow
  let largestBytes = 0
  Buffer.allocUnsafeSlow = (size: number) => {
    largestBytes = Math.max(largestBytes, size)
    return allocate(size)
  }
  try {
    fuzz(4, 20_000)
  } finally {
    Buffer.allocUnsafeSlow = allocate
  }
  t.true(largestBytes > 0 && largestBytes <= 4096, `${largestBytes} bytes at once`)
})

const broken: readonly [what: string, method: 'int' | 'nullableString' | 'bool', reads: () => unknown][] = [
  [
    'throws something else',
    'nullableString',
    () => {
      throw new TypeError('x')
    },
  ],
  ['says that it is elsewhere', 'int', () => 0x7fff_ffff],
]
for (const [what, method, replacement] of broken) {
  test.serial(`a decoder that ${what} is detected`, (t) => {
    const prototype = JuteReader.prototype as unknown as Record<string, unknown>
    const right = prototype[method]
    let calls = 0
    prototype[method] = function (this: JuteReader) {
      return ++calls % 50 === 0 ? replacement.call(this) : (right as () => unknown).call(this)
    }
    try {
      t.throws(() => fuzz(5, 5000), {
        instanceOf: FuzzFailure,
        message: /^seed 5, frame \d+: \w+ of [0-9a-f]+/,
      })
    } finally {
      prototype[method] = right
    }
  })
}

test.serial('a decoder that reads past its end is caught', (t) => {
  const prototype = JuteReader.prototype
  const right = prototype.bool
  prototype.bool = function () {
    const cursor = this as unknown as { at: number; bytes: Buffer }
    return cursor.bytes[cursor.at++] !== 0
  }
  try {
    t.throws(() => fuzz(6, 20_000), { instanceOf: FuzzFailure, message: /read|an error at byte/ })
  } finally {
    prototype.bool = right
  }
})
