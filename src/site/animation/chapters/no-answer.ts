/** A chapter of the site's animated tutorial: why a client without a reply can't know whether its write took effect. */
import { type Animator, settle } from '../animator.js'
import { type Chapter, cutShort, until } from './chapter.js'
import { servingEnsemble } from './ensembles.js'

/** A command without the pause before it: the leader crashes before its messages arrive. */
const atOnce = (command: string) => (maker: Animator) => maker.do(command, maker.end)

export const noAnswer: Chapter = {
  id: 'no-answer',
  title: 'No answer: written or not?',
  tell: () =>
    servingEnsemble(3, true)
      .brief()
      .scene(
        'The leader crashes before it answers',
        'A client will ask the leader for write 2. The leader answers when it knows that a quorum has the write on disk.',
        'write 3',
        until(({ servers }) =>
          servers.slice(0, 2).every(({ log }) => log.at(-1)!.write === '2' && log.at(-1)!.isOnDisk),
        ),
        atOnce('crash 3'),
        cutShort,
      )
      .outcome('The others have write 2 on disk, but the leader has crashed before it could answer.')
      .scene('Was write 2 done?', 'The client has no answer. The other servers will elect a new leader.')
      .outcome(
        'Yes: the new leader has write 2 in its log. A new leader commits its entire log, as soon as a quorum has it on disk with the new epoch.',
      )
      .scene(
        'The leader crashes a little earlier',
        'Another client will ask the new leader for write 3.',
        'start 3',
        settle,
        'write 2',
        until(({ servers }) => servers[1]!.log.at(-1)!.isOnDisk && servers[1]!.log.at(-1)!.write === '3'),
        atOnce('crash 2'),
        cutShort,
      )
      .outcome('This time, only the leader has the write on disk.')
      .scene('Was write 3 done?', 'Again, the client has no answer.', settle, 'start 2')
      .outcome(
        'No: write 3 is gone. An unanswered write can end either way. To find out, reconnect and send a sync, which makes your server catch up with its leader. Then read, and look for a mark that only you write. A cut-off leader can still show old data, so let a second try expect the version that you read (chapter “Versions”).',
      ),
}
