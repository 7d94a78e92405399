/** Bytes by the first part of a path. */
// runner: computes
import test from 'ava'
import { figuresOf } from '../../../src/server/metrics/figures.js'
import { KeyedValues } from '../../../src/server/metrics/metric-group.js'
import { NamespaceSizes } from '../../../src/server/metrics/namespace-sizes.js'
import { ReadMeter } from '../../../src/server/metrics/read-meter.js'
import { Summary } from '../../../src/server/metrics/summary.js'

function sizesOf(paths: readonly string[]): Record<string, number> {
  const values = new KeyedValues(() => new Summary())
  const sizes = new NamespaceSizes(values)
  for (const path of paths) sizes.of(path)?.add(1)
  return Object.fromEntries([...values.entries()].map(([key, { sum }]) => [key, sum]))
}

test('a namespace is the first part of a path, whatever came before', (t) => {
  const paths = ['/', '/app', '/app/a', '/apple', '/app/b/c', '/ap', '/', '/apple/x']
  t.deepEqual(sizesOf(paths), { app: 3, apple: 2, ap: 1 })
})

test('clients can’t make the server keep more than a hundred of them', (t) => {
  const sizes = sizesOf(Array.from({ length: 300 }, (_, at) => `/n${at % 150}`))
  t.is(Object.keys(sizes).length, 101)
  t.is(sizes['n0'], 2)
  t.is(sizes['/'], 100)
})

test('the first of the reads that arrive together stands for all', (t) => {
  const values = new KeyedValues(() => new Summary())
  const meter = new ReadMeter(values)
  for (const path of ['/a/1', '/b/1', '/a/2']) meter.read(path, 100, 1)
  meter.read('/', 10, 2)
  meter.read('/b', 10, 2)
  meter.read('/b', 7, 3)
  const { a, b } = Object.fromEntries(values.entries())
  t.deepEqual([a!.count, a!.sum], [3, 300])
  t.deepEqual([b!.count, b!.sum], [1, 7])
})

test('WIRE-84: a name of more than 255 characters has no figure of its own', (t) => {
  const name = 'n'.repeat(255)
  t.deepEqual(sizesOf([`/${name}/a`, `/${name}n/a`]), { [name]: 1, '/': 1 })
})

test('in mntr, no name of a client makes a key that collectors reject, or the same key twice', (t) => {
  const names = ['app', 'a b', 'a:b', 'é', 'a\nzk_x', '/', '_', 'a.b-c']
  const samples = names.map((key) => ({ labels: { key }, value: new Summary() }))
  for (const [at, { value }] of samples.entries()) value.add(10 + at)
  const figures = figuresOf([{ name: 'written', help: '', type: 'summary', detail: 'none', samples }])
  t.deepEqual(
    figures.filter(([name]) => name.startsWith('sum_')),
    [
      ['sum_app_written', 10],
      ['sum___written', 16],
      ['sum_a.b-c_written', 17],
      ['sum_._written', 65],
    ],
  )
  t.like(Object.fromEntries(figures), { 'min_._written': 11, 'max_._written': 15, 'avg_._written': '13.0' })
})
