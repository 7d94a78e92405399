/** Runs the commands of a page: its files are written to an empty folder, and each printed line that the page shows must be printed. */
import { execFile } from 'node:child_process'
import { copyFileSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import type { ExecutionContext } from 'ava'
import { temporaryFolder } from '../support/folders.js'

export async function checkPageCommands(t: ExecutionContext, page: string, min: number): Promise<void> {
  t.timeout(1_200_000)
  const text = readFileSync(page, 'utf8')
  const folder = temporaryFolder(t)
  for (const shipped of ['docs', 'spec']) symlinkSync(resolve(shipped), join(folder, shipped))
  for (const [, file = '', content = ''] of text.matchAll(/^```\w+ file=(\S+)\n([^]*?)^```$/gm))
    writeFileSync(join(folder, file), content)
  for (const [, file = ''] of text.matchAll(/^cp \.\.\/zoospec\/(\S+) \.$/gm))
    copyFileSync(file, join(folder, basename(file)))
  const sessions = [...text.matchAll(/^\$ npx zoospec (.*)\n([^]*?)(?=^\$ |^```$)/gm)]
  t.true(sessions.length >= min)
  for (const [, command = '', shown = ''] of sessions) {
    const args = [resolve('dist/src/cli/main.js'), ...command.split(' ')]
    // A blocking call would keep ava from learning of the longer timeout.
    const [stdout, stderr] = await new Promise<[string, string]>((done) => {
      execFile(process.execPath, args, { cwd: folder }, (_, ...printed) => done(printed))
    })
    for (const line of shown.trimEnd().split('\n'))
      t.true(stdout.includes(line), `${command}: ${line}\n${stdout}${stderr}`)
  }
}
