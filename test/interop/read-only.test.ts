/** kazoo, told `read_only=True`, reads from the one server that is left of an ensemble, and goes on when there are two. */
import { spawn } from 'node:child_process'
import { resolve } from 'node:path'
import test from 'ava'
import { MixedEnsemble } from './mixed-ensemble.js'
import { python } from './stock.js'
import { skipMissing } from '../support/skips.js'

if (python === undefined) {
  skipMissing('kazoo', 'kazoo')
} else {
  test('SERVICE-80: kazoo reads while there is no quorum, and writes when there is one', async (t) => {
    const ensemble = await MixedEnsemble.of(['zoospec', 'zoospec', 'zoospec'], ['readonlymode.enabled=true'])
    t.teardown(() => ensemble.stop())
    ensemble.start(1)
    const hosts = [1, 2].map((sid) => `127.0.0.1:${ensemble.clientPort(sid)}`).join()
    const child = spawn(python!, [resolve('test/interop/kazoo_read_only.py'), hosts])
    t.teardown(() => child.kill())
    let [output, complaints] = ['', '']
    child.stderr.on('data', (bytes: Buffer) => (complaints += bytes.toString()))
    child.stdout.on('data', (bytes: Buffer) => {
      output += bytes.toString()
      if (output === 'reads\n') ensemble.start(2)
    })
    const code = await new Promise((done) => child.once('close', done))
    t.is(code, 0, complaints)
    t.is(output, 'reads\nok\n')
  })
}
