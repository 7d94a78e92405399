/**
 * Loaded by ava before each test file. A file that only computes leaves the processor to the others, whose servers and clients
 * have timeouts. The test runner names these files.
 */
import { getPriority, setPriority } from 'node:os'
import { relative, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import test from 'ava'

/** As `nice` counts it: a third of what the others get. */
const yielding = 5

const file = relative('', fileURLToPath(test.meta.file)).replaceAll(sep, '/')
if (process.env['ZOOSPEC_TEST_COMPUTING']?.split(',').includes(file) === true)
  setPriority(Math.min(getPriority() + yielding, 19))
