/** Each row of the table of operations has its rules, examples and requests. These tests name what the compiler can't. */
// runner: computes
import { readdirSync, readFileSync } from 'node:fs'
import test from 'ava'
import * as fc from 'fast-check'
import { defaultSettings } from '../../spec/tree/default-settings.js'
import { emptyTree, evaluate } from '../../spec/tree/tree-model.js'
import {
  argumentsOf,
  ErrorCode,
  extensions,
  OpCode,
  type OperationName,
  operationNames,
  operations,
  operationsWith,
} from '../../spec/vocabulary/index.js'
import { basicRequests, furtherRequests } from '../../src/check/models/tree/tree-requests.js'
import { evaluateByMachines } from '../../src/check/models/varied/by-tree.js'
import { sampleRequest } from '../../src/compare/scenario/sample-request.js'
import { parseRequest } from '../../src/compare/scenario/scenario-command.js'
import { formatRequest } from '../../src/compare/traces/format-request.js'
import { request as randomRequest } from '../../src/conform/suite/random-programs.js'
import { features } from '../../src/conform/suite/target/target.js'
import { outcomeOfMalformed } from '../../spec/service/malformed.js'
import { Access } from '../../src/core/acl/access.js'
import { DataTree } from '../../src/core/tree/data-tree.js'
import { Preparer, tooLongTxn, type WriteRequest } from '../../src/core/tree/prepare.js'
import { auditedRequest } from '../../src/server/audit/audit-log.js'
import { malformedOutcome } from '../../src/server/requests/outcome.js'
import { Kind, kindOf } from '../../src/server/requests/request-kinds.js'

const onTree = operationsWith({ on: 'tree' })
const except = (ops: readonly OperationName[], ...others: readonly OperationName[]) =>
  ops.filter((op) => !others.includes(op))

/** A test that lists the operations for which `holds` is false. */
function testEach<Op extends OperationName>(title: string, ops: readonly Op[], holds: (op: Op) => boolean) {
  test(title, (t) => {
    t.deepEqual(
      ops.filter((op) => !holds(op)),
      [],
    )
  })
}

const readPage = (folder: string) => readFileSync(`spec/${folder}/README.md`, 'utf8')
const readRule = (id: string): string =>
  readPage(id.split('-')[0]!.toLowerCase())
    .split(/^(?=\*\*[A-Z]+-\d|#)/m)
    .find((part) => part.startsWith(`**${id}**`)) ?? ''
const mentions = (text: string, op: string): boolean => new RegExp(`\\b${op}\\b`).test(text)

/** The commands of all scenarios or cases. */
const readCommands = (folder: string): string =>
  readdirSync('spec', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.includes(folder) && file.endsWith('.txt'))
    .flatMap((file) => readFileSync(`spec/${file}`, 'utf8').match(/^[^#\n]*\w: .*/gm) ?? [])
    .join('\n')

testEach(
  'each operation has a number of its own',
  operationNames,
  (op) => Object.values(OpCode).filter((code) => code === OpCode[op]).length === 1,
)

testEach(
  'the server classifies each operation as the table does',
  except(operationNames, 'auth', 'sasl'),
  (op) => kindOf(OpCode[op]) === Kind[operations[op].kind],
)

testEach('spec/tree/README.md has the rule of each operation', onTree, (op) => {
  const text = readRule(operations[op].rule)
  return extensions.includes(op) ? mentions(text, op) : text !== ''
})

testEach('spec/wire/README.md has the number and records of each operation', operationNames, (op) =>
  readRule('WIRE-50').includes(`| ${OpCode[op]} | ${op} |`),
)

testEach('spec/wire/README.md has each operation at a glance', operationNames, (op) =>
  readPage('wire').includes(`\n| ${op} | ${operations[op].kind === 'write' ? 'yes' : 'no'} |`),
)

testEach(
  'spec/wire/README.md has the answer of each operation to a null path',
  operationNames.filter((op) => argumentsOf(op).some(([, kind]) => kind === 'path')),
  (op) => mentions(readRule('WIRE-45'), op),
)

testEach(
  'spec/acl/README.md has the permission of each operation',
  except(onTree, 'create2', 'createContainer', 'createTTL', 'multi', 'multiRead'),
  (op) => mentions(readRule('ACL-50'), op),
)

testEach(
  'spec/service/README.md lists each write',
  except(operationsWith({ kind: 'write' }), 'closeSession'),
  (op) => mentions(readRule('SERVICE-20'), op),
)

testEach(
  'spec/service/malformed.ts and src/server/requests/outcome.ts answer a null path alike',
  operationNames,
  (op) =>
    outcomeOfMalformed({ op: 'malformed', opcode: OpCode[op], isPathNull: true }).err ===
    malformedOutcome(OpCode[op], true).err,
)

const treeWrites = operationsWith({ on: 'tree', kind: 'write' })

testEach('spec/files/README.md has the transaction of each write', treeWrites, (op) =>
  [op, String(OpCode[op])].every((word) => mentions(readRule('FILES-21'), word)),
)

testEach(
  'src/server/audit/audit-log.ts has a record for each write',
  except(treeWrites, 'check', 'deleteContainer', 'multi'),
  (op) => auditedRequest(sampleRequest(op, '/a'), { err: ErrorCode.Ok }).length > 0,
)

// The transactions of the exceptions are no longer than their requests.
testEach(
  'TREE-89: src/core/tree/operations.ts calls checkSize for each write',
  except(treeWrites, 'check', 'delete', 'deleteContainer'),
  (op) => {
    const tree = new DataTree({ extendedTypes: true })
    const access = new Access({ skipAcl: false, x509: false, existsNeedsRead: false })
    const prepare = (name: OperationName, path: string, transactionBytes: number) =>
      new Preparer(tree, access, { enforceQuota: false, transactionBytes }).prepare(
        sampleRequest(name, path) as WriteRequest,
        { sessionId: 1n, identities: [], sessionErr: ErrorCode.Ok },
        { cxid: 0, zxid: tree.lastProcessedZxid + 1n, now: 0 },
      )
    tree.apply(prepare('create', '/a', Infinity), () => {})
    return ['/a', '/b'].some((path) => prepare(op, path, 0).txn === tooLongTxn)
  },
)

for (const folder of ['scenarios', 'cases']) {
  const commands = readCommands(folder)
  testEach(`each operation occurs in spec/*/${folder}`, operationNames, (op) => mentions(commands, op))
}

testEach(
  'spec/tree/tree-machine.ts and the model grant each operation by the rule of its row',
  onTree,
  (op) => {
    const context = [
      { sessionId: 1n, identities: [] },
      { zxid: 1n, now: 0 },
      { ...defaultSettings, extendedTypes: true },
    ] as const
    const { tree } = evaluate(emptyTree(), sampleRequest('create', '/a'), ...context)
    return ['/a', '/b'].every((path) => {
      const { err, rule } = evaluate(tree, sampleRequest(op, path), ...context)
      const byMachine = evaluateByMachines(undefined)(tree, sampleRequest(op, path), ...context)
      const isOwnRule = err !== ErrorCode.Ok || op === 'multi' || rule === operations[op].rule
      return isOwnRule && byMachine.err === err && byMachine.rule === rule
    })
  },
)

testEach('the checker sends each operation of the tree', onTree, (op) =>
  [...basicRequests, ...furtherRequests].some((each) => each.op === op),
)

testEach('each operation belongs to a feature of conform', operationNames, (op) =>
  mentions(Object.values(features).join(), op),
)

test('random programs have each operation that needs no preparation', async (t) => {
  const commands = (await fc.sample(randomRequest, { seed: 1, numRuns: 1500 })).join('\n')
  t.deepEqual(
    operationNames.filter((op) => !mentions(commands, op)),
    ['reconfig', 'sasl', 'closeSession'],
  )
})

test('the sample of each operation survives as a command', (t) => {
  // The commands of these two have only some of their fields.
  for (const op of except(operationNames, 'auth', 'reconfig'))
    t.deepEqual(parseRequest(formatRequest(sampleRequest(op, '/a'))), sampleRequest(op, '/a'))
})
