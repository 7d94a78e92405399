/**
 * Loaded by ava before each test file. Node 26.15 aborts now and then with "Lazy deopt after a fast API call", which would make the
 * gate's result depend on the timing of V8's compiler.
 */
import { setFlagsFromString } from 'node:v8'

if (process.versions.node.startsWith('26.')) setFlagsFromString('--no-turbo-fast-api-calls')
