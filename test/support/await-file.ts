/** The test module of a standby of `npm run watch`: waits for the name of a compiled test file, and loads it. */
import { createConnection } from 'node:net'
import { text } from 'node:stream/consumers'
import { pathToFileURL } from 'node:url'
// Most tests load it, and no save changes it.
import 'xstate'

const file = await text(createConnection(Number(process.env['ZOOSPEC_STANDBY_PORT']), '127.0.0.1'))
if (file !== '') await import(pathToFileURL(file).href)
