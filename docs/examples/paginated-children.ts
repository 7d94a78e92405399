/** A new read, after ZOOKEEPER-2260: the children of a znode in pages, the oldest first. */
import { childrenOf } from 'zoospec/spec/tree/stat'
import type { Tree } from 'zoospec/spec/tree/tree-types'
import { defineVariant, newRequest } from 'zoospec/variant'

export type Child = { readonly czxid: bigint; readonly name: string }
const start: Child = { czxid: -1n, name: '' }

/** @param follows whether a child comes after the last one of the previous page */
export function paginated(follows: (child: Child, last: Child) => boolean) {
  const pageOf = (tree: Tree, path: string, last: Child, limit: number): Child[] =>
    childrenOf(tree, path)
      .map((name) => ({ name, czxid: tree.get(`${path === '/' ? '' : path}/${name}`)!.czxid }))
      .filter((child) => follows(child, last))
      .sort((a, b) => Number(a.czxid - b.czxid))
      .slice(0, limit)
  const getChildrenPage = newRequest({
    kind: 'read',
    samples: [{ path: '/a', last: start, limit: 2, watch: true }],
    watchesLike: 'getChildren',
    evaluate(tree, { path, last, limit }, { run }) {
      const { err } = run(tree, { op: 'getChildren', path, watch: false })
      return err === 0 ? { result: { page: pageOf(tree, path, last, limit) } } : { err }
    },
  })
  return defineVariant({
    id: 'paginated-children',
    title: 'getChildrenPage lists children in pages',
    forbidden: [],
    bounds: { model: 'service', sessions: 2, requests: 3 },
    machines: {},
    requests: { getChildrenPage },
    stepInvariants: [
      {
        model: 'tree',
        rule: 'PAGE-1',
        name: 'the first page and the rest have each child once',
        broken({ before, request: { path = '' } = {}, reply }) {
          const page = reply?.result?.['page'] as Child[] | undefined
          if (page === undefined) return null
          const all = [...page, ...pageOf(before, path, page.at(-1) ?? start, Infinity)]
          const [names, children] = [all.map(({ name }) => name).sort(), childrenOf(before, path)]
          return names.join() === children.join() ? null : `only ${names.join()} of ${children.join()}`
        },
      },
    ],
  })
}
// The children that one multi creates share their czxid, so the name breaks the tie.
const keyOf = ({ czxid, name }: Child) => `${String(czxid + 1n).padStart(20, '0')} ${name}`
export const variant = paginated((a, b) => keyOf(a) > keyOf(b))
