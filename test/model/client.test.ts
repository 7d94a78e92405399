/** The client and the spec's, on random walks: the same states, sessions, requests and reports. */
// runner: computes
import test from 'ava'
import { clientMachine, type ClientEvents, newClient } from '../../spec/client/client-machine.js'
import { ErrorCode } from '../../spec/vocabulary/index.js'
import { compilePure, type PureState } from '../../src/core/machine/compile-pure.js'
import { Random } from '../../src/base/random/random.js'
import { ScriptedServer } from '../client/scripted-server.js'

const machine = compilePure(clientMachine)
type State = PureState<typeof newClient>

/** The spec's actions that others notice, by their names in the server's log. */
const noticed: Readonly<Record<string, string>> = { greet: 'open', reportEnd: 'expired', failAll: 'closed' }

/** What the client has sent for itself. */
const own = new Set(['ping', 'closeSession', 'setWatches2'])

/** The client with its server, and what the application has asked and heard. */
class Application {
  readonly server = new ScriptedServer()
  private readonly asked: ReturnType<ScriptedServer['ask']>[] = []
  private readonly cancelled: string[] = []

  ask(isWrite: boolean): void {
    const path = `/${this.asked.length + 1}`
    this.asked.push(
      this.server.ask(isWrite ? { op: 'delete', path, version: -1 } : { op: 'exists', path, watch: false }),
    )
  }

  cancel(number: number): void {
    if (this.server.client.cancel(this.asked[number - 1]!)) this.cancelled.push(`${number} none`)
  }

  get count(): number {
    return this.asked.length
  }

  /** `3 unknown` */
  get outcomes(): readonly string[] {
    const told = this.server.log.flatMap((line) => {
      const [, number, outcome] = /^\w+ \/(\d+): .*?(\w+)$/.exec(line) ?? []
      return number === undefined ? [] : [`${number} ${outcome === 'ok' ? 'answered' : outcome}`]
    })
    return [...told, ...this.cancelled].sort()
  }

  /** The requests that the server has received on this connection, without answers. */
  get unanswered(): readonly { readonly xid: number; readonly number: number }[] {
    return this.server.requests.flatMap(({ xid, request }) =>
      own.has(request.op) || !('path' in request) ? [] : [{ xid, number: Number(request.path.slice(1)) }],
    )
  }

  answer(): void {
    const { xid } = this.unanswered[0]!
    this.server.requests.splice(
      this.server.requests.findIndex((request) => request.xid === xid),
      1,
    )
    this.server.fail(xid, ErrorCode.NoNode)
  }
}

type Possible = readonly [ClientEvents, () => void]

/** What can happen in each state, at the spec's client and at the application or the server. */
function possibleIn({ value, context }: State, application: Application): readonly Possible[] {
  const { server, count } = application
  const welcome = (session: number, isReadOnly = false): Possible => [
    { type: 'WELCOME', session, isReadOnly },
    () => server.welcome(BigInt(session), 6000, isReadOnly),
  ]
  const ask = (isWrite: boolean): Possible => [
    { type: 'ASK', request: { number: count + 1, isWrite } },
    () => application.ask(isWrite),
  ]
  const cancel: readonly Possible[] = [1, count].map((number) => [
    { type: 'CANCEL', number },
    () => void (number > 0 && application.cancel(number)),
  ])
  const lost: Possible = [{ type: 'LOST' }, () => server.client.lost()]
  const silent: Possible = [{ type: 'LOST' }, () => server.passUntil('close')]
  const resumed: Possible = [{ type: 'RESUMED' }, () => server.resume()]
  const refused: Possible = [{ type: 'IDENTITY_REFUSED' }, () => server.refuseIdentity()]
  const close: Possible = [{ type: 'CLOSE' }, () => server.client.close()]
  const answer: readonly Possible[] =
    context.sent.length === 0 ? [] : [[{ type: 'ANSWER', zxid: 1 }, () => application.answer()]]
  const always = [ask(true), ask(false), ...cancel, ...answer]
  const here: Readonly<Record<string, readonly Possible[]>> = {
    waiting: [[{ type: 'ATTEMPT' }, () => server.passUntil('open')], close],
    greeting: [
      welcome(context.session === 0 ? 5 : context.session),
      welcome(context.session + 1),
      welcome(9, true),
      [{ type: 'REFUSED' }, () => server.welcome(0n, 0)],
      lost,
      silent,
      close,
    ],
    readOnly: [refused, resumed, lost, silent, close],
    connected: [refused, resumed, lost, silent, close],
    closing: [
      ...(answer.length > 0 ? [] : [[{ type: 'ENDED' }, () => server.answerClosing()] as const]),
      refused,
      lost,
    ],
  }
  return [...always, ...here[value]!]
}

test('on random walks the client has the state, the requests and the reports of the spec’s', (t) => {
  const taken = new Set<string>()
  for (let seed = 1; seed <= 1000; seed++) {
    const random = new Random(seed)
    const application = new Application()
    const { server } = application
    const log = ['open']
    server.client.start()
    let state: State = { value: 'greeting', context: newClient }
    const walk = ['ATTEMPT']
    while (!machine.isFinal(state.value) && walk.length < 40) {
      const possible = possibleIn(state, application)
      // Closing ends a walk, so it comes seldom.
      const [event, happens] = possible[random.below(possible.length - (random.below(4) === 0 ? 0 : 1))]!
      walk.push(event.type)
      happens()
      const events: ClientEvents[] = [event]
      for (const each of events) {
        const step = machine.step(state.value, state.context, each)!
        for (const action of step.transition.actions) if (action in noticed) log.push(noticed[action]!)
        taken.add(`${state.value} ${each.type}`)
        state = step
        // The client reports at once, and waits for no one.
        if (state.value === 'expired') events.push({ type: 'REPORTED' })
      }
      if (state.value === 'waiting') server.requests.length = 0
      const about = `seed ${seed}: ${walk.join(' ')}`
      t.deepEqual(
        server.log.filter((line) => Object.values(noticed).includes(line)),
        log,
        about,
      )
      const { session, zxid, sent, outcomes } = state.context
      t.is(server.client.session.id, BigInt(session), about)
      t.is(server.client.isConnected, state.value === 'connected', about)
      t.is(server.client.isClosed, machine.isFinal(state.value), about)
      t.deepEqual(
        application.outcomes,
        Object.entries(outcomes)
          .map(([number, outcome]) => `${number} ${outcome}`)
          .sort(),
        about,
      )
      if (machine.isFinal(state.value)) break
      t.deepEqual(
        application.unanswered.map(({ number }) => number),
        sent.map(({ number }) => number),
        about,
      )
      if (event.type === 'WELCOME') t.is(server.greetings.at(-1)!.lastZxidSeen, BigInt(zxid), about)
    }
  }
  t.is(taken.size, 31, [...taken].sort().join(', '))
})
