/** Runs `zoospec conform client` on a library. */
import { conformClientWith } from '../../src/cli/conform-client/conform-client-command.js'
import { noPaint } from '../../src/base/text/colors.js'
import type { ClientReport } from './clients-page.js'
import type { Library } from './libraries.js'

/** @param folder as for `Library.prepare` */
export async function validateLibrary(library: Library, folder: string): Promise<ClientReport> {
  let [report, remarks] = ['', '']
  // Only the names of the random programs have no colon. Whether a program meets a library's mistake is a matter of timing.
  const flags = ['--only', ':', '--at-once', '8', '--json']
  await conformClientWith(['--launch', library.command(folder), ...flags], {
    write: (text) => void (report += text),
    aside: { write: (text: string) => void (remarks += text) },
    look: { width: 100, paint: noPaint },
  })
  if (report === '') throw new Error(`${library.name}: ${remarks}`)
  return JSON.parse(report) as ClientReport
}
