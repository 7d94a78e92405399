/** The service steps by a variant's machines: by their guards, and by their actions. */
// runner: large
import test from 'ava'
import { assign } from 'xstate'
import { abstractService } from '../../../spec/service/abstract-service.js'
import type { Submodels } from '../../../spec/service/submodels.js'
import { serviceMachine, standardSubmodels } from '../../../spec/service/standard-service.js'
import { apacheSettings } from '../../../spec/tree/default-settings.js'
import { chain, patch, provide, type Variant } from '../../../spec/variants/index.js'
import { errorName, openAcl } from '../../../spec/vocabulary/index.js'
import type { StepViolation } from '../../../src/check/models/statements.js'
import { ImpossibleStep } from '../../../src/check/models/varied/by-tree.js'
import { variedService } from '../../../src/check/models/varied/varied-service.js'
import { steady } from '../../../src/core/machine/compile-steady.js'
import { generatePrograms, runProgram } from '../../../tools/check/variant-mutants/client-programs.js'
import { runs, seed } from '../../support/runs.js'

function serviceWith(machines: Variant['machines']) {
  const differences: StepViolation[] = []
  const variant = { id: 'changed', title: 'changed', forbidden: [], bounds: {}, machines }
  const { machine } = variedService(variant, { onDifference: (each) => void differences.push(each) })
  return { step: steady(machine), differences }
}

/** The errors of the last reply or of its parts, and the spec's rule of the first difference. */
function run(machines: Variant['machines'], ...lines: string[]): string {
  const { step, differences } = serviceWith(machines)
  const outputs = runProgram(step, { settings: apacheSettings, lines }).flat()
  const { err, result } = outputs.findLast((each) => each.type === 'reply')!.reply
  const errors =
    result && 'results' in result ? result.results.map((each) => ('err' in each ? each.err : 0)) : [err]
  return `${errors.map(errorName).join(' ')}, ${differences[0]?.difference?.spec.rules.join(' ')}`
}

for (const ids of [['tree', 'acl', 'permission', 'watches', 'session'], ['permission'], ['acl']])
  test(`the unchanged machines ${ids.join(', ')} answer as the spec does`, async (t) => {
    const { step, differences } = serviceWith(Object.fromEntries(ids.map((id) => [id, chain()])))
    const spec = steady(serviceMachine)
    for (const program of await generatePrograms(runs(100), seed))
      t.deepEqual(runProgram(step, program), runProgram(spec, program), program.lines.join('\n'))
    t.deepEqual(differences, [])
  })

test('a large tree is no difference', (t) => {
  const { step, differences } = serviceWith({ tree: chain() })
  runProgram(step, {
    settings: apacheSettings,
    lines: Array.from({ length: 40 }, (_, at) => `a: create /${at}`),
  })
  t.deepEqual(differences, [])
})

test('a guard of tree decides the parts of a multi and of a multiRead', (t) => {
  const tree = provide({ guards: { mayWrite: () => false, mayReadIt: () => false } })
  t.is(run({ tree }, 'a: multi create /x; setData /x'), 'Ok NoAuth, TREE-59')
  t.is(run({ tree }, 'a: multiRead getData /'), 'NoAuth, TREE-73')
})

test('a request takes effect as an action of tree leaves it', (t) => {
  const keepRequest = assign(({ event: { asked } }) => ({
    asked: asked.request.op === 'create' ? { ...asked, request: { ...asked.request, acl: openAcl } } : asked,
  }))
  const tree = provide({ actions: { keepRequest } })
  t.is(run({ tree }, 'a: multi create /x acl=world:anyone:r; setData /x'), 'Ok Ok, TREE-41')
})

test("a granted request that can't take effect is named", (t) => {
  const tree = provide({ guards: { nodeExists: () => true } })
  t.throws(() => run({ tree }, 'a: delete /x'), {
    instanceOf: ImpossibleStep,
    message: /delete \/x.*: it is granted/,
  })
})

test('permission decides requests with a check, and those without one', (t) => {
  const isSetAcl = ({ event }: { event: { op: string } }) => ['setData', 'addWatch'].includes(event.op)
  const permission = provide({ guards: { isSetData: () => false, isSetAcl } })
  for (const request of ['setData /x', 'addWatch /x mode=persistent'])
    t.is(run({ permission }, 'a: create /x acl=world:anyone:rw', `a: ${request}`), 'NoAuth, ACL-50')
})

test('acl decides an auth request', (t) => {
  t.is(run({ acl: provide({ guards: { schemeIsIp: () => false } }) }, 'a: auth ip x'), 'AuthFailed, ACL-32')
})

test('a session ends only if an action orders it', (t) => {
  const lines = ['a: create /x mode=ephemeral', 'a: disconnect', 'wait 1', 'b: exists /x']
  const closing = (...actions: string[]) => ({
    session: patch({ states: { attached: { on: { DISCONNECT: { target: 'closing', actions } } } } }),
  })
  t.is(run(closing('detach', 'orderCloseSession'), ...lines), 'NoNode, SESSION-46')
  t.is(run(closing('detach'), ...lines), 'Ok, SESSION-46')
})

test("a guard of service overrules the session's machine, and so does a submodel's timeout", (t) => {
  const timeOuts = (machine: typeof serviceMachine, ...lines: string[]) =>
    runProgram(steady(machine), { settings: apacheSettings, lines })
      .flat()
      .flatMap((output) => (output.type === 'connected' ? output.response.timeOut : []))
  const renewing = (answer: boolean) => serviceMachine.provide({ guards: { canRenew: () => answer } })
  const [open, renew] = ['a: connect', 'a: connect session=a']
  t.deepEqual(timeOuts(renewing(false), open, renew).map(Boolean), [true, false])
  t.deepEqual(timeOuts(renewing(true), open, `${renew} password=wrong`).map(Boolean), [true, true])
  const { machine } = abstractService({ ...(standardSubmodels as Submodels<unknown>), negotiate: () => 7 })
  t.deepEqual(timeOuts(machine, open, renew), [7, 7])
})
