/** Formats requests and znodes for the counterexamples of the checker's models `tree` and `service`. */
import { sessionOf } from '../../../../spec/tree/owners.js'
import { emptyTree } from '../../../../spec/tree/tree-model.js'
import type { Settings, Tree } from '../../../../spec/tree/tree-types.js'
import type { Operation } from '../../../../spec/variants/step-invariants.js'
import {
  AddWatchMode,
  type AskedAcl,
  CreateMode,
  openAcl,
  WatcherType,
} from '../../../../spec/vocabulary/index.js'
import { isSameValue } from '../../../core/machine/same-value.js'
import { formatAcl, formatCode } from '../format-codes.js'
import type { TreeNode } from './plain-tree.js'

/** @param isBrief whether to name only path, mode and version, as the lines of traces do */
export function formatRequest(
  { op, path = '', flags, version, ...others }: Operation,
  isBrief = false,
): string {
  if (op === 'reap') return `${path} is reaped`
  if (op === 'multi' || op === 'multiRead')
    return `${op} (${(others['ops'] as Operation[]).map((part) => formatRequest(part, isBrief)).join(', ')})`
  const words = [
    op,
    path.replaceAll('\0', '\\0'),
    ...(typeof flags === 'number' ? [modeName(flags)] : []),
    ...(typeof version === 'number' ? [`version ${version}`] : []),
  ]
  return (
    isBrief
      ? words
      : [...words, ...Object.entries(others).map((each) => formatArgument(op, each))].filter(Boolean)
  ).join(' ')
}

const modeName = (flags: number): string =>
  Object.entries(CreateMode).find(([, mode]) => mode === flags)?.[0] ?? `mode ${flags}`

/** Empty for a usual value. */
function formatArgument(op: string, [name, value]: readonly [string, unknown]): string {
  if (name === 'acl')
    return isSameValue(value, openAcl) ? '' : `with ${formatAcl(value as AskedAcl[] | null)}`
  if (value === null || value === false) return ''
  if (value === true) return name
  if (op === 'addWatch') return formatCode(AddWatchMode, value as number)
  if (op === 'checkWatches' || op === 'removeWatches') return formatCode(WatcherType, value as number)
  if (value instanceof Uint8Array) return `${name} ${formatData([...value])}`
  return `${name} ${JSON.stringify(value, (_, each: unknown) => (typeof each === 'bigint' ? Number(each) : each))}`
}

function formatData(data: readonly number[]): string {
  if (data.length > 16) return `of ${data.length} bytes`
  const text = String.fromCharCode(...data)
  return /^[\w:]+$/.test(text) ? `"${text}"` : `[${data.join(' ')}]`
}

/**
 * A request with the znodes that it finds. The client's own znodes have the longest description, so that the shortest example of a
 * difference is the one that the client has done the least to cause.
 */
export function formatRequestOn(
  tree: Tree,
  request: Operation,
  { sessionId }: { readonly sessionId: bigint },
  settings: Settings,
): string {
  const nodes = [...tree].flatMap(([path, { ephemeralOwner }]) => {
    if (builtIn.has(path)) return []
    const owner = sessionOf(ephemeralOwner, settings)
    return owner === undefined
      ? path
      : `${path} (${owner === sessionId ? "this client's own" : "another's"} ephemeral)`
  })
  return `${formatRequest(request)}, on ${nodes.sort().join(', ') || 'an empty tree'}`
}

const builtIn = emptyTree()

export const formatNodes = (nodes: readonly TreeNode[]): string =>
  nodes
    .map(({ path, owner, version, acl, data }) => {
      const fields = [`version ${version}`, owner, data && `data ${formatData(data)}`, formatAcl(acl)]
      return `${path} ${fields.filter(Boolean).join(', ')}`
    })
    .join('; ')
