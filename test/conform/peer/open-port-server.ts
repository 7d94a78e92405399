/**
 * A correct server whose quorum port is always open. While it looks for a leader, it closes learners' connections (`closes`) or lets them
 * wait until it leads (`waits`); BROADCAST-65 allows both. While it follows, it closes them.
 */
import { main as serve } from '../../../src/cli/serve/serve-command.js'
import { Election } from '../../../src/core/election/election.js'
import type { Link, LinkListener, PeerPort } from '../../../src/base/platform/peer-network.js'
import { SocketPeerNetwork } from '../../../src/server/io/peers/socket-peer-network.js'
import { EnsembleServer } from '../../../src/server/ensemble/ensemble-server.js'
import type { EnsembleOptions } from '../../../src/server/ensemble/ensemble-options.js'

const [habit, ...args] = process.argv.slice(2)
const { listen } = SocketPeerNetwork.prototype
const { look, learn } = EnsembleServer.prototype

/** A learner's connection, whose bytes wait for the leader's role. */
class Guest implements LinkListener {
  private target: LinkListener | undefined
  private readonly early: Buffer[] = []

  constructor(readonly link: Link) {}

  admit(accept: (link: Link) => LinkListener): void {
    this.target = accept(this.link)
    for (const bytes of this.early) this.target.received(bytes)
  }

  received(bytes: Buffer): void {
    if (this.target === undefined) this.early.push(bytes)
    else this.target.received(bytes)
  }

  drained(): void {
    this.target?.drained()
  }

  ended(why?: string): void {
    guests.delete(this)
    this.target?.ended(why)
  }
}

const guests = new Set<Guest>()
let port: number | undefined
let isLooking = false
/** Set while the server leads. */
let accept: ((link: Link) => LinkListener) | undefined

function dismissAll(): void {
  for (const { link } of guests) link.close()
}

function arrive(link: Link): LinkListener {
  const guest = new Guest(link)
  guests.add(guest)
  if (accept !== undefined) guest.admit(accept)
  else if (!isLooking || habit === 'closes') link.close()
  return guest
}

SocketPeerNetwork.prototype.listen = function (at, use): Promise<PeerPort> {
  if (at.port !== port) return listen.call(this, at, use)
  accept = use
  const waiting = [...guests]
  // The role begins to lead once its port is open.
  setImmediate(() => {
    for (const guest of waiting) if (guests.has(guest)) guest.admit(use)
  })
  const close = (): Promise<void> => {
    accept = undefined
    dismissAll()
    return Promise.resolve()
  }
  return Promise.resolve({ close })
}

EnsembleServer.prototype.look = function () {
  const { sid, configuration } = (this as unknown as { options: EnsembleOptions }).options
  const [at] = configuration.memberOf(sid)!.quorum
  if (port === undefined) void listen.call(new SocketPeerNetwork(), at!, arrive)
  port = at!.port
  isLooking = true
  look.call(this)
}

EnsembleServer.prototype.learn = function () {
  isLooking = false
  dismissAll()
  learn.call(this)
}

// Always the whole wait of an election, so that learners arrive during it (ELECTION-49 is optional).
Reflect.set(Election.prototype, 'settleEarly', () => {})

process.exitCode = await serve(args)
