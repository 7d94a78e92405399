/** Fixed coordinates and captions of the overviews (state diagrams that fit one slide). A wide one has 896 × 424 px; a narrow one is 440 px wide. */
import type { Lane, Layout, Shape } from './overview.js'

/**
 * A lane draws one machine. A box is `[x, y, width, height]`. A route is `[x, y, width]` of an arrow's label, then the points
 * that the arrow passes. A packet is `[fromX, toX, y]`.
 */
const election: Lane = {
  colour: 'looking',
  boxes: {
    stopped: { wide: [80, 0, 140, 40], narrow: [155, 2, 130, 32] },
    looking: { kind: 'frame', wide: [16, 82, 864, 206], narrow: [24, 62, 392, 320] },
    'looking.collecting': {
      includes: ['looking.counting'],
      caption: 'a voter proposes itself; newer data is better',
      wide: [32, 122, 226, 150],
      narrow: [36, 96, 368, 92],
    },
    'looking.settling': { caption: 'waits 200 ms', wide: [424, 122, 150, 90], narrow: [36, 246, 230, 50] },
    'looking.decided': {
      caption: 'it knows the leader',
      wide: [724, 122, 140, 150],
      narrow: [36, 338, 368, 34],
    },
    leading: { wide: [424, 312, 150, 44], narrow: [36, 420, 140, 34] },
    following: { wide: [424, 376, 150, 44], narrow: [264, 420, 140, 34] },
  },
  routes: {
    'stopped → looking.collecting': { wide: [226, 61, 150, [150, 61]], narrow: [294, 48, 150, [220, 48]] },
    'looking.collecting: better vote: adopt it': { wide: [145, 220, 200], narrow: [128, 172, 200] },
    'looking.collecting: other vote: record it': { wide: [145, 248, 200], narrow: [312, 172, 200] },
    'looking.collecting → looking.settling': {
      wide: [338, 130, 150, [338, 150]],
      narrow: [104, 215, 90, [54, 215]],
    },
    'looking.settling → looking.collecting: better vote: adopt it': {
      wide: [341, 210, 100, [341, 184]],
      narrow: [226, 217, 100, [168, 217]],
    },
    'looking.settling → looking.decided': {
      wide: [646, 130, 130, [646, 150]],
      narrow: [124, 316, 130, [54, 316]],
    },
    'looking.collecting → looking.decided: a quorum already has a leader': {
      wide: [499, 252, 300],
      narrow: [346, 262, 100],
    },
    'looking.decided → leading': { wide: [672, 316, 150, [766, 334]], narrow: [108, 400, 150, [54, 400]] },
    'looking.decided → following': { wide: [672, 380, 150, [822, 398]], narrow: [308, 400, 150, [386, 400]] },
    'leading → looking.collecting, error': {
      wide: [310, 317, 200, [190, 334]],
      narrow: [98, 469, 200, [6, 437], [6, 140]],
    },
    'following → looking.collecting, error': {
      wide: [310, 381, 200, [100, 398]],
      narrow: [342, 469, 200, [434, 437], [434, 140]],
    },
  },
}

const leader: Lane = {
  colour: 'leading',
  heading: { wide: [186, 4], narrow: [85, 14] },
  boxes: {
    discovery: { includes: ['elected'], wide: [26, 24, 320, 36], narrow: [2, 32, 166, 32] },
    synchronization: { wide: [26, 98, 320, 36], narrow: [2, 100, 166, 32] },
    broadcast: { wide: [26, 172, 320, 178], narrow: [2, 180, 166, 222] },
    left: { title: 'back to election', wide: [26, 388, 320, 38], narrow: [2, 440, 166, 38] },
  },
  routes: {
    'discovery → synchronization': { wide: [186, 79, 250, [66, 79]], narrow: [98, 82, 150, [16, 82]] },
    'synchronization → broadcast': { wide: [186, 153, 250, [66, 153]], narrow: [98, 156, 140, [16, 156]] },
    'broadcast: 2. assign the next zxid': { wide: [186, 239, 300], narrow: [85, 256, 120] },
    'broadcast: 3. log it to disk': { wide: [186, 275, 300], narrow: [85, 304, 150] },
    'broadcast: 6. a quorum has it: commit': { wide: [186, 311, 300], narrow: [85, 352, 130] },
    'broadcast → left: the quorum is lost': {
      wide: [186, 369, 250, [66, 369]],
      narrow: [98, 421, 150, [16, 421]],
    },
  },
  packets: [
    {
      state: 'broadcast',
      events: ['REQUEST'],
      kind: 'write',
      wide: [550, 348, 222],
      narrow: [272, 170, 236],
    },
    { state: 'broadcast', events: ['ACK'], kind: 'ack', wide: [550, 348, 294], narrow: [272, 170, 328] },
  ],
}

const follower: Lane = {
  colour: 'following',
  heading: { wide: [710, 4], narrow: [355, 14] },
  boxes: {
    discovery: { includes: ['elected'], wide: [550, 24, 320, 36], narrow: [272, 32, 166, 32] },
    synchronization: { wide: [550, 98, 320, 36], narrow: [272, 100, 166, 32] },
    broadcast: { wide: [550, 172, 320, 178], narrow: [272, 180, 166, 222] },
    left: { title: 'back to election', wide: [550, 388, 320, 38], narrow: [272, 440, 166, 38] },
  },
  routes: {
    'discovery → synchronization': { wide: [710, 79, 250, [830, 79]], narrow: [346, 82, 150, [424, 82]] },
    'synchronization → broadcast': { wide: [710, 153, 250, [830, 153]], narrow: [346, 156, 150, [424, 156]] },
    'broadcast: 1. a client writes': { wide: [710, 222, 300], narrow: [355, 236, 150] },
    'broadcast: 4. accept it': { wide: [710, 258, 300], narrow: [355, 282, 150] },
    'broadcast: 5. log it to disk': { wide: [710, 294, 300], narrow: [355, 328, 150] },
    'broadcast: 7. apply it, and reply': { wide: [710, 330, 300], narrow: [355, 374, 100] },
    'broadcast → left, error': { wide: [710, 369, 250, [830, 369]], narrow: [346, 421, 150, [424, 421]] },
  },
  packets: [
    {
      state: 'discovery',
      events: ['LEADERINFO'],
      text: 'new epoch',
      kind: 'epoch',
      wide: [346, 548, 46],
      narrow: [168, 270, 52],
    },
    {
      state: 'synchronization',
      events: ['DIFF', 'TRUNC', 'SNAP'],
      text: 'its history',
      kind: 'epoch',
      wide: [346, 548, 120],
      narrow: [168, 270, 120],
    },
    {
      state: 'broadcast',
      events: ['PROPOSAL'],
      kind: 'write',
      wide: [346, 548, 258],
      narrow: [168, 270, 282],
    },
    { state: 'broadcast', events: ['COMMIT'], kind: 'ack', wide: [346, 548, 330], narrow: [168, 270, 374] },
  ],
}

const session: Lane = {
  colour: 'client',
  boxes: {
    opening: { caption: 'the timeout is negotiated', wide: [16, 160, 150, 100], narrow: [2, 2, 170, 40] },
    attached: {
      caption: 'requests and pings restart the timeout',
      wide: [310, 160, 210, 100],
      narrow: [2, 100, 150, 116],
    },
    detached: {
      caption: 'ephemeral znodes stay; the timeout runs',
      wide: [310, 0, 210, 84],
      narrow: [288, 100, 150, 116],
    },
    closing: { caption: 'too late to reconnect', wide: [700, 160, 180, 100], narrow: [2, 290, 436, 54] },
    ended: { caption: 'ephemeral znodes are deleted', wide: [700, 336, 180, 84], narrow: [2, 396, 436, 54] },
  },
  routes: {
    'opening → attached': { wide: [234, 182, 120, [234, 210]], narrow: [124, 70, 200, [22, 70]] },
    'attached → closing': { wide: [606, 252, 170, [606, 232]], narrow: [72, 251, 90, [22, 251]] },
    'closing → ended': { wide: [728, 295, 120, [790, 295]], narrow: [122, 369, 200, [22, 369]] },
    'attached → detached': { wide: [300, 122, 120, [370, 122]], narrow: [220, 116, 120, [220, 142]] },
    'detached → attached': { wide: [522, 122, 110, [460, 122]], narrow: [220, 196, 110, [220, 170]] },
    'attached → closing, error': { wide: [608, 171, 170, [608, 188]], narrow: [188, 253, 100, [132, 253]] },
    'detached → closing, error': { wide: [655, 25, 170, [790, 42]], narrow: [344, 253, 100, [400, 253]] },
  },
}

const watchLife: Lane = {
  colour: 'client',
  boxes: {
    noWatch: { wide: [16, 30, 150, 110], narrow: [2, 2, 170, 40] },
    oneTimeWatch: {
      title: 'one-time watch',
      caption: 'waits for the next change',
      wide: [320, 30, 220, 110],
      narrow: [2, 92, 200, 80],
    },
    usedUp: {
      caption: 'the client reads and watches again',
      wide: [690, 30, 190, 110],
      narrow: [308, 80, 130, 116],
    },
    disconnected: {
      caption: 'only the client remembers the watch',
      wide: [320, 290, 220, 110],
      narrow: [2, 262, 220, 80],
    },
    lost: { caption: 'it never fires', wide: [16, 290, 150, 110], narrow: [2, 390, 220, 60] },
  },
  routes: {
    'noWatch → oneTimeWatch': { wide: [240, 57, 95, [240, 85]], narrow: [110, 66, 200, [22, 66]] },
    'oneTimeWatch → usedUp': { wide: [612, 57, 95, [612, 85]], narrow: [252, 110, 95, [252, 138]] },
    'oneTimeWatch → disconnected, error': {
      wide: [310, 215, 120, [380, 215]],
      narrow: [88, 217, 120, [22, 217]],
    },
    'disconnected → oneTimeWatch': { wide: [548, 215, 120, [480, 215]], narrow: [238, 222, 120, [174, 217]] },
    'disconnected → usedUp': { wide: [664, 319, 165, [785, 345]], narrow: [330, 328, 165, [373, 302]] },
    'disconnected → lost, error': { wide: [244, 319, 100, [244, 345]], narrow: [108, 366, 200, [22, 366]] },
  },
}

const permission: Lane = {
  colour: 'client',
  boxes: {
    request: { caption: 'needs a permission', wide: [16, 164, 140, 90], narrow: [2, 2, 436, 52] },
    onTheParent: { wide: [176, 40, 170, 64], narrow: [2, 140, 200, 38] },
    onTheZnode: { caption: 'never inherited', wide: [176, 314, 170, 64], narrow: [238, 140, 200, 38] },
    checkingSuperUser: {
      includes: ['checkingEnforcement'],
      title: 'exempt?',
      caption: 'a super user, or skipACL',
      wide: [370, 164, 180, 90],
      narrow: [2, 222, 436, 54],
    },
    checkingEntries: {
      title: 'granted?',
      caption: 'by an entry for this client, or for anyone',
      wide: [660, 164, 220, 90],
      narrow: [90, 320, 348, 54],
    },
    permitted: { caption: 'the request continues', wide: [660, 36, 220, 72], narrow: [2, 418, 200, 42] },
    NoAuth: { caption: 'the request fails', wide: [660, 310, 220, 72], narrow: [238, 418, 200, 42] },
  },
  routes: {
    'request → onTheParent': { wide: [92, 42, 150, [50, 72]], narrow: [106, 95, 150, [30, 95]] },
    'request → onTheZnode': { wide: [92, 388, 150, [50, 346]], narrow: [342, 95, 150, [266, 95]] },
    'onTheParent → checkingSuperUser': { wide: [388, 54, 100, [420, 72]], narrow: [72, 199, 100, [30, 199]] },
    'onTheZnode → checkingSuperUser': {
      wide: [388, 364, 100, [420, 346]],
      narrow: [308, 199, 100, [266, 199]],
    },
    'checkingSuperUser → permitted': { wide: [524, 136, 100, [500, 72]], narrow: [56, 297, 100, [30, 297]] },
    'checkingSuperUser → checkingEntries': {
      wide: [600, 191, 100, [600, 209]],
      narrow: [292, 297, 100, [266, 297]],
    },
    'checkingEntries → permitted': { wide: [798, 138, 100, [770, 138]], narrow: [194, 395, 100, [166, 395]] },
    'checkingEntries → NoAuth, error': {
      wide: [794, 280, 100, [770, 280]],
      narrow: [360, 395, 100, [338, 395]],
    },
  },
}

const composition: Lane = {
  colour: 'leading',
  boxes: {
    client: { kind: 'outside', wide: [16, 160, 100, 90], narrow: [2, 2, 300, 38] },
    session: {
      caption: 'orders a client’s requests',
      wide: [230, 160, 160, 90],
      narrow: [150, 100, 288, 40],
    },
    broadcast: { caption: 'orders all writes', wide: [490, 160, 150, 90], narrow: [268, 200, 170, 40] },
    election: { caption: 'finds the leader', wide: [490, 10, 150, 76], narrow: [190, 310, 120, 40] },
    otherServers: {
      kind: 'outside',
      title: 'peers',
      caption: 'the other servers',
      wide: [764, 160, 116, 90],
      narrow: [190, 410, 248, 40],
    },
    tree: { caption: 'holds the znodes', wide: [470, 334, 170, 80], narrow: [2, 200, 176, 40] },
    watcher: { caption: 'notifies clients', wide: [180, 334, 150, 80], narrow: [2, 100, 116, 40] },
    ACL: { caption: 'checks before step 3', wide: [750, 334, 130, 80], narrow: [2, 310, 116, 40] },
  },
  routes: {
    'client → session': { wide: [170, 168, 100, [170, 186]], narrow: [130, 68, 100, [180, 68]] },
    'session → client': { wide: [176, 242, 100, [176, 224]], narrow: [322, 72, 100, [280, 72]] },
    'session → broadcast': { wide: [436, 187, 100, [436, 205]], narrow: [376, 168, 100, [416, 168]] },
    'broadcast → otherServers': { wide: [698, 187, 100, [698, 205]], narrow: [384, 320, 100] },
    'broadcast → tree': { wide: [632, 290, 100, [590, 290]], narrow: [226, 202, 100, [226, 220]] },
    'tree → watcher': { wide: [404, 356, 100, [404, 374]], narrow: [70, 172, 100, [20, 172]] },
    'watcher → client': { wide: [122, 358, 100, [66, 374]], narrow: [48, 72, 100, [20, 72]] },
    'session → tree': { wide: [410, 276, 100, [310, 292], [510, 292]], narrow: [188, 166, 100, [164, 166]] },
    'tree → ACL': { wide: [693, 358, 100, [700, 374]], narrow: [70, 274, 100, [20, 274]] },
    'election → broadcast': { wide: [598, 122, 100, [565, 122]], narrow: [258, 276, 100, [290, 276]] },
    'election → otherServers': { wide: [730, 32, 100, [822, 48]], narrow: [278, 378, 100, [250, 378]] },
  },
}

/** The overviews, by the name of the full diagram that each summarizes. */
export const overviews: ReadonlyMap<string, Layout> = new Map<string, Layout>([
  [
    'election',
    { title: 'Election: a quorum agrees on the best vote', narrowHeight: 482, lanes: { election } },
  ],
  [
    'leader-and-follower',
    {
      title: 'Broadcast: a write commits when a quorum acknowledges it',
      narrowHeight: 480,
      lanes: { leader, follower },
    },
  ],
  [
    'session',
    {
      title: 'Session: it outlives a connection, but not its timeout',
      narrowHeight: 452,
      lanes: { session },
    },
  ],
  [
    'watchLife',
    { title: 'Watcher: a read’s watch fires at most once', narrowHeight: 452, lanes: { watchLife } },
  ],
  [
    'permission',
    { title: 'ACL: how a request is permitted or refused', narrowHeight: 462, lanes: { permission } },
  ],
  [
    'composition',
    { title: 'One server: a write’s path through its machines', narrowHeight: 452, lanes: { composition } },
  ],
])

export const overviewFile = (fullDiagram: string, shape: Shape = 'wide'): string =>
  `overview-${fullDiagram}${shape === 'wide' ? '' : '.narrow'}.svg`
