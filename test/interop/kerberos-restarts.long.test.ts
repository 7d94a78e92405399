/** An ensemble whose servers authenticate by Kerberos, while they restart one after the other. */
// runner: alone
import { setTimeout as sleep } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { ensembleProcesses, freeMembers } from '../../src/base/io/ensemble-processes.js'
import { statusOf } from '../../src/base/io/four-letter-words.js'
import { ScratchFolder } from '../../src/base/io/scratch-folder.js'
import { execCommand } from '../../src/base/io/server-process.js'
import { cliPath } from '../support/cli.js'
import { isKdcInstalled, startKdc } from '../support/kdc.js'
import { jaasFile } from '../support/sasl-login.js'
import { runs } from '../support/runs.js'
import { skipMissing } from '../support/skips.js'

const restarts = runs(20)
/** Milliseconds in which a restarted server has to serve again. */
const longest = 15_000

/** Three servers on `localhost`, whose addresses are 127.0.0.1 and ::1. */
async function ensembleByKerberos(t: ExecutionContext) {
  const kdc = await startKdc(t)
  const jaas = jaasFile(t, {
    QuorumServer: kdc.login('zkquorum/localhost'),
    QuorumLearner: kdc.login('learner/localhost'),
  })
  const members = (await freeMembers(3)).map((member) => ({ ...member, host: 'localhost' }))
  const folder = new ScratchFolder('kerberos-restarts')
  const command = execCommand(
    'env',
    `KRB5_CONFIG=${kdc.config}`,
    process.execPath,
    cliPath,
    'serve',
    '{config}',
  )
  const servers = ensembleProcesses(members, command, folder.path, [
    ...['tickTime=1000', 'initLimit=20', 'syncLimit=10', 'admin.enableServer=false'],
    `java.security.auth.login.config=${jaas}`,
    'quorum.auth.kerberos.servicePrincipal=zkquorum/_HOST',
    ...['enableSasl', 'learnerRequireSasl', 'serverRequireSasl'].map((key) => `quorum.auth.${key}=true`),
  ])
  t.teardown(async () => {
    await Promise.all(servers.map((server) => server.kill()))
    folder.remove()
  })
  const modeOf = async (at: number) => (await statusOf(members[at]!.client))?.mode
  return { servers, modeOf }
}

if (!isKdcInstalled) skipMissing('Kerberos restarts', 'krb5-kdc, krb5-user')
else
  test('AUTHENTICATION-68: with Kerberos between the servers, each one finds its way back from every restart', async (t) => {
    t.timeout(600_000)
    const { servers, modeOf } = await ensembleByKerberos(t)
    const untilServing = async (at: number): Promise<void> => {
      for (const end = Date.now() + longest; (await modeOf(at)) === undefined; await sleep(50))
        if (Date.now() > end) throw new Error(`server ${at + 1} finds no leader: ${servers[at]!.output}`)
    }
    for (const server of servers) server.start()
    for (const at of servers.keys()) await untilServing(at)
    const seconds: string[] = []
    for (let count = 0; count < restarts; count++) {
      const at = count % servers.length
      await servers[at]!.kill()
      const start = Date.now()
      servers[at]!.start()
      await t.notThrowsAsync(untilServing(at), `restart ${count + 1}`)
      seconds.push(((Date.now() - start) / 1000).toFixed(1))
    }
    t.log(`seconds until each one served again: ${seconds.join(', ')}`)
  })
