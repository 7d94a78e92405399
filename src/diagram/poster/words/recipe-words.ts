/** Recipes: what one client does with znodes that others see. */
import type { PosterWords } from '../poster-words.js'

export const lockWords: PosterWords = {
  title: 'A client and a lock',
  colour: 'client',
  closed: ['trying', 'leaving'],
  states: {
    acquiring: 'it queues with a numbered znode',
    'acquiring.creating': 'creates its znode',
    'acquiring.syncing': 'was the znode created?',
    'acquiring.looking': 'reads who else queues',
    'acquiring.watching': 'watches the one before it, and no other',
    'acquiring.waiting': 'sleeps until that one is gone',
    holding: 'no other client may write',
    trying: 'only if the lock is free',
    leaving: 'deletes its znode, whatever happens',
  },
  normal: {
    'idle → acquiring': 'it wants the lock',
    'acquiring.creating → acquiring.looking': 'its znode has a number',
    'acquiring.looking → acquiring.watching': 'others came before',
    'acquiring.watching → acquiring.waiting': 'the one before is still there',
    'acquiring.waiting → acquiring.watching': 'the one before has changed or is gone',
    'acquiring.looking → holding': 'its number is the lowest',
    'holding → leaving': 'it releases the lock',
    'leaving → idle': 'its znode is gone',
  },
  other: {
    'idle → trying': 'it wants the lock only if it is free',
    'trying → idle': 'another client has it',
    'trying → acquiring': 'it is free',
    'acquiring → leaving': 'it gives up',
    'acquiring.creating → leaving': 'it gives up',
    'acquiring.looking → leaving': 'another client was faster',
    'acquiring.watching → acquiring.looking': 'the one before is gone',
  },
  errors: {
    'acquiring.creating → acquiring.syncing': 'no answer',
    'acquiring.syncing → acquiring.looking': 'it has the newest data',
    'acquiring.looking → acquiring.creating': 'its znode was not created',
    'acquiring → acquiring.creating': 'its session ends: it queues again',
    'holding → idle': 'its session ends, and the lock with it',
  },
}

export const semaphoreWords: PosterWords = {
  title: 'A client and a semaphore',
  colour: 'client',
  closed: ['leaving'],
  states: {
    acquiring: 'it queues with a numbered znode',
    'acquiring.creating': 'creates its znode',
    'acquiring.syncing': 'was the znode created?',
    'acquiring.looking': 'reads who else queues',
    'acquiring.waiting': 'sleeps until somebody leaves',
    holding: 'as many clients as there are places',
    leaving: 'deletes its znode, whatever happens',
  },
  normal: {
    'idle → acquiring': 'it wants a place',
    'acquiring.creating → acquiring.looking': 'its znode has a number',
    'acquiring.looking → acquiring.waiting': 'no place is free',
    'acquiring.waiting → acquiring.looking': 'somebody has left',
    'acquiring.looking → holding': 'it is among the first',
    'holding → leaving': 'it gives its place back',
    'leaving → idle': 'its znode is gone',
  },
  other: {
    'acquiring → leaving': 'it gives up',
    'acquiring.creating → leaving': 'it gives up',
  },
  errors: {
    'acquiring.creating → acquiring.syncing': 'no answer',
    'acquiring.syncing → acquiring.looking': 'it has the newest data',
    'acquiring.looking → acquiring.creating': 'its znode was not created',
    'acquiring → acquiring.creating': 'its session ends: it queues again',
    'holding → idle': 'its session ends, and its place with it',
  },
}

export const membershipWords: PosterWords = {
  title: 'A member of a group',
  colour: 'client',
  closed: ['joining', 'changing', 'leaving'],
  states: {
    joining: 'creates a znode with its name',
    listed: 'others see it',
    changing: 'writes new data to its znode',
    leaving: 'deletes its znode, whatever happens',
  },
  normal: {
    'out → joining': 'it joins',
    'joining → listed': 'its znode is there',
    'listed → leaving': 'it leaves',
    'leaving → out': 'its znode is gone',
  },
  other: {
    'listed → changing': 'it has new data',
    'changing → listed': 'the data are written',
    'joining → leaving': 'it gives up',
    'changing → leaving': 'it leaves',
  },
  errors: {
    'listed → joining': 'its session ends: it joins again',
    'changing → joining': 'its session ends: it joins again',
  },
}

export const barrierWords: PosterWords = {
  title: 'Clients that begin and end together',
  colour: 'client',
  closed: ['entering', 'leaving'],
  states: {
    entering: 'waits for the others',
    in: 'all work',
    leaving: 'waits until all have finished',
  },
  normal: {
    'out → entering': 'it is ready',
    'entering → in': 'enough clients are ready',
    'in → leaving': 'it has finished',
    'leaving → out': 'all have finished',
  },
  errors: { 'in → out': 'its session ends' },
}

export const queueWords: PosterWords = {
  title: 'A client and a queue',
  colour: 'client',
  closed: ['putting', 'taking', 'returning'],
  states: {
    putting: 'writes a numbered znode',
    taking: 'claims the first free item, or waits for one',
    handling: 'no other client has this item',
    finishing: 'deletes the item',
    returning: 'gives its claim back',
  },
  normal: {
    'idle → putting': 'it has an item for others',
    'putting → idle': 'the item is in the queue',
    'idle → taking': 'it wants an item',
    'taking → handling': 'it has one',
    'handling → finishing': 'the work is done',
    'finishing → idle': 'the item is gone',
  },
  other: {
    'taking → idle': 'it gives up',
    'taking → returning': 'it gives up, and may have a claim',
    'handling → returning': "it can't do the work",
    'returning → idle': 'others can take the item',
  },
  errors: {
    'handling → idle': 'its session ends: others get the item',
    'finishing → finishing': 'no answer: it deletes again',
  },
}

export const topicWords: PosterWords = {
  title: 'Messages that every subscriber gets',
  colour: 'client',
  closed: ['publishing', 'cleaning', 'joining', 'following'],
  states: {
    publishing: 'writes a numbered znode',
    joining: 'marks where it begins to read',
    following: 'reads each message in order',
    cleaning: 'deletes what all have read',
  },
  normal: {
    'idle → publishing': 'it has a message',
    'publishing → idle': 'the message is stored',
    'idle → joining': 'it subscribes',
    'joining → following': 'its place is stored',
  },
  other: {
    'idle → cleaning': 'it tidies up',
    'cleaning → idle': 'nothing old is left',
  },
  errors: { 'following → joining': 'its session ends: it continues at its place' },
}

export const counterWords: PosterWords = {
  title: 'A client and a counter',
  colour: 'client',
  states: {
    reading: 'reads the number and its version',
    writing: 'writes, if the version is still the same',
    syncing: 'was it written?',
    checking: 'looks for its mark',
    catchingUp: 'its server may be behind',
  },
  normal: {
    'idle → reading': 'it adds to the number',
    'reading → writing': 'it knows the version',
    'writing → idle': 'the new number is stored',
  },
  other: {
    'reading → catchingUp': 'the number is not the expected one',
    'catchingUp → readingAgain': 'its server has caught up',
    'readingAgain → writing': 'now it is the expected one',
    'readingAgain → idle': 'it is still another: nothing is written',
  },
  errors: {
    'writing → reading': 'another client was faster: again',
    'writing → syncing': 'no answer',
    'syncing → checking': 'it has the newest data',
    'checking → idle': 'it was written, or nobody can know',
    'checking → reading': 'it was not written: again',
    'reading → reading': 'its session ends',
    'syncing → idle': 'its session ends: nobody can know',
  },
}

export const valueWords: PosterWords = {
  title: 'A value that clients share',
  colour: 'client',
  states: {
    watching: 'it always knows the value',
    'watching.reading': 'reads, and asks for a watch',
    'watching.waiting': 'sleeps until it changes',
  },
  normal: {
    'idle → watching': 'it wants to know the value',
    'watching.reading → watching.waiting': 'it has the value',
    'watching.waiting → watching.reading': 'it has changed, or may have',
  },
  other: {
    'idle → setting': 'it writes, whatever is there',
    'idle → replacing': 'it writes, if nobody else did',
    'setting → idle': 'written, or nobody can know',
    'replacing → idle': 'written, refused, or nobody can know',
  },
}
