/** The table of the features that each model of the checker combines, from the models' machines and bounds. */
import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { type ModelOption, runs } from '../../src/check/model/model-options.js'
import { builtInModels } from '../../src/check/models/built-in-models.js'
import { builtInRecipes } from '../../src/check/models/recipes/built-in-recipes.js'

export const featuresPage = 'spec/variants/README.md'

type Test = (model: ModelOption) => boolean

const machine =
  (...ids: string[]): Test =>
  (model) =>
    ids.some((id) => runs(model, id))
const bound =
  (...names: string[]): Test =>
  (model) =>
    names.some((name) => name in model.bounds)

const features: Readonly<Record<string, Test>> = {
  votes: machine('election'),
  broadcast: machine('leader'),
  observers: bound('observers'),
  reconfig: bound('joining', 'added', 'pending'),
  'changing weights': bound('weighted'),
  partitions: bound('partitions'),
  'silent servers': bound('silences'),
  snapshots: bound('snapshots', 'saved', 'snap'),
  'disk errors': bound('errors'),
  'stalled disks': machine('resignation'),
  'replay over fuzzy snapshots': machine('recovery'),
  handover: bound('handovers'),
  restoration: machine('restoration'),
  'reads and `sync` at learners': machine('answers'),
  sessions: machine('session'),
  'sessions across leaders': machine('sessionServer'),
  znodes: machine('tree'),
  ACLs: machine('acl', 'permission'),
  watches: machine('watches'),
  'the client library': machine('client'),
  'a connection’s frames': machine('wire'),
}

/** The page with a current table. */
export function withFeatures(page: string): string {
  const rows = builtInModels
    .filter(({ name }) => !builtInRecipes.some((recipe) => recipe.name === name))
    .map(
      (model) =>
        `| \`${model.name}\` | ${Object.keys(features)
          .filter((name) => features[name]!(model))
          .join(', ')} |\n`,
    )
  const head = '| model | features that it combines |\n| --- | --- |\n'
  const [before, after] = page.split(head)
  if (after === undefined) throw new Error(`${featuresPage} has no table that begins with\n${head}`)
  return before + head + rows.join('') + after.replace(/^(\|.*\n)*/, '')
}

if (process.argv[1] === fileURLToPath(import.meta.url))
  writeFileSync(featuresPage, withFeatures(readFileSync(featuresPage, 'utf8')))
