/** Earlier versions wrote permissions as numbers, and had another name for a learner's buffer. Replay rewords its own lines, to compare them with those of such a counterexample. */
import { Perms } from '../../../spec/vocabulary/index.js'

const aclEntry = /(\S+):((?:\|?(?:ALL|NONE|READ|WRITE|CREATE|DELETE|ADMIN))+)\b/g

const parsePerms = (names: string): number =>
  names.split('|').reduce((bits, name) => bits | (Perms[name as keyof typeof Perms] ?? 0), 0)

export function toEarlierWording(model: string, line: string): string {
  if (model === 'acl')
    return line.replaceAll(aclEntry, (_, id: string, names: string) => `${id}:${parsePerms(names)}`)
  if (model === 'tree')
    return line.replaceAll(aclEntry, (_, _id, names: string) => `perms ${parsePerms(names)}`)
  return line.replaceAll(/\bbuffered\b/g, 'kept until NEWLEADER')
}
