/** The workflow that publishes a tagged version, as far as it can be tested without GitHub. */
import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { parse } from 'yaml'
import { temporaryFolder } from '../../support/folders.js'
import { onPosix } from '../../support/skips.js'

const workflow = readFileSync('.github/workflows/publish.yml', 'utf8')

onPosix(test)('a tag is published only if package.json and the changelog have its version', (t) => {
  const { jobs } = parse(workflow) as { jobs: { publish: { steps: { run?: string }[] } } }
  const [firstScript] = jobs.publish.steps.flatMap(({ run }) => run ?? [])
  const cwd = temporaryFolder(t)
  writeFileSync(join(cwd, 'package.json'), '{"version":"1.2.3"}')
  const compare = (tag: string, changelog: string) => {
    writeFileSync(join(cwd, 'CHANGELOG.md'), changelog)
    return spawnSync('sh', ['-ec', firstScript!], { cwd, env: { ...process.env, GITHUB_REF_NAME: tag } })
      .status
  }
  t.is(compare('v1.2.3', '## 1.2.3\n'), 0)
  t.is(compare('v1.2.4', '## 1.2.3\n'), 1)
  t.is(compare('v1.2.3', '## 1.2.30\n'), 1)
})
