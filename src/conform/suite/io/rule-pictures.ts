/** Loads the state diagrams of `docs/diagrams` that contain violated rules, and highlights those rules, for `html-report.ts`. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { findRoot } from '../../../base/io/read-rules.js'

export interface RulePicture {
  readonly name: string
  /** The violated rules in it. */
  readonly rules: readonly string[]
  /** An SVG document. */
  readonly svg: string
}

const marked = 'style="fill:#b3261e;font-weight:700;text-decoration:underline"'

/** The first diagram that has a rule. Several rules can share one. */
export function picturesOfRules(rules: ReadonlySet<string>): readonly RulePicture[] {
  const folder = join(findRoot(), 'docs', 'diagrams')
  const files = existsSync(folder) ? readdirSync(folder) : []
  const left = new Set(rules)
  return files
    .filter((name) => /^spec-.*\.svg$/.test(name))
    .flatMap((name) => {
      const drawn = readFileSync(join(folder, name), 'utf8')
      const shown = [...left].filter((rule) => drawn.includes(`>${rule}</tspan>`))
      if (shown.length === 0) return []
      for (const rule of shown) left.delete(rule)
      const mark = (svg: string, rule: string) =>
        svg.replaceAll(new RegExp(`(<tspan class="rule"[^>]*)>${rule}<`, 'g'), `$1 ${marked}>${rule}<`)
      return [{ name: name.replace('.svg', ''), rules: shown, svg: shown.reduce(mark, drawn) }]
    })
}
