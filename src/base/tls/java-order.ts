/**
 * The order in which Java lists the entries of a key store in its own format: that of a `java.util.Hashtable`. Of several certificates
 * that are equally good, Java shows the first.
 */

/** Hashtable's default capacity and load factor. */
const firstSize = 11
const fullest = 0.75

/** @param aliases as they follow each other in the file */
export function inJavasOrder(aliases: readonly string[]): readonly string[] {
  let table = emptyTable(firstSize)
  for (const [count, alias] of aliases.entries()) {
    if (count >= Math.floor(table.length * fullest)) {
      const larger = emptyTable(2 * table.length + 1)
      for (const each of listed(table)) put(larger, each)
      table = larger
    }
    put(table, alias)
  }
  return listed(table)
}

const emptyTable = (size: number): string[][] => Array.from({ length: size }, () => [])

const listed = (table: readonly (readonly string[])[]): string[] => table.toReversed().flat()

/** Inserts at the head of the bucket's chain, as Hashtable does. */
function put(table: readonly string[][], alias: string): void {
  table[(hashCode(alias) & 0x7fffffff) % table.length]!.unshift(alias)
}

/** As `java.lang.String` has it. */
function hashCode(text: string): number {
  let hash = 0
  for (let at = 0; at < text.length; at++) hash = (Math.imul(hash, 31) + text.charCodeAt(at)) | 0
  return hash
}
