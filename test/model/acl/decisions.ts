/** Asks the spec's ACL machine and a server's access control the same question, and compares the answers. */
import assert from 'node:assert/strict'
import { initialTransition, transition } from 'xstate'
import { getShortestPaths } from 'xstate/graph'
import { type AclEvent, aclMachine } from '../../../spec/acl/acl-machine.js'
import { authenticate, fixup, masked } from '../../../spec/acl/acl-model.js'
import { describeIdentity } from '../../../spec/service/serve-requests.js'
import type { AskedAcl, Id } from '../../../spec/vocabulary/index.js'
import { Credentials } from '../../../src/core/acl/credentials.js'
import { describeIdentities } from '../../../src/core/acl/schemes.js'
import { JuteWriter } from '../../../src/core/wire/index.js'
import type { Database } from '../../../src/server/database.js'
import { Bench } from '../../support/bench.js'
import { grants } from '../../support/permissions.js'
import type { TransitionCoverage } from '../support/transition-coverage.js'
import { askedIds, digest, proofs, type Setup, storedIds } from './samples.js'

const entry = (id: AskedAcl['id'], perms = 31): AskedAcl => ({ perms, id })
const auth = { scheme: 'auth', id: '' }
const ann = { scheme: 'digest', id: digest('ann:secret') }

const questions: readonly AclEvent[] = [
  { type: 'JUDGE', acl: [], perms: 1 },
  ...storedIds.flatMap((id) =>
    [2, 17].map((perms): AclEvent => ({ type: 'JUDGE', acl: [{ perms: 5, id }], perms })),
  ),
  ...[
    null,
    [],
    ...askedIds.map((id) => [entry(id)]),
    [entry(ann), entry(auth), entry(ann), entry(auth), entry(ann, 1)],
    [entry({ scheme: 'ip', id: '1.1.1.1' }), entry({ scheme: 'digest', id: '1.1.1.1' })],
    [entry({ scheme: 'ip', id: null }), entry({ scheme: 'world', id: '' })],
    [entry({ scheme: 'world', id: '' }), entry({ scheme: 'ip', id: null })],
  ].map((acl): AclEvent => ({ type: 'GIVE', acl })),
  ...proofs.map(({ scheme, auth }): AclEvent => ({ type: 'PROVE', scheme, auth })),
]

export class Decisions {
  private readonly server: Database

  constructor(
    private readonly setup: Setup,
    private readonly coverage?: TransitionCoverage,
  ) {
    this.server = new Bench(setup.config).core.state
  }

  /** Each question is one path through the machine, from `asked` to an answer. */
  compareAllPaths(identities: readonly Id[]): void {
    const paths = getShortestPaths(aclMachine, {
      input: { settings: this.setup.settings, identities },
      events: ({ status }) => (status === 'active' ? questions : []),
      serializeEvent: (event) => String(questions.indexOf(event)),
      serializeState: ({ value }, event) => `${value} ${questions.indexOf(event!)}`,
    }).filter(({ state }) => state.status === 'done')
    assert.equal(paths.length, questions.length)
    for (const { steps } of paths) this.compare(identities, steps.at(-1)!.event)
  }

  /**
   * @param identities the address first, as on a connection
   * @returns the answer of both
   */
  compare(identities: readonly Id[], event: AclEvent): string {
    const { settings } = this.setup
    const [asked] = initialTransition(aclMachine, { settings, identities })
    const [{ value: answer }] = transition(aclMachine, asked, event)
    // The model computes the effects of the machine's answer.
    const expected = [answer, this.effectOnSpec(identities, event)]
    const question = { settings, identities, event }
    assert.deepEqual({ question, result: this.askServer(identities, event) }, { question, result: expected })
    for (const taken of aclMachine.getTransitionData(asked, event)) this.coverage?.add(taken)
    return answer
  }

  private effectOnSpec(identities: readonly Id[], event: AclEvent): unknown {
    const { settings } = this.setup
    if (event.type === 'JUDGE') return masked(event.acl)
    if (event.type === 'GIVE') return fixup(event.acl, identities, settings)
    return authenticate(event.scheme, event.auth, identities, settings)
  }

  /** @returns the server's answer as a state of the machine, and its effect */
  private askServer(identities: readonly Id[], event: AclEvent): readonly [string, unknown] {
    const { access } = this.server
    if (event.type === 'JUDGE')
      return [
        grants(access, event.acl, event.perms, identities) ? 'permitted' : 'refused',
        access.masked(event.acl),
      ]
    if (event.type === 'GIVE') {
      const acl = access.fixup(event.acl, identities)
      return typeof acl === 'number' ? ['invalid', { err: acl }] : ['given', { acl }]
    }
    const credentials = new Credentials(identities[0]!.id)
    credentials.take(identities.slice(1))
    const proved = this.server.authenticate(event.scheme, event.auth, credentials.identities)
    const isAccepted = credentials.take(proved)
    this.compareSummary(credentials)
    if (!isAccepted) {
      // Earlier requests may still be pending.
      assert.deepEqual(credentials.identities, identities)
      return ['refused', undefined]
    }
    const isSuper = proved!.some(({ scheme }) => scheme === 'super')
    return [isSuper ? 'provedSuper' : 'proved', credentials.identities]
  }

  /** The limits of a connection count its identities and their bytes, and `whoAmI` lists their users (SERVICE-38). */
  private compareSummary({ identities, count, bytes }: Credentials): void {
    const writer = new JuteWriter()
    for (const { scheme, id } of identities) for (const text of [scheme, id]) writer.string(text)
    assert.deepEqual(
      [count, bytes, describeIdentities(identities, this.server.access.schemes)],
      [identities.length, writer.take().length, identities.map(describeIdentity)],
    )
  }
}
