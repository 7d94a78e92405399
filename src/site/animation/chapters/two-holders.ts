/** A chapter of the animated tutorial: two clients believe that they hold a lock, the shortest counterexample of `check --model lock --alone`. */
import { modelForReaders } from '../recipes/recipe-model.js'
import { RecipeAnimation } from '../recipes/recipe-animation.js'
import { type Chapter, Storyteller } from './chapter.js'

export const twoHolders: Chapter = {
  id: 'two-holders',
  title: 'Two holders of a lock',
  tell: () =>
    new Storyteller(new RecipeAnimation(modelForReaders({ model: 'lock', bounds: {} })!, true))
      .scene(
        'Client 1 gets the lock',
        'A client that wants a lock creates an ephemeral znode, and the service appends a number. The lowest number holds the lock.',
        'client 1 call ACQUIRE',
        'client 1 change done',
        'client 1 read 0',
      )
      .scene(
        'Its session ends',
        'A client can be silent for too long: its process is paused, or the network fails. Its session ends then. The client doesn’t know that, and continues to work.',
        'client 1 expire',
      )
      .scene(
        'Client 2 gets the lock, too',
        'The znode of client 1 is gone, so the lock is free.',
        'client 2 call ACQUIRE',
        'client 2 change done',
        'client 2 read 0',
      )
      .outcome('Now two clients think that they hold the lock. No lock service can prevent this.')
      .scene(
        'Only one of them can write',
        'So a write should also ask the service to check that the holder’s znode still exists.',
        'client 2 write',
        'client 1 write',
        'client 1 learn',
      ),
}
