/** A trace contains no password and no hash of one, and is still valid. */
import { createHash } from 'node:crypto'
import test from 'ava'
import { ErrorCode, type Request } from '../../../spec/vocabulary/index.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { validateTrace } from '../../../src/compare/traces/validate-trace.js'
import { defaultConfig } from '../../../src/server/config/config.js'
import { hideSecrets } from '../../../src/server/io/hide-secrets.js'
import { lineTracer } from '../../../src/server/trace/trace-codec.js'
import { serveFor } from '../../support/server.js'
import { service } from '../../../spec/service/standard-service.js'

/** The text of a trace, and all its bytes as text. */
const readable = (lines: readonly string[]) =>
  lines
    .join('')
    .replace(/"base64":"([^"]*)"/g, (all, bytes: string) => all + Buffer.from(bytes, 'base64').toString())

for (const algorithm of ['sha1', 'sha256'])
  test(`credentials and their ${algorithm} hashes are replaced, and grant the same in the spec`, async (t) => {
    const hashOf = (user: string) => createHash(algorithm).update(`${user}:hunter2`).digest('base64')
    const config = { ...defaultConfig(), digestAlgorithm: algorithm, superDigest: `root:${hashOf('root')}` }
    const lines: string[] = []
    const tracer = hideSecrets(
      lineTracer('standalone', (line) => lines.push(line)),
      algorithm,
    )
    const { server, port } = await serveFor(t, { config, tracer })
    const readAs = async (first: Request, xid?: number) => {
      const client = await connectClient({ port, timeOut: 8000 })
      await client.request(first, xid)
      const { err } = await client.request({ op: 'getACL', path: '/ann' })
      await client.close()
      return err
    }
    const auth = (text: string, scheme = 'digest') =>
      ({ op: 'auth', authType: 0, scheme, auth: Buffer.from(text) }) as const
    const acl = [{ perms: 31, id: { scheme: 'digest', id: `ann:${hashOf('ann')}` } }]
    t.is(await readAs({ op: 'create', path: '/ann', data: null, acl, flags: 0 }), ErrorCode.NoAuth)
    t.is(await readAs(auth('ann:hunter2'), -4), ErrorCode.Ok)
    t.is(await readAs(auth('root:hunter2'), -4), ErrorCode.Ok)
    t.is(await readAs(auth('ann:hunter22'), -4), ErrorCode.NoAuth)
    for (const refused of [auth('hunter2', 'token'), { op: 'sasl', token: Buffer.from('hunter2') } as const])
      await (
        await connectClient({ port, timeOut: 8000 })
      ).request(refused, refused.op === 'auth' ? -4 : undefined)
    await server.stop()
    for (const secret of ['hunter2', hashOf('ann'), hashOf('root')])
      t.false(readable(lines).includes(secret), secret)
    t.is((await validateTrace(service, lines)).rejection, undefined)
  })
