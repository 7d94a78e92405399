// The build's first step: writes a stub into `dist/` for each name in `old-names.json`, where `zoospec/spec/*` finds it.
// This file is JavaScript because it runs before the compiler, which needs the stubs for code that imports old names.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { posix } from 'node:path'

const oldNames = Object.entries(JSON.parse(readFileSync('tools/build/old-names.json', 'utf8')))

// `isStub` in src/check/io/source-digest.ts recognizes the first line.
const stub = (target) => `// An old name of a module.\nexport * from '${target}.js'\n`

for (const [name, target] of oldNames) {
  if (existsSync(`${name}.ts`)) {
    console.error(
      `${name}.ts: zoospec/${name} is an old name of ${target}.ts; give the new module another name`,
    )
    process.exit(1)
  }
  const folder = posix.dirname(name)
  mkdirSync(`dist/${folder}`, { recursive: true })
  writeFileSync(`dist/${name}.js`, stub(posix.relative(folder, target).replace(/^\w/, './$&')))
  // In the checkout, the compiler maps `#dist/` to the sources. A relative path would make it read its own output.
  writeFileSync(`dist/${name}.d.ts`, stub(`#dist/${target}`))
}
