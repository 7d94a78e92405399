/** The scripts on which `zoospec shell` is compared with zkCli.sh. */
import type { Random } from '../../src/base/random/random.js'

const linesOf = (text: string): string[] => text.trim().split('\n')

/** Every command that a standalone server offers, with its flags and its usual errors. */
export const everyCommand = linesOf(`
create /s one
create /s again
create /s/empty
create /missing/child x
create -e /s/e "two words"
create /s/e/child x
create -s /s/job- a
create -e -s /s/job- b
create -c /s/box
create /s/box/1 'single quotes'
ls /s
ls -s /s/box
ls -R /s
ls /missing
get /s/empty
get -s /s/e
get /missing
get -w /s
set /s two
set -s -v 1 /s three
set -v 7 /s four
stat /s
stat -w /s/later
ls -w /s
create /s/later x
addWatch /s/box
set /s/box/1 changed
addWatch -m PERSISTENT /s/empty
create /s/empty/1 x
delete /s
delete -v 3 /s/later
delete -v 0 /s/later
delete /s/later
getAcl /s
create /s/private x digest:bob:fyVmFCwVbTJYrznoSu1koqYEYF0=:cdrwa
get /s/private
addauth digest bob:secret
get /s/private
setAcl /s/private auth::cdra,ip:10.0.0.0/8:r
getAcl -s /s/private
set /s/private y
setAcl -v 5 /s/private world:anyone:r
setAcl /s/private nonsense:x:r
setAcl -R /s/box world:anyone:cdr
getAcl /s/box/1
sync /s
whoami
getEphemerals
getEphemerals /s/job
getAllChildrenNumber /s
getAllChildrenNumber /missing
set -b /s AAECA2hlbGxvLCBoZXggZHVtcCEhfn8=
get -b /s
get -x /s
get -x /s/empty
set /s one\u00a0two\u2028three
set /s/empty one\u00a0two
get -b /s/empty
create -t 600000 /s/ttl x
create -s -t600000 /s/ttl- x
get -w /s/empty
ls -w /s/empty
removewatches -d /s/empty
removewatches -d /s/empty
removewatches -c /s/empty
removewatches -p /s/empty
removewatches -r /s/box
get -w /s/box
removewatches -a -l /s/box
set /s/empty unwatched
printwatches
get -w /s/box/1
printwatches off
printwatches
delete /s/box/1
sync /s
sync /s
printwatches on
setquota -n 2 /missing
setquota -n 1 /s/empty
setquota -B 3 /s/empty
setquota -b 100 /s/empty
setquota -N 7 /s/empty/1
setquota -n 7 /s
setquota -N 50 /s/box
listquota /s/empty
listquota /s
delquota -n /s/empty
delquota -B /s/empty
listquota /s/empty
delquota /s/empty
delquota /s/empty
ls -R /zookeeper/quota
create /d
create /d/a
create /d/guard x world:anyone:cr
create /d/guard/kept
deleteall /d
ls -R /d
deleteall /missing
deleteall -b 2 /s/empty
config
config -c
redo 0
history
close
ls /s
connect
whoami
get /s/private
ls /s
`)

/** It leaves the list of servers as it was. */
export const reconfiguration = (voter: string, observer: string, file: string): string[] =>
  linesOf(`
reconfig -remove 2
addauth digest ann:secret
config -w
reconfig -add ${observer}
config -s
config -c
reconfig -v 7 -remove 2
reconfig -s -remove 2
reconfig -members ${voter},${observer}
reconfig -remove 1
reconfig -file ${file}
`)

/**
 * Commands on a few znodes below `root`, many of which fail. A script has either `setAcl -R` or znodes that nobody can read,
 * because the shell deliberately continues where zkCli.sh stops at such a znode.
 */
export function generateScript(random: Random, root: string): string[] {
  const isRecursive = random.below(2) === 0
  const names = () => Array.from({ length: random.below(4) }, () => random.pick(['/a', '/b']))
  const path = () => root + names().join('')
  const data = () => random.pick(['one', '"two words"', 'drei\u00a0vier', "''"])
  const acl = () =>
    `world:anyone:${random.pick(['cdrwa', 'cdrwa', 'cdr', 'crwa', 'r', isRecursive ? 'dra' : 'cdwa'])}`
  const version = () => random.pick(['', '', '-v 0', '-v 1'])
  const creations = [
    () => `create ${path()} ${data()}`,
    () => `create ${path()} ${data()} ${acl()}`,
    () => `create ${random.pick(['-s', '-e', '-s -e', '-t 600000'])} ${root}/a${names().join('')}`,
  ]
  const commands = [
    ...creations,
    ...creations,
    () => `set ${version()} ${path()} ${data()}`,
    () => `delete ${version()} ${path()}`,
    () => `deleteall ${root}/a${names().join('')}`,
    () => `setAcl ${version()} ${path()} ${acl()}`,
    () => `setAcl ${isRecursive ? '-R' : ''} ${version()} ${path()} ${acl()}`,
  ]
  const start = ['', '/a', '/a/a', '/a/b', '/a/a/a', '/b'].map((name) => `create ${root}${name} x`)
  return [...start, ...Array.from({ length: 25 }, () => random.pick(commands)())]
}
