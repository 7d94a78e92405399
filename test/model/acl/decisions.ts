/** Asks the spec's ACL machine and a server's access control the same question, and compares the answers. */
import assert from 'node:assert/strict'
import { initialTransition, transition } from 'xstate'
import { getShortestPaths } from 'xstate/graph'
import { type AclEvent, aclMachine } from '../../../spec/acl/acl-machine.js'
import { authenticate, fixup, masked } from '../../../spec/acl/acl-model.js'
import type { AskedAcl, Id } from '../../../spec/vocabulary/index.js'
import { Credentials } from '../../../src/core/acl/credentials.js'
import type { Database } from '../../../src/server/database.js'
import { Bench } from '../../support/bench.js'
import { grants } from '../../support/permissions.js'
import type { TransitionCoverage } from '../support/transition-coverage.js'
import { askedIds, digest, proofs, type Setup, validIds } from './samples.js'

const entry = (id: AskedAcl['id'], perms = 31): AskedAcl => ({ perms, id })
const auth = { scheme: 'auth', id: '' }
const ann = { scheme: 'digest', id: digest('ann:secret') }

const questions: readonly AclEvent[] = [
  { type: 'JUDGE', acl: [], perms: 1 },
  // A list from another server's data may have ids that this server wouldn't accept.
  ...[...validIds, { scheme: 'ip', id: '1.2.3/8' }, { scheme: 'unknown', id: 'ann' }].flatMap((id) =>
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
    if (!credentials.take(proved)) return ['refused', undefined]
    const isSuper = proved!.some(({ scheme }) => scheme === 'super')
    return [isSuper ? 'provedSuper' : 'proved', credentials.identities]
  }
}
