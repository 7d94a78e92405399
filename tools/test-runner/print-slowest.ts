/** Prints the slowest test files of `.ci/run`. The argument is the file of the runner's `--save-times`. */
import { readFileSync } from 'node:fs'
import { formatTimes, parseFileTimes } from './file-times.js'

process.stdout.write(formatTimes(parseFileTimes(readFileSync(process.argv[2]!, 'utf8')), 20))
