/** Mistakes on the election port: bytes that are read too early, at the wrong place, or without a check. */
import type { Mutant } from '../mutant.js'

const tests = ['dist/test/core/wire/peer/election-bytes.test.js']

export const electionMutants: readonly Mutant[] = [
  {
    id: 'observers-news-begin-the-while-anew',
    file: 'src/core/election/election.ts',
    find: 'if (voting.options.voters.has(from))',
    replace: 'if (from > 0n)',
    rules: ['ELECTION-62'],
    tests: ['dist/test/core/election/hearing-observers.test.js'],
  },
  {
    id: 'stranger-refused',
    file: 'src/core/election/election-connections.ts',
    find: 'const peer = this.peerOf(from);\n        peer.announced',
    replace:
      'if (!this.known.has(from))\n            return void this.refuse(link, "");\n        const peer = this.peerOf(from);\n        peer.announced',
    rules: ['ELECTION-62', 'ELECTION-71'],
    tests: ['dist/test/core/election/election-connections.test.js'],
  },
  {
    id: 'connects-back-as-configured',
    file: 'src/core/election/election-connections.ts',
    find: 'peer.announced = addresses.map((address) => seenFrom(link, address));',
    replace: '',
    rules: ['ELECTION-70'],
    tests: ['dist/test/core/election/election-connections.test.js'],
  },
  {
    id: 'deserted-leader-stays',
    file: 'src/core/election/election.ts',
    find: "this.effects.push({ type: 'DESERTED' });",
    replace: ';',
    rules: ['ELECTION-48'],
    tests: ['dist/test/core/election/deserted.test.js'],
  },
  {
    id: 'silence-on-the-election-port-kept',
    file: 'src/core/election/election-connections.ts',
    find: 'this.unused.add(link);\n        return this.listenTo',
    replace: 'return this.listenTo',
    rules: ['ELECTION-79'],
    tests: ['dist/test/core/election/election-connections.test.js'],
  },
  {
    id: 'dropped-election-connection-kept',
    file: 'src/server/ensemble/election-service.ts',
    find: 'this.reconnectSilent();',
    replace: '',
    rules: ['ELECTION-39'],
    tests: ['dist/test/server/ensemble/dropped-connections.test.js'],
  },
  {
    id: 'addresses-of-members-forgotten',
    file: 'src/server/ensemble/name-cache.ts',
    find: 'this.answers.set(host, answer);',
    replace: '',
    rules: ['ENSEMBLE-25'],
    tests: ['dist/test/server/ensemble/name-cache.test.js'],
  },
  {
    id: 'observers-look-at-once',
    file: 'src/server/ensemble/leader-search.ts',
    find: 'if (wait > 0)',
    replace: 'if (wait < 0)',
    rules: ['ELECTION-64'],
    tests: ['dist/test/server/every-member-key.test.js'],
  },
  {
    id: 'initial-message-read-before-it-is-whole',
    file: 'src/core/wire/peer/initial-message.ts',
    find: 'if (bytes.length < end)\n        return undefined;',
    replace: '',
    rules: ['ELECTION-71'],
    tests,
  },
  {
    id: 'addresses-of-any-length',
    file: 'src/core/wire/peer/initial-message.ts',
    find: 'if (length < 1 || length > maxAddressesLength)',
    replace: 'if (length < 1)',
    rules: ['ELECTION-71'],
    tests,
  },
  {
    id: 'empty-election-message-taken',
    file: 'src/core/wire/peer/election-stream.ts',
    find: 'if (frames.start === frames.end)',
    replace: 'if (frames.start > frames.end)',
    rules: ['ELECTION-72'],
    tests,
  },
  {
    id: 'peer-epoch-of-the-round',
    file: 'src/core/wire/peer/notification.ts',
    find: 'peerEpoch: zxid >> 32n',
    replace: 'peerEpoch: vote.round',
    rules: ['ELECTION-74'],
    tests,
  },
  {
    id: 'configuration-longer-than-its-message',
    file: 'src/core/wire/peer/notification.ts',
    find: 'if (length < 0 || length > max)',
    replace: 'if (length < 0)',
    rules: ['ELECTION-74'],
    tests,
  },
  ...core([
    [
      'vote-compared-by-zxid-first',
      'vote',
      'if (vote.peerEpoch !== than.peerEpoch)\n        return vote.peerEpoch > than.peerEpoch;',
      '',
      'ELECTION-13',
    ],
    [
      'quorum-counts-observers',
      'voting',
      'if (!this.options.isObserver)\n            supporters.add(this.options.sid);\n        return supporters;',
      'supporters.add(this.options.sid);\n        supporters.add([...this.options.voters].at(-1));\n        return supporters;',
      'ELECTION-43',
    ],
    [
      'lagging-round-counts',
      'voting',
      "return heard.state === 'LOOKING' && heard.round < this.round && !this.joinsAnyRound;",
      'return false;',
      'ELECTION-33',
    ],
    ['votes-of-an-earlier-round-kept', 'voting', 'this.tally.clearRound();', '', 'ELECTION-34'],
    [
      'leader-believed-without-its-word',
      'tally',
      "return last?.state === 'LEADING';",
      'return true;',
      'ELECTION-53',
    ],
    ['epoch-kept-when-established', 'voting', 'this.vote = { ...this.vote, peerEpoch };', '', 'ELECTION-58'],
    [
      'joined-with-its-own-round',
      'voting',
      'this.vote = heard.vote;\n        this.round = heard.round;',
      'this.vote = heard.vote;',
      'ELECTION-54',
    ],
    [
      'settles-before-all-have-voted',
      'election',
      'for (const voter of options.voters) {',
      "if (voted.size > 0)\n            return void this.transition({ type: 'SETTLE' });\n        for (const voter of options.voters) {",
      'ELECTION-49',
    ],
    [
      'votes-of-an-earlier-round-spare-the-wait',
      'voting',
      'this.tally.clear();\n        this.voted.clear();',
      'this.tally.clear();',
      'ELECTION-49',
    ],
    [
      'observers-begin-the-wait-anew',
      'voting',
      '!this.isFromNonVoter(event) &&\n            !this.disprovesNewEnsemble(event) &&',
      '!this.disprovesNewEnsemble(event) &&',
      'ELECTION-44',
    ],
    [
      'adopted-in-silence',
      'voting',
      'this.vote = event.heard.vote;\n        this.sendToAll();',
      'this.vote = event.heard.vote;',
      'ELECTION-40',
    ],
  ]),
]

/** Mistakes of the election itself. */
function core(
  mistakes: readonly (readonly [id: string, file: string, find: string, replace: string, rule: string])[],
): Mutant[] {
  return mistakes.map(([id, file, find, replace, rule]) => ({
    id,
    file: `src/core/election/${file}.ts`,
    find,
    replace,
    rules: [rule],
    tests: ['dist/test/model/election.test.js'],
  }))
}
