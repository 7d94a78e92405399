/** A huge file of the wrong kind gets a short message, even with little memory. */
// runner: large
import { truncateSync } from 'node:fs'
import test from 'ava'
import { cliPath, runNode } from '../support/cli.js'
import { temporaryFile } from '../support/folders.js'

for (const [command, message] of [
  [
    ['trace', 'check'],
    /^unreadable: line 1: the line has more than 100,000,000 characters; expected .{1,40}\n$/,
  ],
  [['replay'], /has more than 64 MiB, so it is no counterexample/],
] as const)
  test(`${command.join(' ')} refuses a huge file without line ends`, (t) => {
    const file = temporaryFile(t, 'huge', '{')
    truncateSync(file, 150 << 20)
    const { status, stdout, stderr } = runNode(['--max-old-space-size=96', cliPath, ...command, file])
    t.regex(stdout + stderr, message)
    t.is(status, 2)
  })
