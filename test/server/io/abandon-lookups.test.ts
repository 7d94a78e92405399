/** The end of a process whose look-up never returns. */
import { execFile, execFileSync, spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import test from 'ava'
import { cliPath } from '../../support/cli.js'
import { temporaryFile, temporaryFolder } from '../../support/folders.js'
import { ifInstalled, inGate } from '../../support/skips.js'

const hasGcc = process.platform === 'linux' && spawnSync('gcc', ['--version']).status === 0
const withGcc = ifInstalled(hasGcc, 'gcc', inGate(test))

withGcc('SIGTERM ends a server with 0 while the name service is silent', async (t) => {
  const library = join(temporaryFolder(t), 'silent.so')
  const input = 'int pause(void); int getaddrinfo(void) { for (;;) pause(); }'
  execFileSync('gcc', ['-shared', '-fPIC', '-o', library, '-xc', '-'], { input })
  const lookup = temporaryFile(t, 'lookup.cjs', "require('node:dns').lookup('localhost', () => {})")
  const config = temporaryFile(t, 'zoo.cfg', 'clientPortAddress=127.0.0.1\nadmin.enableServer=false')
  const run = promisify(execFile)(
    process.execPath,
    ['-r', lookup, cliPath, 'serve', config, '--client-port', '0', '--data-dir', temporaryFolder(t)],
    { env: { ...process.env, LD_PRELOAD: library }, timeout: 30_000, killSignal: 'SIGKILL' },
  )
  const { child } = run
  child.stdout!.on('data', (text: string) => void (text.includes('serving') && !child.killed && child.kill()))
  t.regex((await run).stdout, /signal received/)
})
