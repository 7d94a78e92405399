/** TREE-82's table of what the flags of a creation make in a multi: run on the model, this server and Apache ZooKeeper. */
import test from 'ava'
import { emptyTree, evaluate } from '../../spec/tree/tree-model.js'
import { ErrorCode, OpCode, openAcl, type MultiOp } from '../../spec/vocabulary/index.js'
import { apacheSettings } from '../../spec/tree/default-settings.js'
import { rules } from '../../src/base/io/read-rules.js'
import { startTemporary, type TemporaryServer } from '../support/server.js'
import { apacheRelease, isApacheInstalled, startApache } from './apache.js'
import { ask, buffer, headerOf, hello, int, long, talk } from './bytes.js'
import { skipMissing } from '../support/skips.js'

type CreateOp = Extract<MultiOp, { flags: number }>['op']

/** A cell of the table, for one operation and one value of the flags. */
interface Cell {
  readonly op: CreateOp
  readonly flags: number
  readonly says: string
}

const ops: readonly CreateOp[] = ['create', 'create2', 'createContainer', 'createTTL']

/** The table in the rule. `others` means numbers that are no mode. */
function cellsOfTable(): Cell[] {
  const rule = rules().get('TREE-82')!.text
  const rows = [...rule.matchAll(/^\| (\d[\d, ]*|others) \| (.*) \|$/gm)]
  return rows.flatMap(([, flags = '', rest = '']) => {
    const numbers = flags === 'others' ? [-1, 7, 100] : flags.split(', ').map(Number)
    const texts = rest.split(' | ').map((text, _, all) => (text === 'the same' ? all[0]! : text))
    return numbers.flatMap((number) => ops.map((op, at) => ({ op, flags: number, says: texts[at]! })))
  })
}

/** A cell as the parentheses of TREE-82 and TREE-83 have it. */
function asIn38(cell: Cell): Cell {
  if (cell.flags < 0 || cell.flags > 6) return { ...cell, says: '`BadArguments`' }
  return cell.flags < 4 ? { ...cell, says: 'create: type 1, path' } : cell
}

/** A multi's result: the error in its header or its only part, or the part's type and whether it has a Stat. */
type Came =
  | { readonly header: number }
  | { readonly part: number }
  | { readonly type: number; readonly hasStat: boolean }

/** The result that a cell describes. */
function expected(says: string): Came {
  if (says.startsWith('the multi fails')) return { header: ErrorCode.MarshallingError }
  if (says.startsWith('`BadArguments`')) return { part: ErrorCode.BadArguments }
  const [, type = ''] = /: type (\d+), path/.exec(says) ?? []
  return { type: Number(type), hasStat: says.includes('path and Stat') }
}

const cells = cellsOfTable()
const pathOf = ({ op, flags }: Cell): string => `/${op}${flags}`
const ttl = 60_000n

test('TREE-82: the table covers every flag and every operation', (t) => {
  t.is(cells.length, (7 + 3) * ops.length)
})

test('TREE-82, TREE-83: the model does what the table says', (t) => {
  const settings = { ...apacheSettings, extendedTypes: true }
  for (const cell of cells) {
    const { op, flags, says } = cell
    const fields = { path: pathOf(cell), data: null, acl: openAcl, flags }
    const part: MultiOp = op === 'createTTL' ? { op, ...fields, ttl } : { op, ...fields }
    const by = { sessionId: 1n, identities: [] }
    const { err, result } = evaluate(
      emptyTree(),
      { op: 'multi', ops: [part] },
      by,
      { zxid: 1n, now: 0 },
      settings,
    )
    const [made] = result?.op === 'multi' ? result.results : []
    const came: Came =
      made === undefined
        ? { header: err }
        : made.op === 'error'
          ? { part: made.err }
          : { type: OpCode[made.op], hasStat: 'stat' in made }
    t.deepEqual(came, expected(says), `${op} ${flags}`)
  }
})

const header = (type: number, isEnd = false): Buffer =>
  Buffer.concat([int(type), Buffer.from([isEnd ? 1 : 0]), int(-1)])
const acl = Buffer.concat([int(1), int(31), buffer('world'), buffer('anyone')])

/** Reads the reply to a multi of one part, by hand. */
function cameOf(frame: Buffer, path: string): Came {
  const { err, body } = headerOf(frame)
  if (err !== 0) return { header: err }
  const bytes = Buffer.from(body, 'hex')
  const type = bytes.readInt32BE(0)
  if (type === OpCode.error) return { part: bytes.readInt32BE(9) }
  const end = 9 // type, done, err
  const size = bytes.length - 2 * end
  const isSequential = bytes.readInt32BE(end) > path.length
  return { type, hasStat: size === 4 + path.length + (isSequential ? 10 : 0) + 68 }
}

function runs(name: string, start: () => Promise<TemporaryServer>, table = cells): void {
  test(`TREE-82, TREE-83: ${name} does what the table says`, async (t) => {
    const server = await start()
    t.teardown(() => server.stop())
    for (const cell of table) {
      const { op, flags, says } = cell
      const record = [
        buffer(pathOf(cell)),
        buffer('x'),
        acl,
        int(flags),
        ...(op === 'createTTL' ? [long(ttl)] : []),
      ]
      const multi = ask(1, OpCode.multi, header(OpCode[op]), ...record, header(-1, true))
      const { frames } = await talk(server.port, [hello(), multi], 2)
      t.deepEqual(cameOf(frames[1]!, pathOf(cell)), expected(says), `${op} ${flags}`)
      t.true(headerOf(frames[1]!).zxid > 0n, 'a zxid is taken whatever it came to')
    }
  })
}

runs('zoospec', () => startTemporary({ config: { extendedTypes: true } }))
if (isApacheInstalled)
  runs(
    'Apache ZooKeeper',
    () => startApache(undefined, ['extendedTypesEnabled=true']),
    apacheRelease === '3.8.0' ? cells.map(asIn38) : cells,
  )
else skipMissing('TREE-82 on Apache ZooKeeper', 'zookeeper')
