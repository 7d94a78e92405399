/**
 * The model test of access control. The spec's ACL machine and the server answer the same questions, along every path through the
 * machine and at random. Then clients send the same requests to a server and to the spec's service, whose outputs must be equal.
 */
import test from 'ava'
import * as fc from 'fast-check'
import { type AclEvent, aclMachine } from '../../spec/acl/acl-machine.js'
import { permits } from '../../spec/acl/acl-model.js'
import { permissionMachine as specPermission } from '../../spec/acl/permission-machine.js'
import { service } from '../../spec/service/standard-service.js'
import { defaultSettings } from '../../spec/tree/default-settings.js'
import { type Acl, type Id, openAcl, unknownAcl } from '../../spec/vocabulary/index.js'
import { transitionsOf } from '../../src/check/coverage/transitions-of.js'
import { credentialsMachine } from '../../src/core/acl/credentials-machine.js'
import { permissionMachine } from '../../src/core/acl/permission-machine.js'
import { SnapshotIntake } from '../../src/server/storage/snapshot/snapshot-stream.js'
import { buffer } from '../interop/bytes.js'
import { Bench } from '../support/bench.js'
import { contentOf, snapshotZxid, unlisted } from '../support/fuzzy-snapshot.js'
import { grants } from '../support/permissions.js'
import { runs } from '../support/runs.js'
import { Decisions } from './acl/decisions.js'
import { compareAlgorithms, listPairs } from './acl/indexes.js'
import { permissionMatrix, programs, proofSequences } from './acl/programs.js'
import {
  addresses,
  askedAcl,
  distinguishedName,
  ipv6Block,
  longAcl,
  oddId,
  permissionBits,
  type Setup,
  setups,
  storedAcl,
  strangers,
  usersIn,
  withTls,
} from './acl/samples.js'
import { askServer, situations } from './acl/situations.js'
import { assertPrograms } from './support/assert-programs.js'
import { assertTaken } from './support/assert-taken.js'
import { follow } from './support/followed-machine.js'
import { type Action, Lockstep } from './support/lockstep.js'
import { TransitionCoverage } from './support/transition-coverage.js'

const addressOf = (id: string): Id => ({ scheme: 'ip', id })

/** Clients with each address, with each user, and with all users but the super user. */
function clientsIn(setup: Setup): readonly (readonly Id[])[] {
  const local = addressOf('127.0.0.1')
  const users = usersIn(setup)
  return [
    ...(setup === withTls ? addresses : ['127.0.0.1']).map((address) => [addressOf(address)]),
    ...users.map((user) => [local, user]),
    [local, ...users.filter(({ scheme }) => scheme !== 'super')],
  ]
}

function play({ settings, config }: Setup, actions: readonly Action[]): void {
  const pair = new Lockstep(service, { ...defaultSettings, ...settings }, config)
  for (const action of actions) pair.perform(action)
}

test.serial(
  'the server’s permission machine has the spec’s transitions, in their order and with their rules',
  (t) => {
    const [own, spec] = [permissionMachine, specPermission].map((machine) =>
      transitionsOf(machine).map(({ source, guard, definition, rules }) => [
        source,
        guard,
        definition.target![0]!.key,
        rules,
      ]),
    )
    t.deepEqual(own, spec)
  },
)

test.serial('both permission machines decide alike, on every transition', async (t) => {
  const coverage = new TransitionCoverage()
  await coverage.during(() => {
    for (const situation of situations) {
      const { question, identities, options } = situation
      const spec = follow(specPermission, coverage, {
        settings: { ...defaultSettings, ...options },
        identities,
      })
      spec.send({ ...question, type: 'REQUEST', op: question.op === 'read' ? 'getData' : question.op })
      t.is(askServer(situation), spec.state === 'permitted', JSON.stringify(situation))
    }
  })
  // Unreachable: the earlier guards take every operation that needs a permission.
  for (const machine of [permissionMachine, specPermission])
    t.deepEqual(coverage.missedOutcomes(machine), ['permission.request: REQUEST #8 not needsNone'])
  assertTaken(t, coverage.rules(specPermission), 'ACL-10 ACL-20 ACL-21 ACL-22 ACL-23 ACL-24 ACL-50')
})

test.serial('ACL-23: the shortcut for the open ACL decides as the machine does for a copy of it', (t) => {
  for (const {
    question: { op },
    identities,
    options,
  } of situations) {
    const ask = (acl: readonly Acl[]) =>
      askServer({
        question: op === 'create' || op === 'delete' ? { op, parent: acl } : { op, znode: acl },
        identities,
        options,
      })
    t.is(ask(openAcl), ask([...openAcl]))
  }
})

test.serial('ACL-50, ACL-51: each request needs the spec’s permission, on the spec’s znode', (t) => {
  for (const actions of permissionMatrix) play(withTls, actions)
  t.pass()
})

test.serial('sequences of proofs take every transition of the server’s machine', async (t) => {
  const coverage = new TransitionCoverage()
  await coverage.during(() => {
    for (const actions of proofSequences) play(withTls, actions)
  })
  t.deepEqual(coverage.missedOutcomes(credentialsMachine), [])
  assertTaken(t, coverage.rules(credentialsMachine), 'ACL-12 ACL-30 ACL-31 ACL-32 ACL-33')
})

test.serial('the server decides as the spec’s machine does, on every transition', (t) => {
  const coverage = new TransitionCoverage()
  for (const setup of setups) {
    const decisions = new Decisions(setup, coverage)
    for (const identities of clientsIn(setup)) decisions.compareAllPaths(identities)
  }
  t.deepEqual(coverage.missedOutcomes(aclMachine), [])
  assertTaken(
    t,
    coverage.rules(aclMachine),
    `ACL-20 ACL-21 ACL-22 ACL-23 ACL-24 ACL-30 ACL-31 ACL-32 ACL-33 ACL-34 ACL-35 ACL-40 ACL-41 ACL-42
    ACL-43 ACL-44 ACL-46 ACL-47`,
  )
})

test.serial(
  'ACL-25: a znode whose list a snapshot lacks permits what the spec’s unknown list permits',
  (t) => {
    const intake = new SnapshotIntake(snapshotZxid, { extendedTypes: false }, 1000)
    intake.push(Buffer.concat([contentOf(unlisted), buffer('BenWasHere')]))
    const { acl } = intake.tree.get('/private')!
    for (const setup of setups) {
      const { access } = new Bench(setup.config).core.state
      for (const identities of clientsIn(setup))
        t.deepEqual(
          permissionBits.map((bit) => grants(access, acl, bit, identities)),
          permissionBits.map((bit) => permits(unknownAcl, bit, identities, setup.settings)),
        )
    }
  },
)

test.serial('ACL-23, ACL-24: random lists and ids get the spec’s decision', async (t) => {
  const question = fc.oneof(
    fc
      .tuple(storedAcl, fc.constantFrom(17, ...permissionBits))
      .map(([acl, perms]): AclEvent => ({ type: 'JUDGE', acl, perms })),
    askedAcl.map((acl): AclEvent => ({ type: 'GIVE', acl })),
    oddId.map((id): AclEvent => ({ type: 'GIVE', acl: [{ perms: 1, id }] })),
  )
  for (const setup of setups) {
    const decisions = new Decisions(setup)
    const users = fc.subarray([...usersIn(setup)], { maxLength: 2 })
    await fc.assert(
      fc.property(fc.constantFrom(...addresses), users, question, (address, proved, event) => {
        decisions.compare([addressOf(address), ...proved], event)
      }),
      { numRuns: runs(2500) },
    )
  }
  t.pass()
})

test.serial('ACL-23, ACL-24: several clients ask about several lists, of any length', async (t) => {
  const reached = new Set<string>()
  for (const setup of setups) {
    const decisions = new Decisions(setup)
    const client = fc
      .tuple(fc.constantFrom(...addresses), strangers, fc.subarray([...usersIn(setup)], { maxLength: 2 }))
      .map(([address, others, users]) => [addressOf(address), ...others, ...users])
    const pairOf = <Item>(item: fc.Arbitrary<Item>) => fc.tuple(item, item)
    // The server remembers its last answer for a list, so the questions return to the same lists and clients.
    const questions = fc.array(fc.tuple(fc.nat(1), fc.nat(1), fc.constantFrom(17, ...permissionBits)))
    await fc.assert(
      fc.property(pairOf(client), pairOf(longAcl), questions, (clients, lists, asked) => {
        for (const [who, which, perms] of asked) {
          const [identities, acl] = [clients[who]!, lists[which]!]
          const answer = decisions.compare(identities, { type: 'JUDGE', acl, perms })
          reached.add([identities.length > 40, acl.length > 40, answer].join())
        }
      }),
      { numRuns: runs(500) },
    )
  }
  t.is(reached.size, 2 * 2 * 2)
})

test.serial(
  'ACL-23, WIRE-85: short lists are compared pair by pair, and long ones are indexed once',
  async (t) => {
    await t.notThrowsAsync(fc.assert(fc.property(listPairs, compareAlgorithms), { numRuns: runs(1500) }))
  },
)

test.serial('ACL-43, ACL-47: IPv6 blocks and distinguished names are read as by the spec', async (t) => {
  const decisions = new Decisions(withTls)
  const reached = new Set<string>()
  await fc.assert(
    fc.property(fc.constantFrom(...addresses), fc.oneof(ipv6Block, distinguishedName), (address, id) => {
      for (const event of [{ type: 'GIVE' }, { type: 'JUDGE', perms: 1 }] as const) {
        const answer = decisions.compare([addressOf(address)], { ...event, acl: [{ perms: 1, id }] })
        reached.add(`${id.scheme} ${answer}`)
      }
    }),
    { numRuns: runs(15_000) },
  )
  t.deepEqual([...reached].sort(), [
    'ip given',
    'ip invalid',
    'ip permitted',
    'ip refused',
    'x509 given',
    'x509 invalid',
    'x509 refused',
  ])
})

test.serial('ACL-44, ACL-60, ACL-61: random programs get the spec’s replies and notifications', async (t) => {
  const withSetups = fc.record({ setup: fc.constantFrom(...setups), commands: programs })
  await assertPrograms(withSetups, ({ setup, commands }) => play(setup, commands), { numRuns: runs(500) })
  t.pass()
})
