/**
 * The state of the abstract Zab with changing members (PROOF-70 to PROOF-73). It shares `accepted`, `left`, `disk`, `started` and
 * `history` with `zab-steps.ts`.
 */
import {
  and,
  before,
  Config,
  Epoch,
  epochOf,
  field,
  type Formula,
  Offer,
  or,
  Quorum,
  relation,
  same,
  Server,
  type Term,
  upTo,
  zero,
  Zxid,
} from './logic.js'
import { accepted, disk, history, left, started } from './zab-steps.js'

export { accepted, disk, history, left, started }

/** PROOF-71: the epoch 0 has committed one item, the origin, which activates the first configuration. */
export const [epochZero, origin, firstConfig] = [zero(Epoch), zero(Zxid), zero(Config)]

export const quorumOf = relation('quorumOf', [Config, Quorum], '$2 is a quorum of $1')

// A server. `seen` is its pending configuration, or else its active one.
export const current = field('current', Server, Epoch)
export const active = field('active', Server, Config)
export const seen = field('seen', Server, Config)
/** The committed item to whose configuration the server has last skipped. */
export const skipped = field('skipped', Server, Zxid)

// An offer is a server that wants to lead, as it was when it chose its epoch.
export const offered = relation('offered', [Offer], '$1 was made')
export const offerEpoch = field('offerEpoch', Offer, Epoch)
export const offerCurrent = field('offerCurrent', Offer, Epoch)
export const offerDisk = relation('offerDisk', [Offer, Zxid], '$1 has $2 on disk')
export const offerLast = field('offerLast', Offer, Zxid)
export const offerActive = field('offerActive', Offer, Config)
export const offerSeen = field('offerSeen', Offer, Config)
export const promised = relation('promised', [Offer, Server], '$1 has the promise of $2')
export const vouched = relation('vouched', [Offer, Server], '$1 has the promise of $2, which was not ahead')
export const leads = relation('leads', [Offer], '$1 has ended discovery')

// An epoch, with its leader's configurations at the end of discovery and now.
export const established = relation('established', [Epoch], '$1 has committed an item')
export const startActive = field('startActive', Epoch, Config)
export const startSeen = field('startSeen', Epoch, Config)
export const nowActive = field('nowActive', Epoch, Config)
export const nowSeen = field('nowSeen', Epoch, Config)

// An item is a write, a reconfig or an epoch's opening. Its leader had `oldConfig` active, and had seen `newConfig`.
export const item = relation('item', [Zxid], '$1 was proposed')
export const opening = relation('opening', [Zxid], '$1 stands for NEWLEADER')
export const oldConfig = field('oldConfig', Zxid, Config)
export const newConfig = field('newConfig', Zxid, Config)
export const acked = relation('acked', [Server, Zxid], '$1 has acknowledged $2')
export const counted = relation('counted', [Zxid, Server], 'the commit of $1 has counted $2')
export const committed = relation('committed', [Zxid], '$1 is committed')

// Ghost variables. Only lemmas and other ghosts read them.
export const passed = relation('passed', [Epoch], 'an epoch after $1 has started')
export const dropped = relation('dropped', [Epoch, Zxid], 'an epoch after $1 has started without $2')
export const forgotten = relation(
  'forgotten',
  [Epoch, Config],
  'an epoch after $1 has started without knowing $2',
)
export const backed = relation('backed', [Epoch, Server], '$1 has started with the promise of $2')
export const offerSkipped = field('offerSkipped', Offer, Zxid)
export const firstItem = field('firstItem', Epoch, Zxid)
export const lastItem = field('lastItem', Epoch, Zxid)
// A cause is the committed item that activated `active`, `offerActive`, `nowActive` or `oldConfig`.
export const cause = field('cause', Server, Zxid)
export const offerCause = field('offerCause', Offer, Zxid)
export const nowCause = field('nowCause', Epoch, Zxid)
export const oldCause = field('oldCause', Zxid, Zxid)

const ghostRelations = [passed, dropped, forgotten, backed]
const ghostFields = [offerSkipped, firstItem, lastItem, cause, offerCause, nowCause, oldCause]
export const ghosts = [...ghostRelations, ...ghostFields].map(({ id }) => id)
export const relations = [
  [quorumOf, accepted, left, disk],
  [offered, offerDisk, promised, vouched, leads],
  [started, established, history],
  [item, opening, acked, counted, committed],
  ghostRelations,
].flat()
export const fields = [
  [current, active, seen, skipped],
  [offerEpoch, offerCurrent, offerLast, offerActive, offerSeen],
  [startActive, startSeen, nowActive, nowSeen, oldConfig, newConfig],
  ghostFields,
].flat()

/** PROOF-72: a server has gone beyond all configurations up to its active one, or up to one that it has skipped to. */
export const knowsUpTo = (n: Term<'Server'>, c: Term<'Config'>): Formula =>
  or(upTo(c, active(n)), upTo(c, newConfig(skipped(n))))
export const knows = (n: Term<'Server'>, c: Term<'Config'>): Formula => or(knowsUpTo(n, c), same(c, seen(n)))
export const offerKnows = (o: Term<'Offer'>, c: Term<'Config'>): Formula =>
  or(upTo(c, offerActive(o)), same(c, offerSeen(o)))
export const startKnows = (e: Term<'Epoch'>, c: Term<'Config'>): Formula =>
  or(upTo(c, startActive(e)), same(c, startSeen(e)))

export const isOf = (e: Term<'Epoch'>, z: Term<'Zxid'>): Formula => same(epochOf(z), e)
/** The epoch began with this write. */
export const inherited = (e: Term<'Epoch'>, z: Term<'Zxid'>): Formula =>
  and(history(e, z), before(epochOf(z), e))
/** A commit of the item z commits the write y. */
export const includes = (z: Term<'Zxid'>, y: Term<'Zxid'>): Formula => and(upTo(y, z), history(epochOf(z), y))
