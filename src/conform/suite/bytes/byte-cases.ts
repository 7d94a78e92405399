/** Wraps the wire-format tests ("exchanges" of raw bytes) as conformance cases, for `read-cases.ts`. */
import type { BytesCase } from '../case.js'
import { placed } from '../case-paths.js'
import type { Exchange, Exchanges } from './exchange.js'
import { frameExchanges } from './frame-exchanges.js'
import { handshakeExchanges } from './handshake-exchanges.js'
import { recordExchanges } from './record-exchanges.js'

const files: Readonly<Record<string, Exchanges>> = {
  handshake: handshakeExchanges,
  frame: frameExchanges,
  record: recordExchanges,
}

/** All exchanges, with their paths below a znode. */
export function exchangesBelow(root: string): readonly Exchange[] {
  return Object.values(files).flatMap((exchanges) => exchanges((path) => placed(path, root) || '/'))
}

export function byteCases(): readonly BytesCase[] {
  return Object.entries(files).flatMap(([name, exchanges]) =>
    exchanges((path) => path).map(({ rule, title, source, isDestructive }, at): BytesCase => ({
      kind: 'bytes',
      name: `${rule}: ${title}`,
      rules: rule.split(', '),
      source,
      destructive: isDestructive === true ? '' : undefined,
      file: `src/conform/suite/bytes/${name}-exchanges.ts`,
      steps: [],
      exchange: (root) => exchanges((path) => placed(path, root))[at]!,
    })),
  )
}
