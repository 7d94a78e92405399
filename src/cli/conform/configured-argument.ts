/** Reads `--configured KEY=VALUE,...`, the server's configuration. Throws `UsageError`. */
import { type Configured, configuredKeys } from '../../conform/suite/target/configured.js'
import { type Flags, UsageError } from '../usage.js'

export interface ConfiguredArgument {
  readonly configured: Configured
  /** Lines of zoo.cfg with the same content. */
  readonly lines: readonly string[]
}

export function configuredOf(flags: Flags, help: string): ConfiguredArgument {
  const given = flags.get('configured')
  const lines = typeof given === 'string' ? given.split(',') : []
  const configured = Object.fromEntries(
    lines.map((line) => {
      const [, key = '', text = ''] = /^([^=]*)=?(.*)$/.exec(line)!
      const name = Object.hasOwn(configuredKeys, key) ? configuredKeys[key] : undefined
      const value = name === undefined ? undefined : valueOf(name, text)
      if (name !== undefined && value !== undefined) return [name, value]
      const keys = Object.keys(configuredKeys).join(', ')
      throw new UsageError(
        `--configured has "${line}"; expected KEY=VALUE, where KEY is one of ${keys}`,
        help,
      )
    }),
  )
  return { configured, lines }
}

function valueOf(name: keyof Configured, text: string): string | number | boolean | undefined {
  if (name === 'enforceQuota') return ['true', 'false'].includes(text) ? text === 'true' : undefined
  if (name === 'superDigest') return text.includes(':') ? text : undefined
  return (numbers[name] ?? /^[1-9]\d{0,9}$/).test(text) ? Number(text) : undefined
}

/** Numbers that may be 0 or hexadecimal. */
const numbers: Partial<Record<keyof Configured, RegExp>> = {
  maxClientCnxns: /^\d{1,9}$/,
  maxBuffer: /^([1-9]\d{1,8}|0x[\da-f]{2,7})$/i,
}
