/**
 * Formats requests as commands of scenario files, which `parseRequest` reads. Default values are omitted. Long or binary data are shortened
 * and can't be parsed again.
 */
import {
  AddWatchMode,
  CreateMode,
  WatcherType,
  type AskedAcl,
  type Bytes,
  type Request,
} from '../../../spec/vocabulary/index.js'
import { formatAcl, formatBytes, nameOf } from './format-event.js'

const usualAcl = 'world:anyone:cdrwa'

/** One line. */
export function formatRequest(request: Request): string {
  return [request.op, ...formatWords(request)].filter((word) => word !== '').join(' ')
}

function formatWords(request: Request): readonly string[] {
  const { op } = request
  switch (op) {
    case 'exists':
    case 'getData':
    case 'getChildren':
    case 'getChildren2':
      return [quoted(request.path), request.watch ? 'watch' : '']
    case 'getACL':
    case 'sync':
    case 'getAllChildrenNumber':
      return [quoted(request.path)]
    case 'getEphemerals':
      return [quoted(request.prefixPath)]
    case 'setACL':
      return [quoted(request.path), formatAclOption(request.acl), formatVersion(request.version)]
    case 'addWatch':
      return [quoted(request.path), option('mode', nameOf(AddWatchMode, request.mode), 'persistent')]
    case 'checkWatches':
    case 'removeWatches':
      return [quoted(request.path), option('type', nameOf(WatcherType, request.type), 'any')]
    case 'setWatches':
    case 'setWatches2':
      return [
        option('since', String(request.relativeZxid), '0'),
        paths('data', request.dataWatches),
        paths('exist', request.existWatches),
        paths('child', request.childWatches),
        ...(op === 'setWatches2'
          ? [
              paths('persistent', request.persistentWatches),
              paths('recursive', request.persistentRecursiveWatches),
            ]
          : []),
      ]
    case 'auth':
      return [quoted(request.scheme), quoted(formatNullable(request.auth))]
    case 'sasl':
      return [quoted(formatNullable(request.token))]
    case 'reconfig':
      return [quoted(request.joiningServers ?? '')]
    case 'multi':
    case 'multiRead':
      return [request.ops.map((part) => formatRequest(part)).join('; ')]
    case 'delete':
    case 'check':
      return [quoted(request.path), formatVersion(request.version)]
    case 'setData':
      return [quoted(request.path), formatData(request.data), formatVersion(request.version)]
    case 'create':
    case 'create2':
    case 'createContainer':
    case 'createTTL': {
      const usual =
        op === 'createContainer' ? 'container' : op === 'createTTL' ? 'persistentWithTTL' : 'persistent'
      return [
        quoted(request.path),
        formatData(request.data),
        option('mode', nameOf(CreateMode, request.flags), usual),
        formatAclOption(request.acl),
        op === 'createTTL' ? option('ttl', String(request.ttl), '1000') : '',
      ]
    }
    case 'deleteContainer':
    case 'whoAmI':
    case 'ping':
    case 'closeSession':
      return []
  }
}

const option = (name: string, value: string, usual: string): string =>
  value === usual ? '' : `${name}=${quoted(value)}`

const formatVersion = (version: number): string => option('version', String(version), '-1')

const formatData = (data: Bytes | null): string =>
  option('data', data === null ? 'null' : formatNullable(data), '')

const formatAclOption = (acl: readonly AskedAcl[] | null): string =>
  option('acl', acl === null ? 'null' : acl.map(formatAcl).join(';'), usualAcl)

const paths = (name: string, list: readonly string[]): string => option(name, list.join(','), '')

const formatNullable = (bytes: Bytes | null): string => (bytes === null ? '' : formatBytes(bytes))

/** A word, in quotes if necessary. */
function quoted(text: string): string {
  const word = text.replace(
    /["\u0000-\u001f]/g,
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
  return word === '' || /[\s;]/.test(word) ? `"${word}"` : word
}
