/** The commands that read and change the ensemble's list of servers. */
import { readFileSync } from 'node:fs'
import type { Stat } from '../../../spec/vocabulary/index.js'
import { decodeText } from '../../base/text/decode-text.js'
import { configPath } from '../../core/tree/paths.js'
import { parseProperties } from '../../server/config/properties.js'
import { chooseFlag, CommandError } from './command.js'
import type { ServerCommand } from './server-command.js'

type Configuration = { readonly data: Uint8Array | null; readonly stat: Stat }

export const ensembleCommands: readonly ServerCommand[] = [
  {
    usage: 'config [-c] [-w] [-s]',
    about: "print the servers; -c only the version and the clients' addresses",
    async run(call) {
      const result = await call.ask<Configuration>({
        op: 'getData',
        path: configPath,
        watch: call.flags.has('w'),
      })
      call.print(call.flags.has('c') ? [formatAddresses(textOf(result))] : textOf(result).split('\n'))
      call.printStatIfAsked(result)
    },
  },
  {
    usage: 'reconfig [-s] [-v VERSION] [-add SERVERS] [-remove IDS] [-members SERVERS] [-file FILE]',
    about: 'change the servers',
    async run(call) {
      const { flags } = call
      const kinds = ['add', 'remove'].map((change) => chooseFlag(call, ['members', 'file', change]))
      if (kinds.every((kind) => kind === undefined))
        throw new CommandError('reconfig needs -add, -remove, -members or -file')
      const listOf = (flag: string) => flags.get(flag)?.toLowerCase() ?? null
      const file = flags.get('file')
      const result = await call.ask<Configuration>({
        op: 'reconfig',
        joiningServers: listOf('add'),
        leavingServers: listOf('remove'),
        newMembers: file === undefined ? listOf('members') : readMembers(file),
        curConfigId: parseVersion(flags.get('v')),
      })
      call.print(['Committed new configuration:', ...textOf(result).split('\n')])
      call.printStatIfAsked(result)
    },
  },
]

const textOf = ({ data }: Configuration): string => Buffer.from(data ?? []).toString()

function formatAddresses(text: string): string {
  const properties = parseProperties(text)
  const version = properties.find(({ key }) => key === 'version')?.value ?? ''
  const addresses = properties.flatMap(
    ({ key, value }) => (key.startsWith('server.') && value.split(';')[1]) || [],
  )
  return `${version} ${addresses.join(',')}`
}

function parseVersion(text: string | undefined): bigint {
  if (text === undefined || text === '-1') return -1n
  if (/^[\da-f]{1,16}$/i.test(text)) return BigInt.asIntN(64, BigInt(`0x${text}`))
  throw new CommandError(`-v must be a version in hexadecimal, as config prints it, found "${text}"`)
}

function readMembers(file: string): string {
  try {
    const properties = parseProperties(decodeText(readFileSync(file)))
    return properties.map(({ key, value }) => `${key}=${value}`).join('\n')
  } catch (error) {
    throw new CommandError(`-file: ${(error as Error).message}`)
  }
}
