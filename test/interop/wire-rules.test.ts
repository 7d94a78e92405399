/**
 * The wire's rules by bytes, on this server and, where it is installed, on Apache ZooKeeper: what is sent, and what must
 * come back. Frames are written by hand here, not by the code that is under test.
 */
import test from 'ava'
import { passwordOf } from '../../spec/session/password.js'
import { isApacheInstalled, startApache } from './apache.js'
import { exchangesBelow } from '../../src/conform/suite/bytes/byte-cases.js'
import { runExchange } from '../../src/conform/suite/bytes/run-exchange.js'
import { startTemporary, type TemporaryServer } from '../support/server.js'
import { ask, buffer, headerOf, hello, int, talk } from './bytes.js'
import { skipMissing } from '../support/skips.js'

/** The rules whose destructive exchanges Apache survives. */
const survived = new Set(['ACL-45,ACL-40', 'SESSION-19', 'WATCHER-66', 'WIRE-11', 'WIRE-40'])

const ours = () => startTemporary({ config: { maxClientCnxns: 0, extendedTypes: true } })

function rules(name: string, start: () => Promise<TemporaryServer>): void {
  const running = start()
  test.after.always(async () => (await running).stop())

  for (const exchange of exchangesBelow('')) {
    const { rule, title, isOursAlone, zxids, isDestructive } = exchange
    const mayHarm = isDestructive === true && !survived.has(rule.replaceAll(' ', ''))
    if ((isOursAlone === true || mayHarm) && name !== 'zoospec') continue
    // The tests count zxids, so the serial ones run first, one by one.
    const run = zxids === undefined ? test : test.serial
    run(`${rule}: ${title}, on ${name}`, async (t) => {
      const { port } = await running
      const address = { host: '127.0.0.1', port }
      const { wrong, transcript } = await runExchange(address, exchange, 60_000)
      t.is(wrong, undefined, transcript.join('\n'))
    })
  }

  test(`SESSION-14: the password in the handshake’s answer follows from the id only with Apache, on ${name}`, async (t) => {
    const [answer] = (await talk((await running).port, [hello({ passwd: null })], 1)).frames
    const id = answer!.readBigInt64BE(8)
    t.is(answer!.subarray(20, 36).equals(passwordOf(id)), name !== 'zoospec')
    t.is(id >> 56n, 1n)
  })

  test.serial(`TREE-12: the empty path has one znode more below it than the root, on ${name}`, async (t) => {
    const { port } = await running
    const { frames } = await talk(port, [hello(), ask(1, 104, buffer('/')), ask(2, 104, buffer(''))], 3)
    const [root, empty] = frames
      .slice(1)
      .map((reply) => Buffer.from(headerOf(reply).body, 'hex').readInt32BE(0))
    t.true(root! >= 3)
    t.is(empty, root! + 1)
  })

  test(`SERVICE-38: whoAmI tells the address and what was proved, in any order, on ${name}`, async (t) => {
    const { port } = await running
    const prove = (xid: number, auth: string): Buffer => ask(xid, 100, int(0), buffer('digest'), buffer(auth))
    const { frames } = await talk(port, [hello(), prove(1, 'u:p'), prove(2, 'a:q'), ask(5, 107)], 4)
    const { body, err } = frames
      .slice(1)
      .map(headerOf)
      .find(({ xid }) => xid === 5)!
    t.is(err, 0)
    t.true(body.startsWith(int(3).toString('hex')))
    const infos = [
      ['ip', '127.0.0.1'],
      ['digest', 'u'],
      ['digest', 'a'],
    ].map((info) => info.map((text) => buffer(text).toString('hex')).join(''))
    t.is(body.length, 8 + infos.join('').length)
    for (const info of infos) t.true(body.includes(info))
  })
}

rules('zoospec', ours)
if (isApacheInstalled)
  rules('Apache ZooKeeper', () => startApache(undefined, ['maxClientCnxns=0', 'extendedTypesEnabled=true']))
else skipMissing('WIRE-16 on Apache ZooKeeper', 'zookeeper')
