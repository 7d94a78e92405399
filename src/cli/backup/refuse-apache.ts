/** Keeps `zoospec restore` away from Apache's running servers. They report success, but restore only the one server that is asked. */
import { InputError } from '../../check/model/input-error.js'
import { type AdminAddress, AdminError, readVersion } from '../../server/io/admin-client/admin-client.js'

const procedure = `Its command restore, since 3.9, changes only the server that is asked, and a restart can undo it. Apache's own procedure is:
  1. Block the client ports of all servers, and save the current data if you may need it.
  2. On each server, move the files of dataDir and dataLogDir elsewhere. Then post the same backup to it:
     curl -H 'Authorization: digest USER:PASSWORD' -H 'Content-Type: application/octet-stream' --data-binary @FILE http://HOST:8080/commands/restore
  3. Open the client ports when all servers have the backup.
Or stop all servers, and run for each one: zoospec restore FILE DATADIR`

/** Throws unless the server is zoospec's. It only reads. */
export async function refuseApache(address: AdminAddress): Promise<void> {
  const version = await readVersion(address).catch((error: unknown) => {
    throw error instanceof AdminError ? new InputError(`nothing is restored: ${error.message}`) : error
  })
  if (version.includes('zoospec')) return
  const { origin } = new URL(address.url)
  throw new InputError(
    `nothing is restored: ${origin} is Apache ZooKeeper ${version.split('-')[0]!}.\n${procedure}`,
  )
}
