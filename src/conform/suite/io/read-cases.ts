/** Reads all cases: `spec/<subsystem>/cases/*.txt`, the generated programs, the exchanges of bytes, and the cases of crashes, replication and files. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { findRoot } from '../../../base/io/read-rules.js'
import { byteCases } from '../bytes/byte-cases.js'
import type { Case } from '../case.js'
import { parseCases, parseProgram } from '../case-file.js'
import { crashCases } from '../crashes/crash-cases.js'
import { generatedCases } from '../generated/generated-cases.js'
import { replicationCases } from '../replication/replication-cases.js'
import { fileCases } from '../storage/file-cases.js'
import { decodeText } from '../../../base/text/decode-text.js'

/**
 * Returns the suite's built-in cases. Filter them to run a part, as the example of `conform` does.
 * @param root the directory that contains `spec/`; zoospec's own by default
 * @throws CaseFileError if a case file is invalid
 * @throws Error with the code `ENOENT` if `root` has no directory `spec`
 */
export function readCases(root = findRoot()): readonly Case[] {
  const written = readdirSync(join(root, 'spec')).flatMap((subsystem) => {
    const folder = join(root, 'spec', subsystem, 'cases')
    if (!existsSync(folder)) return []
    return readdirSync(folder)
      .sort()
      .flatMap((name) =>
        parseCases(decodeText(readFileSync(join(folder, name))), `spec/${subsystem}/cases/${name}`),
      )
  })
  return [
    ...written,
    ...generatedCases(),
    ...crashCases(),
    ...replicationCases(),
    ...fileCases(),
    ...byteCases(),
  ]
}

/** The cases in a file of the user's. */
export const readCaseFile = (file: string): readonly Case[] =>
  parseProgram(decodeText(readFileSync(file)), file)
