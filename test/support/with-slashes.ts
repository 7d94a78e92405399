/** Paths as tests write them into a `zoo.cfg`, where a backslash escapes, and as they expect them in messages. */
import { sep } from 'node:path'

export const withSlashes = (text: string): string => text.replaceAll(sep, '/')
