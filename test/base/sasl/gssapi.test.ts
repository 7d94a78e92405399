/** GSSAPI over contexts that only mark what they protect. `test/interop/sasl.test.ts` has real ones. */
// runner: computes
import test from 'ava'
import { type GssContext, GssapiClient, GssapiServer } from '../../../src/base/sasl/gssapi.js'

/** Establishes after the other side's token; `answers` is what it says then. */
const context = (answers: string): GssContext => ({
  establish: async (token) => ({
    token: Buffer.from(answers),
    isComplete: token.length > 0 || answers === '',
  }),
  clientName: () => 'ann@HERE',
  wrap: (message) => Buffer.concat([Buffer.from('!'), message]),
  unwrap: (message) => message.subarray(1),
})
const nothing = new Uint8Array(0)

test('AUTHENTICATION-31: both sides agree that later messages are not protected', async (t) => {
  const [client, server] = [new GssapiClient(context('ticket')), new GssapiServer(context('welcome'))]
  const ticket = await client.step(nothing)
  const welcome = await server.step(ticket.token!)
  t.is(Buffer.from(welcome.token!).toString(), 'welcome')
  await client.step(welcome.token!)
  const offer = await server.step(nothing)
  t.deepEqual([...offer.token!], [33, 1, 0, 0, 0])
  const choice = await client.step(offer.token!)
  t.is(choice.identity, 'ann@HERE')
  t.deepEqual(await server.step(choice.token!), { token: null, identity: 'ann@HERE' })
  await t.throwsAsync(async () => server.step(choice.token!), {
    message: 'the SASL exchange has already ended',
  })
})

test('AUTHENTICATION-31: a side that wants protected messages is refused', async (t) => {
  const server = new GssapiServer(context(''))
  await server.step(Buffer.from('ticket'))
  await t.throwsAsync(async () => server.step(Buffer.of(33, 4, 0, 0, 0)), { message: /layer 4/ })
  const client = new GssapiClient(context(''))
  await client.step(nothing)
  await t.throwsAsync(async () => client.step(Buffer.of(33, 6, 0, 0, 0)), { message: /layers 6/ })
})

test('AUTHENTICATION-33: a Kerberos user who asks to act as somebody else stays the same user', async (t) => {
  const server = new GssapiServer(context(''))
  await server.step(Buffer.from('ticket'))
  t.is((await server.step(Buffer.from('!\x01\0\0\0super'))).identity, 'ann@HERE')
})
