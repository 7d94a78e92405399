/**
 * Preloaded when a whole set of tests runs, also into their threads and forks. ava turns source maps on, and reading them all takes
 * a third of each start. Here a module's map is read only when a stack names that module.
 */
import { existsSync, readFileSync } from 'node:fs'
import { SourceMap, type SourceMapPayload } from 'node:module'
import { fileURLToPath } from 'node:url'

const framePosition = /(file:\/\/\/[^\s?]+\.js):(\d+):(\d+)(?=\)?$)/gm
const maps = new Map<string, SourceMap | undefined>()

function loadMap(module: string): SourceMap | undefined {
  const file = new URL(`${module}.map`)
  return existsSync(file)
    ? new SourceMap(JSON.parse(readFileSync(file, 'utf8')) as SourceMapPayload)
    : undefined
}

function mapPosition(position: string, module: string, line: string, column: string): string {
  if (!maps.has(module)) maps.set(module, loadMap(module))
  const entry = maps.get(module)?.findEntry(Number(line) - 1, Number(column) - 1)
  if (entry === undefined || !('originalSource' in entry)) return position
  const source = fileURLToPath(new URL(entry.originalSource, module))
  return `${source}:${entry.originalLine + 1}:${entry.originalColumn + 1}`
}

process.setSourceMapsEnabled(false)
const formatStack = Error.prepareStackTrace
Error.prepareStackTrace = (error, frames) =>
  String(formatStack(error, frames)).replace(framePosition, mapPosition)
