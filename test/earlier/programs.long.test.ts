/** The examples of each release's docs compile against the packed package, and print what they printed. */
// runner: alone
import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { startServer } from '../../src/server/io/embedded-server.js'
import { PackedProject } from '../docs/packed-project.js'
import { rotate } from '../support/skips.js'
import { exportsOf, programsOf, releases } from './releases.js'

/** A project with the programs of a release, and with the earlier ones that they may import. */
function projectOf(t: ExecutionContext, release: string): PackedProject {
  const project = new PackedProject('')
  t.teardown(() => project.remove())
  project.install()
  for (const { file, text } of releases.slice(0, releases.indexOf(release) + 1).flatMap(programsOf))
    writeFileSync(join(project.folder, file), text)
  return project
}

const tsc = resolve('node_modules/typescript-7/bin/tsc')
const successes = ['^holds: ', '^proved: ']

for (const release of releases) {
  test.serial(`the programs of ${release} compile, and each of its modules and names is packed`, (t) => {
    const project = projectOf(t, release)
    const modules = exportsOf(release)
    const types = modules.map(
      ({ module, names }, at) =>
        `export type { ${names.map((name) => `${name} as ${name}_${at}`).join()} } from '${module}'`,
    )
    writeFileSync(join(project.folder, 'names.ts'), types.join('\n'))
    t.is(project.run(tsc, '--init', '--types', 'node'), 'passed')
    t.is(project.run(tsc, '--noEmit'), 'passed')
    writeFileSync(
      join(project.folder, 'load.js'),
      modules.map(({ module }) => `import '${module}'`).join('\n'),
    )
    t.is(project.run('load.js'), 'passed')
  })

  const programs = programsOf(release)
  const isSlow = ({ printed }: (typeof programs)[number]) => successes.includes(printed)
  for (const [declare, { file, command, printed }] of [
    ...rotate(
      test.serial,
      programs.filter((each) => !isSlow(each)),
      1,
    ),
    ...rotate(test.serial, programs.filter(isSlow)),
  ])
    declare(`${release}: ${command}`, async (t) => {
      t.timeout(900_000)
      const { folder, installed } = projectOf(t, release)
      await using server = await startServer()
      const path = join(folder, file)
      writeFileSync(path, readFileSync(path, 'utf8').replace('127.0.0.1:2181', server.address))
      const [program, ...args] = command.split(' ')
      if (program === 'zoospec') args.unshift(join(installed, 'dist/src/cli/main.js'))
      const env = Object.fromEntries(
        Object.entries(process.env).filter(([name]) => !/^(NODE|AVA)_/.test(name)),
      )
      const [code, output] = await new Promise<[unknown, string]>((done) =>
        execFile(process.execPath, args, { cwd: folder, env }, (error, out, err) =>
          done([error?.code ?? 0, out || err]),
        ),
      )
      t.regex(output, new RegExp(printed, program === 'node' && !file.includes('.test.') ? '' : 'm'))
      t.is(code, program === 'node' || successes.includes(printed) ? 0 : 1, output)
    })
}
