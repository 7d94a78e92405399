// runner: computes
import test from 'ava'
import { ofEnsemble, principalsOf } from '../../../../src/server/io/peers/peer-mechanisms.js'

test('AUTHENTICATION-68: _HOST stands for the other server’s names, in lower case', (t) => {
  const cases: [configured: string, own: string, expected: string[]][] = [
    ['zkquorum/_HOST', 'learner/zk2@HERE', ['zkquorum/zk1.test@HERE', 'zkquorum/::1@HERE']],
    ['zkquorum/_HOST@THERE', 'learner/zk2@HERE', ['zkquorum/zk1.test@THERE', 'zkquorum/::1@THERE']],
    ['zkquorum/_HOST', 'learner/zk2', ['zkquorum/zk1.test', 'zkquorum/::1']], // the library knows the realm
    ['zkquorum/all', 'learner/zk2@HERE', ['zkquorum/all@HERE']],
  ]
  for (const [configured, own, expected] of cases)
    t.deepEqual(principalsOf(configured, own)(['ZK1.test', '::1', 'zk1.TEST']), expected, configured)
})

test('AUTHENTICATION-68: only hosts of the ensemble are let in, in upper or lower case', (t) => {
  for (const principal of ['learner/zk1@HERE', 'zkquorum/ZK2@HERE'])
    t.is(ofEnsemble(principal, ['ZK1', 'zk2']), principal)
  for (const principal of ['learner/zk3@HERE', 'zk1@HERE', 'learner/zk1/x@HERE'])
    t.throws(() => ofEnsemble(principal, ['ZK1', 'zk2']), { name: 'SaslError', message: /is no server of/ })
})
