/** Clients that share the leases of a semaphore on a server. */
import test from 'ava'
import { connect } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'

test('SEMAPHORE-11, SEMAPHORE-12, SEMAPHORE-20: two clients have a lease, and the third waits for one', async (t) => {
  await using server = await startServer()
  const [one, two, three] = await Promise.all([1, 2, 3].map(() => connect(server.address)))
  const [first, second] = [await one!.semaphore('/downloads', 2), await two!.semaphore('/downloads', 2)]
  t.true(first.isHeld && second.isHeld)
  let hasLease = false
  const third = three!.semaphore('/downloads', 2).then((lease) => {
    hasLease = true
    return lease
  })
  while ((await one!.getChildren('/downloads/leases')).children.length < 3);
  t.false(hasLease)
  await first.release()
  t.true((await third).isHeld)
  await Promise.all([second.release(), (await third).release()])
  t.deepEqual((await one!.getChildren('/downloads/leases')).children, [])
  await Promise.all([one!, two!, three!].map((client) => client.close()))
})

test('a number of leases that makes no sense is refused', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  for (const leases of [0, -1, 1.5, Number.NaN])
    await t.throwsAsync(client.semaphore('/downloads', leases), { message: /a whole number from 1, not/ })
})
