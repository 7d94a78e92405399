/** What a command needs to read and write baselines, and to translate the titles in waivers. */
export {
  type BaselineFile,
  emptyFile,
  type Entry,
  formatBaselineFile,
  UnusableBaseline,
} from './baseline-file.js'
export { Baseline } from './baseline.js'
export { findCurrentName, findCurrentTitles } from './earlier-titles.js'
export { isJson, loadBaseline, type SuiteCases } from './load-baseline.js'
export { updateBaseline } from './update-baseline.js'
