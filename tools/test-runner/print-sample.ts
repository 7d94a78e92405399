/** Prints the sample number, for all steps of `.ci/run`. */
import { chooseSample } from './choose-seed.js'

console.log(String(chooseSample(process.env['SAMPLE'])))
