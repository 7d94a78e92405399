/** Servers whose list of the ensemble is newer than the others': how an ensemble grows, and how a server moves, without a pause. */
import test from 'ava'
import { freePorts } from '../../src/base/io/free-ports.js'
import { isApacheInstalled } from './apache.js'
import { MixedEnsemble } from './mixed-ensemble.js'
import { skipMissing } from '../support/skips.js'

const title =
  'ELECTION-62, ELECTION-70, BROADCAST-68: servers that nobody has in the list yet follow, and one that has moved is back at once'

if (!isApacheInstalled) skipMissing(title, 'zookeeper')
else
  test(title, async (t) => {
    t.timeout(180_000)
    const ensemble = await MixedEnsemble.of(['apache', 'zoospec', 'zoospec', 'apache', 'zoospec'])
    t.teardown(() => ensemble.stop())
    const begun = performance.now()
    const log = (what: string) => t.log(`${Math.round(performance.now() - begun)} ms: ${what}`)
    const list = [1, 2, 3]
    for (const sid of list) ensemble.start(sid, { list })
    const leader = await ensemble.untilServing(...list)
    t.not(leader, 1)
    log('three serve')
    for (const sid of [4, 5]) ensemble.start(sid)
    await ensemble.untilServing(...ensemble.sids)
    log('so do two more, which are in no list but their own')
    t.is(await ensemble.mode(4), 'follower')
    await ensemble.kill(1)
    const [client = 0, quorum = 0, election = 0] = await freePorts(3)
    ensemble.start(1, { list, own: { client, quorum, election } })
    t.is(await ensemble.untilServing(1, 2, 3), leader)
    log('server 1 is back on other ports than the others know')
  })
