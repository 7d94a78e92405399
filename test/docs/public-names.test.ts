/** The public names of `zoospec/spec/*`, as `docs/importing.md` lists them, exist, and the guides import no others. */
// runner: computes
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'

const read = (path: string): string => readFileSync(path, 'utf8')

const [, table = ''] = read('docs/importing.md').split('| public names |')
const publicNames = [...table.matchAll(/^\| `(\S+)` \| (.*) \|$/gm)].flatMap(([, module, names]) =>
  names!.match(/\w+/g)!.map((name) => `${module!} ${name}`),
)

const namesIn = (list: string): readonly string[] =>
  list.split(',').flatMap((each) => /^\s*(?:type )?(\w+)/.exec(each)?.[1] ?? [])

/** Reads the source, because types leave no trace in the compiled module. */
function listExports(file: string): readonly string[] {
  const source = read(file)
  return [
    ...(source.match(/(?<=^export (?:const|function|class|type|interface) )\w+/gm) ?? []),
    ...(source.match(/(?<=^export (?:type |const )?[{[])[^}\]]*/gm) ?? []).flatMap(namesIn),
    ...(source.match(/(?<=^export (?:type )?\* from ')[^']*(?=\.js')/gm) ?? []).flatMap((path) => listExports(join(file, '..', `${path}.ts`))),
  ]
}

test('each public name of the spec is exported by its module', (t) => {
  t.true(publicNames.length > 100)
  const isExported = ([module, name]: string[]) => listExports(`spec/${module!}.ts`).includes(name!)
  t.deepEqual(publicNames.filter((each) => !isExported(each.split(' '))), [])
})

test('the guides and examples import only public names of the spec', (t) => {
  const imported = readdirSync('docs', { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(md|ts|js)$/.test(name))
    .flatMap((name) => [...read(join('docs', name)).matchAll(/\{([^{}]*)\} from 'zoospec\/spec\/([^']*)'/g)])
    .flatMap(([, list, module]) => namesIn(list!).map((name) => `${module!} ${name}`))
  t.true(imported.length > 100)
  t.deepEqual(imported.filter((each) => !publicNames.includes(each)), [])
})
