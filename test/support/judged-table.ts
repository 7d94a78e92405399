/** Certificates that somebody shows to somebody, and whether they are accepted. */
import { readFileSync, writeFileSync } from 'node:fs'
import { isAbsolute, join } from 'node:path'

export interface JudgedChain {
  readonly name: string
  /** A trust store in PEM. If it has a revocation list, revocation matters. */
  readonly trusted: string
  /** A key and the certificates that the other side shows. */
  readonly shown: string
  /** From which side of a connection: clients and servers have different rights. */
  readonly accepted: readonly Side[]
}

export type Side = 'client' | 'server'

/** What a file has, or its path. */
type Part = string

interface JudgedTable {
  readonly chains: readonly JudgedChain[]
  readonly add: (
    accepted: boolean | readonly Side[],
    name: string,
    trusted: readonly Part[],
    shown: readonly Part[],
  ) => void
}

/** @param folder for the files @param title how their names begin */
export function judgedTable(folder: string, title: string): JudgedTable {
  const chains: JudgedChain[] = []
  const joined = (name: string, parts: readonly Part[]): string => {
    const file = join(folder, `${title}-${chains.length}-${name}.pem`)
    const texts = parts.map((each) => (isAbsolute(each) ? readFileSync(each, 'utf8') : each))
    writeFileSync(file, texts.join(''))
    return file
  }
  return {
    chains,
    add(accepted, name, trusted, shown) {
      const sides = accepted === true ? (['client', 'server'] as const) : accepted || []
      const files = { trusted: joined('trusted', trusted), shown: joined('shown', shown) }
      chains.push({ name, accepted: sides, ...files })
    },
  }
}
