/** The chapters show what their texts say: the machines decide, so a change of the rules may break a story. */
// runner: computes, large
import test from 'ava'
import { exploreAlone } from '../../../src/check/engine/explore-alone.js'
import { builtInModels } from '../../../src/check/models/built-in-models.js'
import { chapters } from '../../../src/site/animation/chapters/index.js'
import { counterexampleStory } from '../../../src/site/animation/opened/counterexample-story.js'
import type { Frame, Picture } from '../../../src/site/animation/picture.js'

const told = (id: string) => {
  const { maker, scenes } = chapters.find((each) => each.id === id)!.tell()
  const { frames } = maker.animation
  const endOf = (scene: number): Picture =>
    frames.findLast(({ at }) => at <= (scenes[scene + 1]?.from ?? maker.end))!.picture
  const textsOf = (scene: number): string =>
    frames
      .filter(({ at }) => at > scenes[scene]!.from && at <= (scenes[scene + 1]?.from ?? maker.end))
      .map(({ text }: Frame) => text)
      .join('\n')
  return { endOf, textsOf }
}
const roles = ({ servers }: Picture): string => servers.map(({ role }) => role).join()
const logs = ({ servers }: Picture): string =>
  servers.map(({ log }) => log.map(({ write }) => write).join('')).join()

test('an election: two of three elect the larger, and a third one follows', (t) => {
  const { endOf } = told('election')
  t.regex(roles(endOf(0)), /leading,down$/)
  t.true(endOf(1).servers[1]!.isServing)
  t.is(roles(endOf(2)), 'following,leading,following')
})

test('a write: it is committed when a quorum has it on disk, with one server down, too', (t) => {
  const { endOf, textsOf } = told('write')
  t.is(logs(endOf(0)), '1,1,1')
  t.regex(textsOf(0), /forwards it to the leader[^]*only now acknowledges it[^]*and commits it/)
  t.deepEqual(endOf(1).committed, ['1', '2'])
  t.is(endOf(1).servers[1]!.role, 'down')
  t.deepEqual(
    endOf(1).clients.map(({ mood }) => mood),
    ['done', 'done'],
  )
})

test('the leader fails: server 4 leads, then nobody, then somebody again', (t) => {
  const { endOf } = told('leader-fails')
  t.is(roles(endOf(0)), 'following,following,following,leading,looking')
  t.is(roles(endOf(1)), 'following,following,leading,down,looking')
  t.false(endOf(2).servers.some(({ isServing }) => isServing))
  t.true(endOf(3).servers.some(({ isServing }) => isServing))
})

test('the better vote: of the zxids 9, 8 and 8 that are left, the smallest server has the 9, and leads', (t) => {
  const { endOf, textsOf } = told('better-vote')
  const lengths = ({ servers }: Picture): string => servers.map(({ log }) => log.length).join()
  t.regex(textsOf(0), /^Server 2 crashes/)
  t.is(lengths(endOf(0)), '9,9,9,8,8')
  t.is(endOf(0).committed.length, 9)
  t.deepEqual(
    endOf(0).servers.map(({ vote }) => vote),
    [null, null, '3', '4', '5'],
  )
  t.is(new Set(endOf(0).servers.map(({ epoch }) => epoch)).size, 1)
  t.regex(textsOf(1), /Server 4 now votes for server 3 as well: server 3 has later writes/)
  t.is(roles(endOf(2)), 'down,down,leading,following,following')
  t.is(lengths(endOf(2)), '9,9,9,9,9')
})

test('ACLs: a list counts for its own znode, and for deleting its children', (t) => {
  const { endOf } = told('acl')
  const tree = (scene: number) => endOf(scene).tree!.map(({ path, data, acl }) => `${path}=${data} ${acl}`)
  const app = '/app=1 alice cdrwa, anyone r'
  const job = '/app/job=2 anyone cdrwa'
  t.deepEqual([0, 1, 2, 3, 4].map(tree), [[app], [app], [app, job], [app, job], [app]])
  t.deepEqual(
    [1, 3].map((scene) => endOf(scene).clients[1]!.says),
    ['NoAuth', 'NoAuth'],
  )
})

test('catching up: by DIFF, by TRUNC, by SNAP', (t) => {
  const { endOf, textsOf } = told('catching-up')
  t.regex(textsOf(1), /gets only the writes that it lacks/)
  t.is(logs(endOf(2)), '12,12,123')
  t.is(logs(endOf(3)), '12,12,12')
  t.is(logs(endOf(4)), '125,124,125')
  t.regex(textsOf(5), /copy of all data/)
  t.is(logs(endOf(5)), '125,125,125')
})

test('sessions: the ephemeral survives a connection, not its session', (t) => {
  const { endOf } = told('session')
  const owners = (scene: number) => endOf(scene).tree!.map(({ path, owner }) => `${path} ${owner}`)
  t.deepEqual([0, 1, 2, 3].map(owners), [['/lock A'], ['/lock A'], [], ['/lock B']])
  t.is(endOf(1).clients[0]!.server, 1)
  t.is(endOf(3).clients[0]!.says, 'session expired')
})

test('watches: one notification, and the newest value', (t) => {
  const { endOf, textsOf } = told('watch')
  t.deepEqual(endOf(0).clients[1]!.watches, ['/config'])
  t.regex(textsOf(1), /is notified that \/config has changed/)
  t.deepEqual(endOf(1).clients[1]!.watches, [])
  t.notRegex(textsOf(2), /notified/)
  t.regex(textsOf(3), /reads “red”/)
})

test('versions: the second write is refused', (t) => {
  const { endOf } = told('versions')
  t.is(endOf(1).clients[1]!.says, 'BadVersion')
  t.is(endOf(2).tree![0]!.data, '7')
})

test('a lost write: the client was told that it is done, and no server has it', (t) => {
  const { endOf } = told('lost-write')
  t.is(endOf(0).clients[0]!.mood, 'done')
  t.deepEqual(endOf(0).committed, ['1', '2'])
  t.is(logs(endOf(3)), '1,1,1')
})

test('two holders: the shortest way that the checker finds, and only one of them can write', async (t) => {
  const { endOf, textsOf } = told('two-holders')
  const beliefs = ({ clients }: Picture): string => clients.map(({ says }) => says).join()
  t.is(beliefs(endOf(0)), 'I hold the lock,')
  t.is(endOf(1).clients[0]!.sessionLeft, null)
  t.is(beliefs(endOf(2)), 'I hold the lock,I hold the lock')
  t.is(endOf(3).tree!.find(({ path }) => path === '/report')!.data, '2')
  t.is(beliefs(endOf(3)), ',I hold the lock')

  const lock = builtInModels.find(({ name }) => name === 'lock')!
  const usual = Object.entries(lock.bounds).map(([bound, { default: value }]) => [bound, value])
  const request = { model: 'lock', bounds: { ...Object.fromEntries(usual), alone: true } }
  const page = { request, maxStates: 10_000, now: () => performance.now(), onProgress: () => {} }
  const { found } = await exploreAlone(lock.make(request.bounds, undefined), page)
  const { maker } = counterexampleStory(found!)!
  const texts = maker.animation.frames.slice(1).map(({ text }) => text)
  // The chapter also says what each step leads to.
  const chapter = [0, 1, 2].map(textsOf).join('\n').split('\n')
  t.is(chapter.length, texts.length)
  t.true(chapter.every((text, at) => text.startsWith(texts[at]!)))
})
