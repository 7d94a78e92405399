import test from 'ava'
import { differenceOf } from '../../../src/conform/real/final-state.js'

const tree = (nodes: Record<string, string>) => new Map(Object.entries(nodes))

test('equal trees have no difference', (t) => {
  t.is(differenceOf(new Map([1, 2].map((name) => [name, tree({ '/': 'a', '/x': 'b' })]))), undefined)
})

test('a missing znode is named before its parent’s different Stat', (t) => {
  const trees = new Map([
    [1, tree({ '/': 'a' })],
    [2, tree({ '/': 'a' })],
    [3, tree({ '/': 'b', '/x': 'c' })],
  ])
  t.is(differenceOf(trees)?.found, 'server 3 has /x, which servers 1, 2 lack')
})

test('a different Stat is a difference', (t) => {
  const trees = new Map([
    [1, tree({ '/x': 'version 1' })],
    [2, tree({ '/x': 'version 2' })],
  ])
  t.is(differenceOf(trees)?.found, '/x differs between server 1 and server 2: version 1 and version 2')
})
