/** `--configured`: the suite tests settings that are stated, and no others. */
// runner: large
import test, { type ExecutionContext } from 'ava'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { type StatedSettings, superDigest } from '../../../src/conform/suite/target/configured.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { cliPath } from '../../support/cli.js'
import { Members } from '../../support/members.js'
import { runConform } from './run-conform.js'
import { onPosix } from '../../support/skips.js'
import { ensembleProvider } from '../../../src/server/config/settings/server-settings.js'
import { byteCases } from '../../../src/conform/suite/bytes/byte-cases.js'

/** Runs the cases that have a text in them on a server of that configuration. */
async function validated(
  t: ExecutionContext,
  config: Readonly<Record<string, number | boolean | string>>,
  only: string,
  configured?: string,
) {
  const server = await startServer({ config: { maxClientCnxns: 0, tickTime: 500, ...config } })
  t.teardown(() => server.stop())
  const said = configured === undefined ? [] : ['--configured', configured]
  return runConform(`${server.port}`, '--only', only, '--destructive', '--reply-timeout', '1', ...said)
}

const quotas = 'a hard limit allows that many'

test.serial('quotas are tested if the configuration enforces them', async (t) => {
  t.is((await validated(t, {}, quotas)).code, 0)
  t.is((await validated(t, { enforceQuota: true }, quotas)).code, 0)
  const { code, text } = await validated(t, {}, quotas, 'enforceQuota=true')
  t.is(code, 1)
  t.regex(text, /Ok instead of QuotaExceeded/)
})

test.serial('a session timeout above the configured maximum is reported', async (t) => {
  const only = 'a timeout that is too long is lowered'
  t.is((await validated(t, {}, only)).code, 0)
  t.is((await validated(t, {}, only, 'maxSessionTimeout=10000')).code, 0)
  t.is((await validated(t, {}, only, 'maxSessionTimeout=9000')).code, 1)
})

test.serial(
  'a server that never deletes containers is reported if its check interval is configured',
  async (t) => {
    const only = 'a container that lost its last child is reaped'
    const skipped = await validated(t, {}, only)
    t.is(skipped.code, 2)
    t.regex(skipped.text, /the server has to reap every second/)
    t.is((await validated(t, {}, only, 'znode.container.checkIntervalMs=60000')).code, 2)
    const told = 'znode.container.checkIntervalMs=100'
    t.is((await validated(t, { 'znode.container.checkIntervalMs': 100 }, only, told)).code, 0)
    const { text } = await validated(t, {}, only, told)
    t.regex(
      text,
      /^only accepted failures: \/used may be reaped, and still exists after 5\d{3} ms \(SERVICE-60\)/,
    )
  },
)

test.serial('WIRE-16: the configured jute.maxbuffer is tested', async (t) => {
  const only = 'a length above the limit closes'
  const larger = { 'jute.maxbuffer': 0x200000 }
  t.is((await validated(t, larger, only, 'jute.maxbuffer=0x200000')).code, 0)
  t.is((await validated(t, larger, only, 'jute.maxbuffer=2000000')).code, 1)
  const { code, text } = await validated(t, {}, only, 'jute.maxbuffer=2097152')
  t.is(code, 1)
  t.regex(text, /ping is not answered, and the connection closed/)
})

test('WIRE-16: no reply is due on the connection that gets too long a frame', (t) => {
  const { exchange } = byteCases().find(({ name }) => name.includes('a length above the limit closes'))!
  t.like(exchange('').forLimit!(255), { sent: [Buffer.from([0, 0, 1, 0])], replies: undefined })
})

test.serial('WIRE-18: the configured maxClientCnxns replaces the measured one', async (t) => {
  const server = await startServer({ config: { maxClientCnxns: 9 } })
  t.teardown(() => server.stop())
  const connectionsOf = async (configured: StatedSettings) => {
    const { target } = await runSuite({ host: '127.0.0.1', port: server.port }, [], { configured })
    return target.connections
  }
  t.is(await connectionsOf({ maxClientCnxns: 5 }), 4)
  t.is(await connectionsOf({ maxClientCnxns: 0 }), Infinity)
})

onPosix(test)('a server that the suite starts gets the stated configuration', async (t) => {
  const launch = ['--launch', `"${process.execPath}" "${cliPath}" serve {config} --log-level warn`]
  const superUser = `DigestAuthenticationProvider.superDigest=${superDigest}`
  const { code, text } = await runConform(...launch, '--only', 'the super user', '--configured', superUser)
  t.is(code, 0, text)
})

test.serial(
  'ACL-34, ACL-35: the scheme ensemble is tested if the configuration names the ensemble',
  async (t) => {
    const codeOf = async (config: Parameters<typeof validated>[1]) =>
      (await validated(t, config, 'the name of another ensemble', 'ensembleAuthName=zoospec')).code
    t.is(await codeOf({ 'authProvider.1': ensembleProvider, ensembleAuthName: 'zoospec' }), 0)
    t.is(await codeOf({ 'authProvider.1': ensembleProvider }), 1)
    t.is(await codeOf({}), 1)
  },
)

test.serial('an unknown setting or value is rejected', async (t) => {
  const refused = (configured: string, message: RegExp) =>
    t.throwsAsync(runConform('2181', '--configured', configured), { message })
  await refused(
    'quota=true',
    /--configured has "quota=true"; expected KEY=VALUE, where KEY is one of minSession/,
  )
  await refused('enforceQuota=yes', /--configured has "enforceQuota=yes"/)
  await refused('maxSessionTimeout=0', /--configured has "maxSessionTimeout=0"/)
  await refused('jute.maxbuffer=4M', /--configured has "jute.maxbuffer=4M"/)
})

test.serial('an expiring client may only send requests', (t) => {
  const wrong = () => parseCases('# SESSION-25: x\nexpire a: connect', 'own.txt')
  t.throws(wrong, { message: 'own.txt:2: an expiring client may only send requests' })
})

test.serial(
  'SERVICE-36: an ensemble whose members can change is not expected to refuse reconfig',
  async (t) => {
    const ensemble = await Members.serving(t, 2, { config: { reconfigEnabled: true } })
    const target = ensemble.addresses.map(({ port }) => port).join()
    const { text } = await runConform(
      target,
      '--only',
      'reconfig is disabled',
      '--destructive',
      '--reply-timeout',
      '5',
    )
    t.regex(text, /reconfigEnabled is set/)
    t.notRegex(text, /ReconfigDisabled/)
  },
)
