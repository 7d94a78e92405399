/** What captions of synchronization and writes say, and what their pictures must show then. */
import { onDisk, logNames, leaderOf, canClientsWrite, each, type CaptionCheck } from './scenery.js'

export const serversSayings: readonly CaptionCheck[] = [
  [/^$/, () => true],
  // Discovery and synchronization
  [/^Server (\d) connects to its leader/, ({ server }, name) => server(name!).leader !== null],
  [
    /^Server (\d) opens epoch (\d)/,
    ({ server, picture }, name, epoch) =>
      server(name!).promised === Number(epoch) && picture.servers.every((each) => each.epoch < Number(epoch)),
  ],
  [
    /^Server (\d) opens epoch (\d), a new number\. Servers? (.*) promises? on disk/,
    (scenery, leader, epoch, names) =>
      each(scenery, `${leader} ${names}`, ({ promised }) => promised === Number(epoch)),
  ],
  [
    /^Servers? (.*) promises? on disk to follow no older leader: this is epoch (\d)/,
    (scenery, names, epoch) => each(scenery, names!, ({ promised }) => promised === Number(epoch)),
  ],
  [
    /^Servers? (.*) ha(?:s|ve) the same data as server (\d)\. Epoch (\d) begins, and clients can write/,
    (scenery, names, leader, epoch) =>
      scenery.server(leader!).isServing &&
      each(
        scenery,
        names!,
        (server) => server.epoch === Number(epoch) && logNames(server) === logNames(scenery.server(leader!)),
      ),
  ],
  [
    /^Servers? (.*) ha(?:s|ve) the same data as server (\d), and serves? clients/,
    (scenery, names, leader) =>
      each(
        scenery,
        names!,
        (server) => server.isServing && logNames(server) === logNames(scenery.server(leader!)),
      ),
  ],
  [
    /^Server (\d) learns of epoch (\d), and writes a promise/,
    ({ server }, name, epoch) => server(name!).promised! < Number(epoch),
  ],
  [
    /^Server (\d) has promised epoch (\d) (before|on its disk)/,
    ({ server }, name, epoch) => server(name!).promised === Number(epoch),
  ],
  [/^Server (\d) accepts epoch (\d)/, ({ server }, name, epoch) => server(name!).promised === Number(epoch)],
  [
    /^A quorum accepts epoch (\d)/,
    ({ voters }, epoch) => {
      const listed = voters.filter(({ name, members }) => members?.split(' ').includes(name) ?? true)
      return listed.filter(({ promised }) => promised! >= Number(epoch)).length * 2 > listed.length
    },
  ],
  [/^Server (\d) compares the two logs/, ({ server }, name) => server(name!).role === 'leading'],
  [
    /^Server (\d) lacks nothing/,
    ({ server, picture }, name) => logNames(server(name!)) === logNames(leaderOf(picture, server(name!))),
  ],
  [
    /^Server (\d) gets only the writes that it lacks/,
    ({ server, picture }, name) =>
      logNames(leaderOf(picture, server(name!))).startsWith(logNames(server(name!))),
  ],
  [
    /^Server (\d) has a write that its leader lacks/,
    ({ server, picture }, name) =>
      server(name!).log.some(
        ({ write }) => !leaderOf(picture, server(name!)).log.some((each) => each.write === write),
      ),
  ],
  [
    /^Server (\d) removes (?:write|reconfig) (\d) from its disk/,
    ({ server, before }, name, write) =>
      onDisk(before.servers[Number(name) - 1]!, write!) && !onDisk(server(name!), write!),
  ],
  [
    /^Server (\d) gets a copy of all data/,
    ({ server, picture }, name) =>
      leaderOf(picture, server(name!)).log.every(
        ({ write, isApplied, isOnDisk }) =>
          // A snapshot lacks what the leader has only proposed.
          !(isApplied || isOnDisk) || server(name!).log.some((each) => each.write === write),
      ),
  ],
  [
    /^Server (\d) has received what its leader sends to bring it up to date/,
    ({ server }, name) => !server(name!).isServing,
  ],
  [
    /^Server (\d) has written the leader's data to disk/,
    ({ server }, name) => server(name!).log.every(({ isOnDisk }) => isOnDisk),
  ],
  [
    /^Server (\d) writes epoch (\d) to disk, as a sign that it has all of its leader's data/,
    ({ server, picture }, name, epoch) => {
      const follower = server(name!)
      // The leader may have proposed more in its own epoch meanwhile.
      const history = leaderOf(picture, follower).log.filter((entry) => entry.epoch! < Number(epoch))
      const hasHistory = history.every(({ write }) => onDisk(follower, write))
      return follower.epoch === Number(epoch) && !follower.isServing && hasHistory
    },
  ],
  [
    /^Server (\d) notes on disk that it has the data of epoch (\d)’s leader\. But its disk still lacks (?:write|reconfig) (\d)/,
    ({ server }, name, epoch, write) =>
      server(name!).epoch === Number(epoch) && !onDisk(server(name!), write!),
  ],
  [
    /^Server (\d) acknowledges epoch (\d)/,
    ({ server }, name, epoch) => server(name!).epoch === Number(epoch),
  ],
  [
    /^A quorum has confirmed that it has the data of server (\d)\. Epoch (\d) begins/,
    ({ server }, name, epoch) => server(name!).isServing && server(name!).epoch === Number(epoch),
  ],
  [
    /^Server (\d) (?:is up to date|tells its leader that it serves)/,
    ({ server }, name) => server(name!).isServing,
  ],
  // Writes
  [/^A client asks server (\d) for a write/, ({ server }, name) => server(name!).isServing],
  [/^The leader receives the write that server (\d) forwarded/, ({ picture }) => canClientsWrite(picture)],
  [
    /^Server (\d) receives (?:write|reconfig) (\d+)\. It is only in memory so far/,
    ({ server }, name, write) => !onDisk(server(name!), write!),
  ],
  [
    /^Server (\d) is told to apply the write before it serves clients/,
    ({ server }, name) => !server(name!).isServing,
  ],
  [
    /^(?:All \w+ servers|Servers (.*)) write it to disk, and only then acknowledge it/,
    (scenery, names) =>
      each(
        scenery,
        names ?? scenery.picture.servers.map(({ name }) => name).join(),
        ({ log }) => log.at(-1)?.isOnDisk === true,
      ),
  ],
  [
    /^Servers (.*) apply the committed write/,
    (scenery, names) =>
      each(scenery, names!, ({ log }) =>
        log.some(({ write, isApplied }) => isApplied && write === scenery.picture.committed.at(-1)),
      ),
  ],
  [
    /^Server (\d) has ((?:write|reconfig) .*) on disk(?:\.|, and only now acknowledges it)/,
    ({ server, before }, name, writes) =>
      writes!
        .match(/\d+/g)!
        .every((write) => onDisk(server(name!), write) && !onDisk(before.servers[Number(name) - 1]!, write)),
  ],
  [
    /^Server (\d) acknowledges (?:write|reconfig) (\d+), which it has on disk/,
    ({ server }, name, write) => onDisk(server(name!), write!),
  ],
  [
    /^The leader has acknowledgements of write (\d) from (\d) of (\d) servers/,
    ({ picture, voters }, write, count, all) =>
      picture.committed.includes(write!) &&
      Number(all) ===
        (picture.servers.find(({ role }) => role === 'leading')?.members?.split(' ') ?? voters).length &&
      Number(count) * 2 > Number(all),
  ],
  [
    /^Server (\d) applies the committed write/,
    ({ server, picture }, name) =>
      server(name!).isServing &&
      picture.committed.includes(server(name!).log.findLast(({ isApplied }) => isApplied)!.write),
  ],
]
