/** Short buffers don't abort optimized code. Only Node 26.15 can fail here. */
import test from 'ava'
import { runNode } from '../../support/cli.js'

/** Optimizes `use` for a shape of buffer that then dies, so that the next full garbage collection discards the code. */
const provoke = (make: string, use: string): string => `
import { copyRange, equalBytes } from './dist/src/base/collections/copy-bytes.js'
import { JuteReader } from './dist/src/core/wire/jute-reader.js'
const long = Buffer.alloc(200)
long.writeInt32BE(64)
const [short, ballast] = [long.subarray(0, 64), []]
const reader = new JuteReader(long)
const use = (bytes) => bytes.length + ${use}
const call = () => use(${make})
function optimize(name) {
  const dying = Object.assign(Buffer.alloc(100), { [name]: true });
  %DeoptimizeFunction(use);
  %PrepareFunctionForOptimization(use)
  for (let count = 0; count < 200; count++) use(dying), call();
  %OptimizeFunctionOnNextCall(use)
  call()
}
%NeverOptimizeFunction(call);
%NeverOptimizeFunction(optimize)
for (let round = 0; round < 12; round++) {
  optimize('round' + round)
  for (let at = 0; at < 600; at++) {
    ballast[at % 100] = new ArrayBuffer(round % 2 === 0 ? 131_000 : 1_031_000)
    for (let count = 0; count < 30; count++) call()
  }
}`

for (const [make, use] of [
  ['Buffer.alloc(64)', 'copyRange(long, 0, 64, bytes, 0)'],
  ['Buffer.alloc(65)', 'copyRange(long, 0, 65, bytes, 0)'],
  ['Buffer.alloc(64)', 'equalBytes(bytes, short)'],
  ['reader.reset(long, 0, 68).buffer()', 'bytes.equals(short)'],
] as const)
  test(`${use} survives garbage collections, with ${make}`, (t) => {
    const { status, stderr } = runNode([
      '--allow-natives-syntax',
      '--input-type=module',
      '-e',
      provoke(make, use),
    ])
    t.is(status, 0, stderr)
  })
