/** A znode of a snapshot as a line for people, and as JSON. */
import { formatHex } from '../../core/tree/zxid.js'
import type { StoredZnode } from '../../core/tree/znode.js'
import type { DataFormatter } from '../arguments/stored-values.js'
import { utcTime } from '../../base/text/utc-time.js'

/** The root's path in snapshots is empty. */
export const shownPath = (path: string): string => (path === '' ? '/' : path)

export function znodeLine(path: string, node: StoredZnode, show: DataFormatter | undefined): string {
  const owner = node.ephemeralOwner === 0n ? '' : `  owner ${formatHex(node.ephemeralOwner)}`
  const about = `${node.dataLength} bytes  version ${node.version}  ${utcTime(node.mtime)}  mzxid ${formatHex(node.mzxid)}`
  const data = show === undefined ? '' : `  ${JSON.stringify(show(node.data))}`
  return `${shownPath(path)}  ${about}${owner}${data}`
}

export function znodeJson(path: string, node: StoredZnode, show: DataFormatter | undefined): string {
  return JSON.stringify({
    path: shownPath(path),
    bytes: node.dataLength,
    ...(show === undefined ? {} : { data: show(node.data) }),
    czxid: formatHex(node.czxid),
    mzxid: formatHex(node.mzxid),
    pzxid: formatHex(node.pzxid),
    ctime: node.ctime,
    mtime: node.mtime,
    version: node.version,
    cversion: node.creations,
    aversion: node.aversion,
    ephemeralOwner: formatHex(node.ephemeralOwner),
    acl: node.acl.map(({ perms, id }) => ({ perms, scheme: id.scheme, id: id.id })),
  })
}
