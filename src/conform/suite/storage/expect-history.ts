/** The assertion of the recovery tests: a server's tree must equal the result of a generated history. Explains the first difference. */
import { ErrorCode, type Request } from '../../../../spec/vocabulary/index.js'
import { defaultSettings } from '../../../../spec/tree/default-settings.js'
import { childrenOf, statOf } from '../../../../spec/tree/stat.js'
import type { Client } from '../../../client/recording-client.js'
import { isSame } from '../../../compare/traces/compare-outputs.js'
import { formatAcl, formatError, formatValue } from '../../../compare/traces/format-event.js'
import type { Txn } from '../../../core/tree/txn.js'
import { formatHex } from '../../../core/tree/zxid.js'
import { askWithin, noAnswerOf } from '../ask-within.js'
import { DeviationError } from '../oracle/deviation.js'
import { type History, historyRoot } from './history.js'
import type { Snapshot } from './snapshots.js'
import { masked } from '../oracle/failure-code.js'

export interface Expectation {
  readonly history: History
  /** The snapshot that the server had to begin with. */
  readonly snapshot: Snapshot
  /** The violated rule if the trees differ. */
  readonly rule: string
  /** Time limit for answers, in milliseconds. */
  readonly replyTimeout: number
  /** Adds a line to the transcript. */
  readonly note: (text: string) => void
}

interface Difference {
  readonly path: string
  readonly code: string
  readonly why: string
  readonly allowed: string
}

/** Throws {@link DeviationError} unless the client's server has every znode of the history, with its data, Stat and ACL, and no other. */
export async function expectHistory(client: Client, expectation: Expectation): Promise<void> {
  const { history, rule, note } = expectation
  const paths = [...history.tree.keys()].filter((path) => isBelow(path, historyRoot))
  const found = await Promise.all(paths.map((path) => differenceAt(path, client, expectation))).catch(
    (error: unknown) => {
      throw new DeviationError(rule, noAnswerOf(error).code, noAnswerOf(error).message)
    },
  )
  const differences = found.filter((each) => each !== undefined)
  note(`a client reads ${paths.length} znodes, and ${differences.length} differ from the spec's`)
  // The root's difference only follows from those below it.
  const first = differences.find(({ path }) => path !== historyRoot) ?? differences[0]
  if (first === undefined) return
  explain(first.path, expectation)
  throw new DeviationError(rule, `${first.code} ${masked(first.path)}`, `${first.path} ${first.why}`, [
    first.allowed,
  ])
}

async function differenceAt(
  path: string,
  client: Client,
  { history: { tree }, replyTimeout }: Expectation,
): Promise<Difference | undefined> {
  const ask = (request: Request) => askWithin(client, request, replyTimeout)
  const replies = await Promise.all([
    ask({ op: 'getData', path, watch: false }),
    ask({ op: 'getChildren', path, watch: false }),
    ask({ op: 'getACL', path }),
  ])
  const [data, children, acl] = replies.map(({ result }) => result)
  if (data?.op !== 'getData' || children?.op !== 'getChildren' || acl?.op !== 'getACL') {
    const { err } = replies.find((each) => each.err !== ErrorCode.Ok)!
    const why = err === ErrorCode.NoNode ? 'is missing' : `can't be read: ${formatError(err)}`
    return {
      path,
      code: `znode-unreadable ${formatError(err)}`,
      why,
      allowed: 'it exists, and everybody may read it',
    }
  }
  const node = tree.get(path)!
  const due = {
    children: childrenOf(tree, path),
    data: node.data,
    acl: node.acl.map(formatAcl),
    ...statOf(tree, path, defaultSettings),
  }
  const found = {
    children: children.children.toSorted(),
    data: data.data,
    acl: acl.acl.map(formatAcl),
    ...data.stat,
  }
  const field = (Object.keys(due) as (keyof typeof due)[]).find((key) => !isSame(found[key], due[key]))
  if (field === undefined) return undefined
  const code = `znode-differs ${field} ${masked(show(found[field]))}`
  return { path, code, why: `has ${field} ${show(found[field])}`, allowed: `${field} ${show(due[field])}` }
}

const show = (value: unknown): string => (typeof value === 'bigint' ? formatHex(value) : formatValue(value))

const isBelow = (path: string, top: string): boolean => path === top || path.startsWith(`${top}/`)

/** Notes what the snapshot and the later transactions say about a znode and its children. */
function explain(path: string, { history, snapshot, note }: Expectation): void {
  const isNear = (other: string) => other === path || other.slice(0, other.lastIndexOf('/')) === path
  const lines = [
    ...snapshot.nodes
      .filter((each) => isNear(each.path))
      .map(({ path: saved, moment, aclNumber }) => {
        const isWhole = history.moments.find(({ zxid }) => zxid === moment.zxid) === moment
        const when = `${formatHex(moment.zxid)}${isWhole ? '' : ' and a part of the next multi'}`
        return `the snapshot has ${saved} as of ${when}${snapshot.acls.has(aclNumber) ? '' : ', without its ACL'}`
      }),
    ...history.transactions
      .filter(({ header, txn }) => header.zxid > snapshot.zxid && pathsOf(txn).some(isNear))
      .map(({ header, txn }) => `${formatHex(header.zxid)} is ${describe(txn)}`),
  ]
  if (path !== historyRoot) for (const line of lines) note(line)
}

function pathsOf(txn: Txn): readonly string[] {
  if (txn.op === 'multi') return txn.txns.flatMap(pathsOf)
  if (txn.op === 'closeSession') return txn.paths ?? []
  return 'path' in txn ? [txn.path] : []
}

const describe = (txn: Txn): string =>
  txn.op === 'multi' ? `multi ${txn.txns.map(describe).join('; ')}` : [txn.op, ...pathsOf(txn)].join(' ')
