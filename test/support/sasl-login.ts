/** Lets a client of a test authenticate by DIGEST-MD5, and writes JAAS files. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import type { Client } from '../../src/client/recording-client.js'
import { nodeDigestTools } from '../../src/base/io/digest-tools.js'
import { clientService, DigestMd5Client } from '../../src/base/sasl/digest-md5.js'
import { temporaryFolder } from './folders.js'

/** @returns the errors of the replies, or `no token` for one that ends the exchange too early */
export async function login(
  client: Client,
  user: string,
  password: string,
): Promise<readonly (number | string)[]> {
  const exchange = new DigestMd5Client(nodeDigestTools, clientService, user, password)
  const errors: (number | string)[] = []
  let { token } = exchange.step(new Uint8Array(0))
  while (token !== null) {
    const { err, result } = await client.request({ op: 'sasl', token })
    errors.push(err)
    if (err !== 0) return errors
    if (result?.op !== 'sasl' || result.token === null) return [...errors, 'no token']
    token = exchange.step(result.token).token
  }
  return errors
}

export const digestModule = 'org.apache.zookeeper.server.auth.DigestLoginModule required'

/** Writes a JAAS file for a test. @param sections by name: a login module with its options */
export function jaasFile(t: ExecutionContext, sections: Readonly<Record<string, string>>): string {
  const path = join(temporaryFolder(t), 'jaas.conf')
  const text = Object.entries(sections).map(([name, module]) => `${name} {\n  ${module};\n};\n`)
  writeFileSync(path, text.join(''))
  return path
}
