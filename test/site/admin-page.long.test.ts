/** The page of a running server in a browser: drawn live, usable by everybody, and what clients wrote stays text. */
import { openAcl } from '../../spec/vocabulary/index.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { adminFor } from '../support/admin.js'
import { serveFor } from '../support/server.js'
import { readerTests } from './reader.js'

const declare = readerTests()

declare(
  'the page of a running server shows its requests, and paths as text',
  async (t, { page, complaints, barriers }) => {
    const { server, port: clientPort } = await serveFor(t)
    const port = await adminFor(t, server)
    const client = await connectClient({ port: clientPort, timeOut: 8000 })
    const path = '/<img src=x onerror=alert(1)>'
    await client.request({ op: 'create', path, data: null, acl: openAcl, flags: 0 })
    await client.request({ op: 'exists', path, watch: true })
    await page.goto(`http://127.0.0.1:${port}/`)
    await page.getByRole('heading', { name: 'The server works' }).waitFor()
    await page.getByRole('cell', { name: path }).first().waitFor()
    t.is(await page.locator('img').count(), 0)
    t.deepEqual(complaints(), [])
    t.deepEqual(await barriers(), [])
    await page.setViewportSize({ width: 390, height: 844 })
    t.true(await page.evaluate('document.documentElement.scrollWidth <= innerWidth'))
    await client.close()
  },
)

declare('the page says since when its server does not answer', async (t, { page }) => {
  const { server } = await serveFor(t)
  const port = await adminFor(t, server)
  await page.goto(`http://127.0.0.1:${port}/`)
  await page.getByRole('heading', { name: 'The server works' }).waitFor()
  await page.route('**/overview*', (route) => route.abort())
  await page.getByRole('status').filter({ hasText: 'has not answered since' }).waitFor()
  t.pass()
})
